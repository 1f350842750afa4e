package minos.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.check.Budget;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.linear.Linearizability;
import minos.history.History;
import minos.history.Op;
import minos.model.CasRegister;
import minos.outcome.Cause;
import minos.sighting.MarkSighting;
import minos.sighting.MarkSighting.Kind;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The cause of a contradiction")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LineageFinderTest {
  private static final long SECOND = 1_000_000_000;
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private final List<Op> ops = new ArrayList<>();
  private final List<MarkSighting> sightings = new ArrayList<>();
  private final List<Leaders.Change> elections = new ArrayList<>();

  /**
   * Nine earlier writes show that links and files are readable. The nodes take turns as senders.
   */
  @BeforeEach
  void writeElsewhere() {
    for (int mark = 11; mark < 20; mark++) {
      String sender = NODES.get(mark % 3);
      see(Kind.RECEIVED, mark, sender, NODES.get((mark + 1) % 3));
      see(Kind.WRITTEN, mark, "log", sender);
      call("other", "write", (long) mark, sender, Op.Type.OK);
    }
  }

  @Test
  void is_an_early_acknowledgement_if_no_peer_had_the_write() {
    write(1);

    assertEquals(Cause.Kind.ACKED_UNREPLICATED, afterRead("n2", null).kind());
  }

  @Test
  void does_not_call_a_value_absent_if_no_other_value_was_seen() {
    sightings.clear();
    write(1);

    Cause cause = afterRead("n2", null);

    assertEquals(Cause.Kind.UNEXPLAINED, cause.kind());
    assertEquals(List.of(), cause.unseen());
  }

  @ParameterizedTest
  @CsvSource({"false, ACKED_UNSYNCED", "true, DISCARDED_FROM_FILES"})
  void blames_syncs_only_if_no_majority_had_synced(boolean hasMajority, Cause.Kind expected) {
    see(Kind.WRITTEN, 1, "log", "n1", "n2", "n3");
    see(Kind.SYNCED, 1, "log", "n1", hasMajority ? "n3" : "n1");
    write(1, "n2", "n3");
    see(Kind.LOST_POWER, 1, "log", "n2");

    assertEquals(expected, afterRead("n2", null).kind());
  }

  @ParameterizedTest
  @CsvSource({"n3, LEADER_LACKED_IT", "n2, NEW_LEADER_ANSWERED"})
  void tells_whether_a_new_leader_had_received_the_write(String leader, Cause.Kind expected) {
    elect("n1");
    write(1, "n2");
    elect(leader);

    assertEquals(expected, afterRead(leader, null).kind());
  }

  @ParameterizedTest
  @CsvSource({"true, FOLLOWER_ANSWERED", "false, HOLDER_ANSWERED"})
  void names_a_role_only_if_the_store_has_a_leader(boolean hasLeader, Cause.Kind expected) {
    if (hasLeader) {
      elect("n1");
    }
    write(1, "n2");

    assertEquals(expected, afterRead("n2", null).kind());
  }

  @Test
  void names_a_follower_if_the_first_leader_is_noticed_just_after_its_answer() {
    write(1, "n2");
    elections.add(new Leaders.Change(now() + SECOND + 1, "n1", /* leads= */ true));

    assertEquals(Cause.Kind.FOLLOWER_ANSWERED, afterRead("n2", null).kind());
  }

  @Test
  void is_the_acknowledgement_if_another_node_was_elected_before_it() {
    elect("n1");
    elections.add(new Leaders.Change(now() + 1, "n3", /* leads= */ true));
    write(1, "n2");

    assertEquals(Cause.Kind.FORMER_LEADER_ACKED, afterRead("n3", null).kind());
  }

  @Test
  void is_no_lost_file_if_the_node_has_synced_one_that_Minos_cannot_read() {
    see(Kind.WRITTEN, 1, "log", "n2");
    see(Kind.OPAQUE_SYNC, 0, "", "n2");
    write(1, "n2");
    see(Kind.LOST_POWER, 1, "log", "n2");

    assertEquals(Cause.Kind.HOLDER_ANSWERED, afterRead("n2", null).kind());
  }

  @Test
  void takes_the_node_that_sends_all_values_for_the_leader() {
    sightings.replaceAll(it -> new MarkSighting(it.nanos(), it.kind(), it.mark(), "n3", "n1"));
    write(1, "n2");

    assertEquals(Cause.Kind.FOLLOWER_ANSWERED, afterRead("n2", null).kind());
  }

  @Test
  void is_a_gap_and_not_the_election_if_the_new_leader_had_later_writes() {
    elect("n1");
    write(1, "n2");
    see(Kind.RECEIVED, 2, "n1", "n2", "n3");
    call("y", "write", 2L, "n1", Op.Type.OK);
    elect("n3");

    assertEquals(Cause.Kind.SKIPPED, afterRead("n3", null).kind());
  }

  @Test
  void is_a_refused_write_if_a_read_returns_one() {
    call("x", "write", 1L, "n1", Op.Type.FAIL);

    assertEquals(Cause.Kind.REFUSED_WRITE_APPLIED, afterRead("n2", 1L).kind());
  }

  @Test
  void is_no_refused_write_if_only_a_cas_claims_to_have_found_it() {
    call("x", "write", 1L, "n1", Op.Type.FAIL);
    call("x", "cas", List.of(1L, 2L), "n1", Op.Type.OK);

    assertEquals(Cause.Kind.UNEXPLAINED, afterRead("n2", null).kind());
  }

  @Test
  void is_an_overtaken_cas_if_a_node_received_another_write_before_it() {
    write(1, "n2");
    write(2, "n2");
    see(Kind.RECEIVED, 3, "n1", "n2");
    call("x", "cas", List.of(1L, 3L), "n1", Op.Type.OK);

    assertEquals(Cause.Kind.CAS_OVERTAKEN, afterRead("n2", 3L).kind());
  }

  private long now() {
    return ops.size() * SECOND;
  }

  private void elect(String node) {
    elections.add(new Leaders.Change(now(), node, /* leads= */ true));
  }

  private void see(Kind kind, int mark, String place, String... nodes) {
    Stream.of(nodes)
        .forEach(node -> sightings.add(new MarkSighting(now(), kind, mark, node, place)));
  }

  private void write(int value, String... receivers) {
    see(Kind.RECEIVED, value, "n1", receivers);
    call("x", "write", (long) value, "n1", Op.Type.OK);
  }

  private void call(String key, String f, @Nullable Object value, String node, Op.Type outcome) {
    ops.add(
        new Op(
            ops.size(),
            now(),
            0,
            Op.Type.INVOKE,
            f,
            key,
            f.equals("read") ? null : value,
            Map.of()));
    ops.add(new Op(ops.size(), now(), 0, outcome, f, key, value, Map.of("node", node)));
  }

  private Cause afterRead(String node, @Nullable Long result) {
    call("x", "read", result, node, Op.Type.OK);
    History history = new History(ops);
    RunFacts run =
        new RunFacts(
            NODES,
            history.operations(),
            List.of(),
            new Leaders(elections),
            sightings::forEach,
            /* hasUniqueValues= */ true);
    Verdict verdict =
        new Linearizability(new CasRegister())
            .check(history, new Budget(Duration.ofHours(1), () -> 0L));
    return new RunCauses(run, new Sight(run))
        .ofFirst(Verdicts.counterexamples(verdict).toList())
        .orElseThrow();
  }
}

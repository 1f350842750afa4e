package minos.fault.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ErrorPath;
import minos.cluster.FaultBounds;
import minos.cluster.Roles;
import minos.cluster.SeenErrorPath;
import minos.cluster.StoreEvent;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultExposure;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.results.ScriptText;
import minos.shrink.RunSchedule;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A script that names its leaders")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ScenarioTest {
  private static final long SECOND = 1_000_000_000;
  private static final FaultScript.Entry CUT =
      entry(
          "partition-n1",
          Map.of("n1", List.of("n2", "n3"), "n2", List.of("n1"), "n3", List.of("n1")),
          1,
          4,
          "n1");
  private static final FaultScript.Entry KILL =
      entry("kill-n2+n3", List.of("n2", "n3"), 2, 3, "n1");

  @Test
  void hits_the_nodes_that_have_these_roles_now() {
    List<String> actions = actions(new FaultScript("test", List.of(CUT, KILL)), "n3", 4);

    assertEquals(List.of("partition-n3", "kill-n1+n2", "heal kill", "heal partition"), actions);
  }

  @Test
  void damages_a_file_of_the_node_that_has_that_role_now() {
    FaultScript.Entry damage =
        KILL.withFault(Fault.onNodes(BuiltInFaultType.DISK_FLIP_LOG, List.of("n2")));
    FaultScript script = new FaultScript("test", List.of(damage));

    assertEquals(List.of("disk-flip-log-n1"), actions(script, "n2", 1));
    assertEquals(
        List.of("first: disk-flip-log at the follower n2, for 1.00 s"),
        ScriptText.describe(script));
  }

  @Test
  void begins_again_if_it_repeats_and_heals_the_faults_of_that_round() {
    FaultScript.Entry other = entry("kill-n1", List.of("n1"), 1, 4, "n1");

    List<String> actions = actions(new FaultScript("test", List.of(other, KILL), true), "n1", 8);

    assertEquals(
        List.of(
            "kill-n1",
            "kill-n2+n3",
            "heal kill 2",
            "heal kill",
            "kill-n1",
            "kill-n2+n3",
            "heal kill 4",
            "heal kill"),
        actions);
  }

  @Test
  void keeps_the_part_of_a_leader_that_is_cut_off_until_another_leads() {
    FaultRecord cut =
        new FaultRecord(
            CUT.fault(),
            ((Fault.Resolved) CUT.fault()).value(),
            0,
            FaultRecord.Proof.NONE,
            FaultRecord.Proof.NONE,
            List.of(),
            FaultRecord.StoreAvailability.NONE,
            FaultExposure.FULL);

    assertEquals("n2", NodeMapping.IDENTITY.withLeader("n2", "n1", List.of(cut)).resolve("n2"));
    assertEquals("n3", NodeMapping.IDENTITY.withLeader("n2", "n3", List.of(cut)).resolve("n2"));
    assertEquals("n2", NodeMapping.IDENTITY.withLeader("n2", "n3", List.of(cut)).resolve("n3"));
  }

  @Test
  void is_told_by_roles() {
    assertEquals(
        List.of(
            "first: partition the leader n1 from the follower n2 and the follower n3, for 3.00 s",
            "1.00 s later: kill the follower n2 and the follower n3, for 1.00 s"),
        ScriptText.describe(new FaultScript("test", List.of(CUT, KILL))));
  }

  @Test
  void tells_no_length_of_a_fault_that_has_none() {
    FaultScript.Entry restart = entry("kill-n1", List.of("n1"), 1, 1, "n1");

    assertEquals(
        List.of("first: kill the leader n1, healed at once"),
        ScriptText.describe(new FaultScript("test", List.of(restart))));
  }

  @ParameterizedTest
  @CsvSource({
    "rename snap after write, fsync snap after write, rename snap after write",
    "rename snap after fsync, fsync snap after write, rename snap after fsync",
    "write log after write, fsync snap after write, fsync snap after write"
  })
  void takes_the_most_similar_call_if_no_server_makes_its_own(
      String one, String other, String expected) {
    List<SeenErrorPath> seen =
        Stream.of(one, other, "create log after fsync")
            .map(it -> new ErrorPath(it, ErrorPath.Answer.KILL_BEFORE))
            .map(it -> new SeenErrorPath(it, SeenErrorPath.Occasion.REPEATEDLY, 0, 0))
            .toList();

    for (int round = 1; round < 4; round++) {
      assertEquals(
          crashAt(expected),
          VanishedCall.aimAnew(crashAt("rename snap after write"), Map.of("n2", seen), round));
    }
  }

  private static Fault crashAt(String kind) {
    return RoundBuilder.changing(
        BuiltInFaultType.CRASH_AT_CALL,
        "n1",
        new NodeChange.AtCall(ErrorPath.Answer.KILL_BEFORE.at(kind, 0, CallPoint.Timing.NOW)));
  }

  @Test
  void counts_no_round_in_which_a_fault_hit_nothing() {
    FaultScript script = new FaultScript("test", List.of(CUT, KILL), /* repeats= */ true);
    FaultRecord hit = killOf(List.of("n1"));
    FaultRecord miss = killOf(List.of());

    assertEquals(1, script.roundsWithoutMiss(List.of(miss, miss, hit, hit, hit, miss, miss), 3));
  }

  @Test
  void is_shrunk_to_the_faults_that_hit_in_the_failed_run() {
    var schedule =
        new RunSchedule(
            List.of(),
            List.of(),
            List.of(KILL, CUT),
            3,
            1,
            1,
            0,
            Optional.empty(),
            Optional.of(Duration.ofSeconds(9)));
    FaultRecord hit = killOf(List.of("n1"));
    FaultRecord miss = killOf(List.of());

    assertEquals(
        List.of(KILL.withTimes(500_000_000, OptionalLong.of(1_500_000_000))),
        schedule.withoutMisses(List.of(miss, hit, miss)).faults());
    assertEquals(
        List.of(KILL.fault(), CUT.fault()),
        schedule.withoutMisses(List.of(miss, hit, hit)).faults().stream()
            .map(FaultScript.Entry::fault)
            .toList());
  }

  private static FaultRecord killOf(List<String> nodes) {
    return new FaultRecord(
        KILL.fault(),
        new FaultValue.Nodes(nodes),
        0,
        new FaultRecord.Proof(1L, List.of()),
        FaultRecord.Proof.NONE,
        List.of(),
        FaultRecord.StoreAvailability.NONE,
        FaultExposure.FULL);
  }

  /** The first actions in a store that always serves, and has one leader. */
  private static List<String> actions(FaultScript script, String leader, int count) {
    List<String> actions = new ArrayList<>();
    FaultSchedule schedule = script.schedule();
    long nanos = 0;
    while (actions.size() < count) {
      StoreView view =
          new StoreView(
              Roles.singleRole(List.of()),
              Optional.of(leader),
              Map.of(StoreEvent.Kind.WRITE, new StoreView.SeenEvent(leader, nanos, nanos)),
              List.of(),
              SECOND,
              StoreView.TestCoverage.EMPTY,
              FaultBounds.NONE);
      FaultSchedule.Next next = schedule.withView(view).next(nanos);
      if (next instanceof FaultSchedule.Next.WaitForTime(long until, FaultSchedule rest)) {
        nanos = until;
        schedule = rest;
      } else {
        FaultSchedule.Next.Begin begin = assertInstanceOf(FaultSchedule.Next.Begin.class, next);
        actions.add(
            switch (begin.action()) {
              case FaultAction.Inject inject -> inject.fault().label();
              case FaultAction.Heal heal ->
                  "heal "
                      + heal.family().label()
                      + (heal.faultNumber().isPresent()
                          ? " " + heal.faultNumber().getAsLong()
                          : "");
            });
        schedule = begin.remaining();
      }
    }
    return actions;
  }

  private static FaultScript.Entry entry(
      String label, Object value, long from, long to, String leader) {
    return new FaultScript.Entry(
            Fault.Resolved.fromStored(Fault.byLabel(label).orElseThrow(), value),
            from * SECOND,
            OptionalLong.of(to * SECOND))
        .withLeader(Optional.of(leader));
  }

  @Test
  void of_a_server_that_cannot_restart_has_only_its_first_kill() {
    List<FaultScript.Entry> kills =
        Stream.of("n1", "n2", "n1")
            .map(node ->
                new FaultScript.Entry(
                    Fault.onNodes(BuiltInFaultType.KILL, List.of(node)), 1, OptionalLong.empty()))
            .toList();

    assertEquals(
        kills.subList(0, 2), new FaultScript("recorded", kills).withoutConflicts().entries());
  }
}

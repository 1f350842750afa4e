package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.Client;
import minos.generate.Generator;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.history.Op;
import minos.outcome.StoreFailure;
import minos.run.Coverage;
import minos.run.MapSystem.Vice;
import minos.run.NodeSwitchingGenerator;
import minos.run.RunResult;
import minos.run.RunTimeouts;
import minos.run.SimulatedMapRun;
import minos.run.trust.RunTrustCheck;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The final reads")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ReadBackTest {
  private static final long SECOND = 1_000_000_000;
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

  private final SimulatedMapRun runs = new SimulatedMapRun();

  /** Writes each key once, for 5 s; the workload itself reads only key 0. */
  ReadBackTest() {
    runs.routesClients = true;
    runs.nextAttempt = NodeSwitchingGenerator::routeAnywhere;
    runs.length = Duration.ofSeconds(5);
    runs.load =
        Generators.draw(new Seed(1), (number, seed) -> new Invocation("write", number, number));
    runs.finalReads =
        NodeSwitchingGenerator.atEachNode(NODES, Generators.once(new Invocation("read", 0L, null)));
  }

  private Set<Object> keys(String f, Op.Type type) {
    return runs.clientOps(type).stream()
        .filter(op -> op.f().equals(f))
        .map(op -> Objects.requireNonNull(op.key()))
        .collect(Collectors.toSet());
  }

  private Set<Object> keysAskedAt(String node) {
    return runs.clientOps(Op.Type.INVOKE).stream()
        .filter(op -> op.f().equals("read") && node.equals(op.extra().get(Client.CONTINUE_AT)))
        .map(op -> Objects.requireNonNull(op.key()))
        .collect(Collectors.toSet());
  }

  @Test
  void cover_every_changed_key_at_every_node() {
    Coverage.ReadBack read = runs.run().operations().coverage().readBack();

    Set<Object> written = keys("write", Op.Type.INVOKE);
    assertTrue(written.size() > 400, () -> written.size() + " keys");
    NODES.forEach(node -> assertEquals(written, keysAskedAt(node), node));
    assertEquals(written.size(), read.readAtAnyNode());
    assertEquals(Set.of(read.changed()), Set.copyOf(read.byNode().values()));
  }

  @Test
  void may_begin_after_a_pause_that_is_longer_than_the_promised_recovery() {
    runs.finalReads = Generators.delay(5 * SECOND, runs.finalReads);

    assertEquals(Validity.VALID, withRecoveryInTwoSeconds());
  }

  @Test
  void may_pause_between_two_rounds_even_if_one_node_refuses() {
    runs.finalReads = twoRounds();
    runs.system.refusing.add("n1");

    assertEquals(Validity.VALID, withRecoveryInTwoSeconds());
  }

  @Test
  void give_no_more_time_to_a_store_that_recovers_only_during_their_pause() {
    runs.finalReads = twoRounds();
    runs.time.after(4 * SECOND, () -> runs.system.vice = Vice.FAILS);
    runs.time.after(9 * SECOND, () -> runs.system.vice = Vice.NONE);

    assertEquals(Validity.INVALID, withRecoveryInTwoSeconds());
  }

  /** The store holds the last writes for 7 s, and then the first final read; clients wait. */
  @ParameterizedTest
  @CsvSource({"2, INVALID", "8, VALID"})
  void must_be_answered_within_the_promised_recovery(int seconds, Validity expected) {
    runs.finalReads = Generators.once(new Invocation("read", 0L, null));
    runs.limits =
        RunTimeouts.DEFAULT
            .withClientTimeout(Duration.ofSeconds(10))
            .withRequiredRecovery(Duration.ofSeconds(seconds));
    runs.time.after(4 * SECOND, () -> runs.system.vice = Vice.ANSWERS_LATE);
    runs.time.after(15 * SECOND, () -> runs.system.vice = Vice.NONE);

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertEquals(expected, verdict.validity(), verdict::toString);
  }

  private Generator twoRounds() {
    Generator round = Generators.sequence(runs.finalReads, runs.finalReads, runs.finalReads);
    return Generators.sequence(round, Generators.delay(5 * SECOND, round));
  }

  private Validity withRecoveryInTwoSeconds() {
    runs.limits = RunTimeouts.DEFAULT.withRequiredRecovery(Duration.ofSeconds(2));
    return RunTrustCheck.check(runs.run()).validity();
  }

  @Test
  void cover_keys_whose_writes_were_refused_but_do_not_count_them() {
    runs.system.vice = Vice.REFUSES_WRITES;

    RunResult result = runs.run();

    assertEquals(keys("write", Op.Type.FAIL), keys("read", Op.Type.OK));
    assertEquals(0, result.operations().coverage().readBack().changed());
  }

  @Test
  void soon_leave_followers_alone_that_refuse_them() {
    runs.system.refusing.addAll(List.of("n1", "n2", "n4", "n5"));

    RunResult result = runs.run();

    assertEquals(keys("write", Op.Type.INVOKE), keys("read", Op.Type.OK));

    assertTrue(keysAskedAt("n2").size() < 20, keysAskedAt("n2")::toString);
    assertEquals(0, result.operations().coverage().readBack().byNode().get("n2"));
    assertEquals(Validity.VALID, RunTrustCheck.check(result).validity());
  }

  @Test
  void wait_for_a_node_that_returns_late_if_the_others_answer() {
    runs.time.after(4 * SECOND, () -> runs.system.refusing.add("n2"));
    runs.time.after(8 * SECOND, () -> runs.system.refusing.clear());

    Coverage.ReadBack read = runs.run().operations().coverage().readBack();

    assertEquals(read.changed(), read.byNode().get("n2"));
  }

  @Test
  void take_longer_than_a_promised_recovery_while_they_succeed() {
    runs.limits = RunTimeouts.DEFAULT.withRequiredRecovery(Duration.ofMillis(50));

    RunResult result = runs.run();

    RunResult.Span finalReads = result.phases().getLast();
    assertTrue(finalReads.endNanos() - finalReads.beginNanos() > 200_000_000, finalReads::toString);
    assertEquals(keys("write", Op.Type.INVOKE), keysAskedAt("n5"));
    assertEquals(Validity.VALID, RunTrustCheck.check(result).validity());
  }

  @Test
  void find_that_the_store_did_not_recover_if_it_answers_only_for_the_first_key() {
    runs.sink =
        op -> {
          if (op.type() == Op.Type.INVOKE
              && op.f().equals("read")
              && !Objects.equals(op.key(), 0L)) {
            runs.system.vice = Vice.REFUSES_READS;
          }
        };

    assertEquals(
        Optional.of(StoreFailure.DID_NOT_RECOVER), RunTrustCheck.check(runs.run()).storeFailure());
  }

  @Test
  void invent_no_read_for_objects_of_another_kind_and_count_them() {
    runs.load =
        Generators.draw(
            new Seed(1),
            (number, seed) ->
                new Invocation("write", number + 1, number, Map.of("object", "lock")));

    Coverage.ReadBack read = runs.run().operations().coverage().readBack();

    assertEquals(Set.of(0L), keys("read", Op.Type.INVOKE));
    assertEquals(0, read.readAtAnyNode());
    assertEquals(keys("write", Op.Type.INVOKE).size(), read.changed());
  }

  @Test
  void empty_a_queue_but_end_if_it_never_gets_empty() {
    runs.routesClients = false;
    runs.load =
        Generators.limit(70, Generators.repeat(Generators.once(new Invocation("write", 0L, 1L))));
    runs.finalReads = Generators.once(new Invocation("dequeue", 0L, null));

    RunResult result = runs.run();

    assertEquals(71, Objects.requireNonNull(result.operations().counts().get("dequeue")).ok());
  }
}

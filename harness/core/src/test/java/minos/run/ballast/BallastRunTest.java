package minos.run.ballast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.weaker.StaleReads;
import minos.cluster.Client;
import minos.cluster.Client.Completion;
import minos.cluster.StateRequest;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.generate.Seed;
import minos.history.Op;
import minos.outcome.Outcome;
import minos.outcome.StoreFailure;
import minos.run.BackgroundResults;
import minos.run.BallastLimits;
import minos.run.NodeSwitchingGenerator;
import minos.run.RunPlan;
import minos.run.RunResult;
import minos.run.SimulatedMapRun;
import minos.run.loop.Runner;
import minos.run.trust.RunTrustCheck;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A run with ballast")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class BallastRunTest {

  private final SimulatedMapRun run = new SimulatedMapRun();
  private int valueBytesMax = 8 << 10; // values of 1 MB would take most of the tests' time

  BallastRunTest() {
    run.length = Duration.ofSeconds(4);
    run.routesClients = true;
  }

  private RunPlan plan(boolean readsAreCurrent, StateRequest state) {
    var limits = new BallastLimits(OptionalInt.of(valueBytesMax), true, Optional.empty());
    return plan(new RunPlan.BackgroundPlan(limits, 4, readsAreCurrent, false, state, new Seed(1)));
  }

  private RunPlan plan(RunPlan.BackgroundPlan deep) {
    RunPlan usual = run.plan();
    return new RunPlan(
        usual.operations(),
        usual.clients(),
        usual.faults(),
        usual.loadDuration(),
        usual.timeouts(),
        deep);
  }

  private RunResult result(boolean readsAreCurrent, StateRequest state) {
    return new Runner(plan(readsAreCurrent, state), run.system, run.time, run.sink, status -> {})
        .run();
  }

  private Verdict verdict(boolean readsAreCurrent) {
    return RunTrustCheck.check(result(readsAreCurrent, StateRequest.NONE)).runVerdict();
  }

  private void readBackAtEachNode() {
    run.nextAttempt = NodeSwitchingGenerator::routeAnywhere;
    run.finalReads =
        NodeSwitchingGenerator.atEachNode(List.of("n1", "n2", "n3", "n4", "n5"), run.finalReads);
  }

  private static boolean isBallast(Op op) {
    return op.extra().containsKey(Client.BALLAST);
  }

  private static Completion ok(@Nullable Object value) {
    return new Completion(Op.Type.OK, value, Map.of());
  }

  private static void assertInvalid(Verdict verdict, String reason) {
    assertEquals(Validity.INVALID, verdict.validity(), verdict::toString);
    assertTrue(verdict.reasons().getFirst().matches(reason), verdict::toString);
  }

  @Test
  void reads_all_keys_back_at_each_node_and_keeps_them_out_of_the_history() {
    valueBytesMax = 1 << 20;
    RunResult result = result(true, StateRequest.NONE);
    BackgroundResults.Ballast ballast = result.operations().coverage().background().ballast();

    assertEquals(Validity.VALID, RunTrustCheck.check(result).validity());
    assertTrue(ballast.changes() > 1_000 && ballast.deletes() > 100, ballast::toString);
    assertEquals(1 << 20, ballast.largestBytes());
    assertEquals(ballast.keys(), ballast.readBack());
    assertEquals(List.of("n1", "n2", "n3", "n4", "n5"), ballast.readBackAt());
    assertFalse(run.history.stream().anyMatch(BallastRunTest::isBallast));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void is_valid_although_faults_leave_outcomes_unknown(long seed) {
    run.seed = seed;
    run.length = Duration.ofSeconds(12);
    run.faults = "kill";
    run.system.distortion =
        (op, done) ->
            isBallast(op) && op.index() % 50 == seed
                ? new Completion(Op.Type.INFO, null, Map.of())
                : done;

    assertEquals(List.of(), verdict(true).reasons());
  }

  @ParameterizedTest
  @CsvSource({"partition-leader, true", "kill-leader, false"})
  void sends_a_burst_of_large_writes_to_a_leader_that_is_cut_off(
      String faults, boolean expectsBurst) {
    run.faults = faults;
    run.length = Duration.ofSeconds(20);
    List<Op> burst = new ArrayList<>();
    run.system.distortion =
        (op, done) -> {
          if (op.value() instanceof String text && text.length() == 4_096) {
            burst.add(op);
          }
          return done;
        };

    assertEquals(List.of(), verdict(true).reasons());
    assertEquals(expectsBurst, burst.size() >= 4, burst.size() + " writes");
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 5"})
  void reads_each_key_of_a_slow_store_once_unless_a_node_may_lag(
      boolean readsAreCurrent, int fullyReadNodes) {
    run.time.after(run.length.toNanos(), () -> run.system.extraDelayNanos = 900_000_000);
    BackgroundResults.Ballast ballast =
        result(readsAreCurrent, StateRequest.NONE).operations().coverage().background().ballast();

    assertEquals(ballast.keys(), ballast.readBack());
    assertEquals(fullyReadNodes, ballast.readBackAt().size());
    assertEquals(5 - fullyReadNodes, ballast.cutShortAt().size());
  }

  @ParameterizedTest
  @CsvSource({"true, 3, 10", "false, 30, 40"})
  void waits_long_for_a_node_that_stops_answering_only_if_it_may_lag(
      boolean readsAreCurrent, int secondsMin, int secondsMax) {
    readBackAtEachNode();
    long loadEndNanos = run.time.nanos() + run.length.toNanos();
    run.system.distortion =
        (op, done) ->
            isBallast(op)
                    && run.time.nanos() > loadEndNanos
                    && "n2".equals(op.extra().get(Client.CONTINUE_AT))
                ? new Completion(Op.Type.FAIL, null, Map.of("error", "not the leader"))
                : done;

    BackgroundResults.Ballast ballast =
        result(readsAreCurrent, StateRequest.NONE).operations().coverage().background().ballast();

    long seconds = Duration.ofNanos(run.time.nanos() - loadEndNanos).toSeconds();
    assertTrue(seconds >= secondsMin && seconds < secondsMax, seconds + " s");
    assertEquals(List.of("n1", "n3", "n4", "n5"), ballast.readBackAt());
    assertEquals(List.of("n2"), ballast.cutShortAt());
  }

  @Test
  void does_not_overwrite_what_was_acknowledged_just_before_a_fault() {
    List<Op> changes = new ArrayList<>();
    run.system.distortion =
        (op, done) -> {
          if (!isBallast(op) || op.f().equals("read")) {
            return done;
          }
          changes.add(op);
          return changes.size() % 100 == 0 ? new Completion(Op.Type.INFO, null, Map.of()) : done;
        };

    assertEquals(List.of(), verdict(true).reasons());

    List<Object> keys = changes.stream().map(Op::key).toList();
    assertTrue(keys.size() > 1_000);
    for (int unknown = 99; unknown < keys.size(); unknown += 100) {
      List<Object> later = keys.subList(Math.min(unknown + 8, keys.size()), keys.size());
      assertFalse(later.contains(keys.get(unknown - 2)), "change " + (unknown - 2));
    }
  }

  @Test
  void finds_one_old_key_that_one_node_has_lost() {
    run.system.distortion =
        (op, done) ->
            op.f().equals("read")
                    && Objects.equals(op.key(), 4_000_010L)
                    && "n4".equals(op.extra().get(Client.CONTINUE_AT))
                ? ok(null)
                : done;

    RunResult result = result(true, StateRequest.NONE);

    assertInvalid(
        RunTrustCheck.check(result).runVerdict(),
        "Ballast key 4000010: lost write: at .* s, n4 returned nothing; n. had acknowledged"
            + " 'k4000010v.* That change was lost, or the read was stale.*");
    assertLinesMatch(
        Stream.of("write of ballast at n.: ok", "read of ballast at n4: nothing"),
        result.operations().coverage().background().ballast().contradiction().stream()
            .map(BackgroundResults.BallastOperation::what));
  }

  @Test
  void finds_a_large_value_that_was_cut_even_if_reads_may_be_stale() {
    run.system.distortion =
        (op, done) ->
            done.value() instanceof String text && text.length() > 5_000
                ? ok(text.substring(0, 5_000))
                : done;

    assertInvalid(verdict(false), ".*\\(5,000 characters\\), which nobody wrote there.*");
  }

  @Test
  void finds_a_write_that_was_refused_and_applied() {
    run.system.distortion =
        (op, done) ->
            op.f().equals("write") && Objects.equals(op.key(), 4_000_020L)
                ? new Completion(Op.Type.FAIL, null, Map.of())
                : done;

    assertInvalid(
        verdict(true),
        "Ballast key 4000020: dirty read: .* had refused; no write was acknowledged.*");
  }

  @ParameterizedTest
  @CsvSource({"true, 10, INVALID", "false, 10, VALID", "false, 1000, INVALID"})
  void accepts_old_values_only_if_reads_may_be_stale_and_the_node_catches_up(
      boolean readsAreCurrent, long lagsUntilSeconds, Validity expected) {
    run.system.distortion =
        (op, done) ->
            isBallast(op)
                    && op.f().equals("read")
                    && "n2".equals(op.extra().get(Client.CONTINUE_AT))
                    && run.time.nanos() / 1e9 < lagsUntilSeconds
                ? ok(null)
                : done;

    assertEquals(expected, verdict(readsAreCurrent).validity());
  }

  @ParameterizedTest
  @CsvSource({"10, VALID", "1000, INVALID"})
  void waits_for_a_replica_that_lags_but_not_for_ever(long lagsUntilSeconds, Validity expected) {
    run.system.distortion =
        (op, done) ->
            op.f().equals(Client.STATE)
                ? ok(
                    "n3".equals(op.extra().get(Client.CONTINUE_AT))
                            && run.time.nanos() / 1e9 < lagsUntilSeconds
                        ? 5L
                        : 9L)
                : done;
    Verdict verdict = RunTrustCheck.check(result(true, StateRequest.WHOLE)).runVerdict();

    assertEquals(expected, verdict.validity());
    assertEquals(
        expected == Validity.INVALID,
        verdict.reasons().toString().contains("9 at n1, n2, n4, n5; 5 at n3"));
  }

  @Test
  void does_not_take_replicas_for_settled_that_are_all_still_empty_after_a_restart() {
    run.system.distortion =
        (op, done) -> op.f().equals("read") && run.time.nanos() / 1e9 < 5 ? ok(null) : done;
    run.finalReads =
        Generators.each(
            List.of(new Invocation("read", 0L, null, Map.of(Client.CONTINUE_AT, "n1"))));
    RunPlan stale =
        plan(
            new RunPlan.BackgroundPlan(
                BallastLimits.NOT_REQUESTED, 0, false, true, StateRequest.NONE, new Seed(1)));

    RunResult unused = new Runner(stale, run.system, run.time, run.sink, status -> {}).run();

    Op first =
        run.history.stream()
            .filter(op -> op.extra().containsKey(StaleReads.FINAL_FIELD))
            .findFirst()
            .orElseThrow();
    assertTrue(first.time() / 1e9 >= 5, first::toString);
  }

  @Test
  void is_unknown_if_the_state_is_absent_everywhere() {
    run.system.distortion = (op, done) -> op.f().equals(Client.STATE) ? ok(null) : done;

    Verdict verdict = RunTrustCheck.check(result(true, StateRequest.WHOLE)).runVerdict();

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertTrue(verdict.reasons().getFirst().contains("'state' found nothing"), verdict::toString);
  }

  @Test
  void is_unknown_if_a_running_replica_does_not_show_its_state() {
    readBackAtEachNode();
    run.system.distortion =
        (op, done) ->
            op.f().equals(Client.STATE) && "n3".equals(op.extra().get(Client.CONTINUE_AT))
                ? new Completion(Op.Type.FAIL, null, Map.of("error", "HTTP 503"))
                : done;
    Verdict verdict = RunTrustCheck.check(result(true, StateRequest.WHOLE)).runVerdict();

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertEquals(
        List.of("n3 did not show its state within 30 s after the healing: HTTP 503."),
        verdict.reasons());
  }

  @ParameterizedTest
  @CsvSource({"n3, 2, true", "n3, 0, false", "n[2-5], 2, false"})
  void reports_a_hang_only_of_a_silent_minority_that_served_clients_earlier(
      String silentNodes, int silentFromSecond, boolean isHang) {
    readBackAtEachNode();
    long silentFromNanos = run.time.nanos() + Duration.ofSeconds(silentFromSecond).toNanos();
    run.system.distortion =
        (op, done) ->
            run.time.nanos() >= silentFromNanos
                    && String.valueOf(
                            done.extra().getOrDefault("node", op.extra().get(Client.CONTINUE_AT)))
                        .matches(silentNodes)
                ? new Completion(Op.Type.INFO, null, Map.of("error", "timeout"))
                : done;

    Outcome outcome = RunTrustCheck.check(result(true, StateRequest.WHOLE));

    assertEquals(Validity.UNKNOWN, outcome.validity());
    assertEquals(
        isHang ? Optional.of(StoreFailure.DID_NOT_RECOVER) : Optional.empty(),
        outcome.storeFailure(),
        outcome::toString);
    assertEquals(
        isHang ? List.of("a replica did not recover") : List.of(),
        outcome.findings().stream().map(hang -> hang.signature().describe()).toList());
  }

  @Test
  void compares_the_other_replicas_while_one_is_in_a_crash_loop() {
    run.system.deaths = List.of("n3 exited with code 1");
    run.system.distortion = (op, done) -> op.f().equals(Client.STATE) ? stateWithoutN3(op) : done;

    Verdict verdict = RunTrustCheck.check(result(true, StateRequest.BY_KEY)).runVerdict();

    assertInvalid(verdict, "The replicas do not agree.*key 4000010.*9 at n1, n2, n5; 5 at n4.*");
  }

  private static Completion stateWithoutN3(Op request) {
    Object node = request.extra().get(Client.CONTINUE_AT);
    if ("n3".equals(node)) {
      return new Completion(Op.Type.FAIL, null, Map.of("error", "connection refused"));
    }
    return ok("n4".equals(node) && Objects.equals(request.key(), 4_000_010L) ? 5L : 9L);
  }
}

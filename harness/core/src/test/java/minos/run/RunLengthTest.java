package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import minos.generate.Generators;
import minos.history.Op;
import minos.run.MapSystem.Vice;
import minos.run.loop.Runner;
import minos.run.trust.RunTrustCheck;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The length of a run")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class RunLengthTest {
  private static final long SECOND = 1_000_000_000L;
  private final SimulatedMapRun runs = new SimulatedMapRun();

  @Test
  void goes_on_until_each_fault_has_had_its_turn() {
    runs.length = Duration.ofSeconds(16);
    runs.faults = "partition,kill,pause";
    runs.faultInterval = Optional.of(Duration.ofSeconds(8));

    RunResult result = runs.run();

    assertEquals(3, result.faults().size());
    double end = result.phases().getFirst().endNanos() / 1e9;
    assertTrue(end > 17 && end < 24, () -> "ended after " + end + " s");
  }

  @Test
  void does_not_go_on_for_long_where_faults_are_too_slow_for_its_time() {
    runs.length = Duration.ofSeconds(16);
    runs.faults = "partition,kill,pause";
    runs.faultInterval = Optional.of(Duration.ofSeconds(20));

    RunResult result = runs.run();

    assertEquals(24.0, result.phases().getFirst().endNanos() / 1e9, 0.11);
  }

  @Test
  void goes_on_for_as_long_as_a_slow_restart_has_kept_the_next_fault_waiting() {
    runs.length = Duration.ofSeconds(15);
    runs.faults = "kill-n1,kill-n2";

    RunResult result =
        runs.runner(new SlowNemesisTime(runs.time, new ArrayDeque<>(List.of(0, 25)))).run();

    assertEquals(2, result.faults().size());
  }

  @Test
  void goes_on_until_a_store_with_slow_restarts_has_had_its_partition() {
    runs.length = Duration.ofSeconds(5);
    runs.rate = 10;
    runs.faults = "power-loss,partition";
    runs.isDense = true;
    runs.isUserSelected = false;
    // The power loss, its restart, and the next fault.
    var callSeconds = new ArrayDeque<>(List.of(0, 50, 20));

    RunResult result = runs.runner(new SlowNemesisTime(runs.time, callSeconds)).run();

    assertTrue(
        result.faults().stream()
            .anyMatch(it -> it.fault().type().isNodePartition() && it.observed()),
        result.faults()::toString);
    assertTrue(result.phases().getFirst().endNanos() < 120 * SECOND, result.phases()::toString);
  }

  @Test
  void ends_with_a_load_that_ends() {
    runs.load = Generators.once(new Invocation("write", "k1", 1L));

    RunResult result = runs.run();

    assertEquals(4, result.totalCounts().ok());
    assertTrue(result.phases().getLast().endNanos() < SECOND, result.phases()::toString);
  }

  @Test
  void ends_early_when_stopped_and_still_heals_and_reads() {
    runs.faults = "kill-all";
    Runner runner = runs.runner();
    runs.time.after(3 * SECOND, runner::stop);

    RunResult result = runner.run();

    assertTrue(result.stopped());
    assertTrue(result.phases().getFirst().endNanos() < 3.2 * SECOND, result.phases()::toString);
    assertTrue(runs.system.isWhole());
    assertEquals(3, result.recovery().reads().succeeded());
    assertEquals(1, result.faults().size());
    assertTrue(result.faults().getFirst().healed());
  }

  @Test
  void does_not_wait_long_for_final_reads_when_stopped() {
    runs.system.vice = Vice.FAILS;
    Runner runner = runs.runner();
    runs.time.after(2 * SECOND, runner::stop);

    RunResult result = runner.run();

    assertEquals(3, result.recovery().reads().missing().size());
    assertTrue(result.phases().getLast().endNanos() < 8 * SECOND, result.phases()::toString);
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 300})
  void ends_once_the_store_has_been_stuck_under_dense_faults_for_30_seconds(int plannedSeconds) {
    runs.length = Duration.ofSeconds(plannedSeconds);
    runs.faults = "partition,kill,pause";

    RunResult result = runDenseWithTimeouts(request -> true);

    long healedNanos = runs.nemesisOps().getLast().time();
    assertEquals(30, (result.phases().getFirst().endNanos() - healedNanos) / 1e9, 0.5);
    String doubts = RunTrustCheck.check(result).doubtsToReport().toString();
    assertFalse(doubts.contains("Minos ended the load"), "the hang explains it: " + doubts);
  }

  @Test
  void leaves_faults_unstarted_if_the_store_is_stuck_and_says_so() {
    runs.length = Duration.ofSeconds(40);
    runs.faults = "partition,kill,pause";

    String doubts = RunTrustCheck.check(runDenseWithTimeouts(request -> true)).doubts().toString();

    assertTrue(doubts.contains("never started: the store had stopped serving clients"), doubts);
  }

  @Test
  void is_too_short_for_a_pass_if_the_stuck_store_recovers_after_the_load() {
    runs.length = Duration.ofMinutes(5);
    runs.faults = "partition";

    RunResult result =
        runDenseWithTimeouts(request ->
            request.time() > 5 * SECOND && runs.statuses.getLast().phase() == RunResult.Phase.LOAD);

    String doubts = RunTrustCheck.check(result).doubtsToReport().toString();
    assertTrue(doubts.contains("Minos ended the load"), doubts);
  }

  @Test
  void is_as_planned_if_the_store_is_stuck_only_for_longer_than_a_short_recovery_limit() {
    runs.length = Duration.ofSeconds(60);
    runs.faults = "partition";
    runs.limits = RunTimeouts.DEFAULT.withRequiredRecovery(Duration.ofSeconds(2));

    RunResult result = runDenseWithTimeouts(request -> request.time() < 25 * SECOND);

    assertEquals(60, result.phases().getFirst().endNanos() / 1e9, 0.5);
  }

  /** From the first fault on, the matching requests time out. */
  private RunResult runDenseWithTimeouts(Predicate<Op> timesOut) {
    Completion timeout = new Completion(Op.Type.INFO, null, Map.of("error", "timeout"));
    runs.isDense = true;
    runs.sink =
        op -> {
          runs.history.add(op);
          if (op.isByNemesis()) {
            runs.system.distortion = (request, done) -> timesOut.test(request) ? timeout : done;
          }
        };
    return runs.run();
  }
}

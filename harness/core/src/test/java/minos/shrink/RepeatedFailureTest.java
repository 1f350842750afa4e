package minos.shrink;

import static minos.shrink.MadeUpRuns.LONG;
import static minos.shrink.MadeUpRuns.SECOND;
import static minos.shrink.MadeUpRuns.WHOLE;
import static minos.shrink.MadeUpRuns.failed;
import static minos.shrink.MadeUpRuns.fiveKills;
import static minos.shrink.MadeUpRuns.isStale;
import static minos.shrink.MadeUpRuns.kill;
import static minos.shrink.MadeUpRuns.kills;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import minos.history.History;
import minos.run.series.Footprint;
import minos.run.series.TestRunner;
import minos.shrink.MadeUpRuns.Immediate;
import minos.shrink.ScheduleExecution.Ending;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The failure that shrinking repeats and measures")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RepeatedFailureTest {
  private final MadeUpRuns madeUp = new MadeUpRuns();

  @Test
  void keeps_a_run_that_did_fail_and_not_a_later_one_that_passed() {
    AtomicInteger failures = new AtomicInteger();

    RealTrials.Result<String> result =
        madeUp.shrink(2, schedule -> isStale(schedule) && failures.getAndIncrement() == 0);

    assertEquals("run", result.smallest().recording());
    assertTrue(isStale(result.smallest().schedule()));
    assertEquals(0, result.failedRepeats());
  }

  @ParameterizedTest
  @CsvSource({"0, 10", "600, 5"})
  void counts_a_repeat_that_was_cut_off_as_passed_if_it_had_the_time_to_fail(
      int slowestFailureSeconds, int repeats) {
    AtomicInteger runs = new AtomicInteger();
    var batches =
        new CandidateBatches<String>(
            any ->
                runs.incrementAndGet() % 2 == 0
                    ? new Ended(new Ending.Aborted<>("", true))
                    : new FailingAt(WHOLE, runs.get() == 1 ? slowestFailureSeconds : 0),
            new Footprint("kv", false, true),
            new TestRunner(1).within(Duration.ofSeconds(LONG)),
            RealTrials.Listener.NONE);

    var batch =
        batches.run(Collections.nCopies(10, new Reduction("", WHOLE)).iterator(), any -> false, 0);

    assertEquals(repeats, batch.countedRuns());
  }

  private record Ended(Ending<String> execute) implements ScheduleExecution<String> {
    @Override
    public void cancel() {}
  }

  @Test
  void gives_a_scenario_no_more_load_than_its_failures_needed() {
    RealTrials.Result<String> result =
        madeUp.shrinkWith(
            LONG,
            WHOLE.withFaults(List.of(kill("n1", 4))),
            false,
            schedule -> new Immediate(schedule, it -> kills(it, "n1")));

    assertEquals(Optional.of(Duration.ofSeconds(8)), result.sufficientLoad());
  }

  @ParameterizedTest
  @CsvSource({"1, false", "12, true"})
  void gives_more_load_to_a_scenario_that_has_also_passed_unless_it_fails_only_early(
      int failsAfterSeconds, boolean getsMore) {
    AtomicInteger runs = new AtomicInteger();
    RealTrials.Result<String> result =
        madeUp.shrinkWith(
            LONG,
            WHOLE.withFaults(List.of(kill("n1", 4))),
            false,
            schedule ->
                kills(schedule, "n1") && runs.getAndIncrement() % 3 < 2
                    ? new FailingAt(schedule, runs.get() <= 2 ? 1 : failsAfterSeconds)
                    : new Immediate(schedule, any -> false));

    assertTrue(result.failedRepeats() >= 4, result::toString);
    Duration measured = result.smallest().schedule().generatedLoadDuration().orElseThrow();
    assertEquals(getsMore, result.sufficientLoad().orElseThrow().compareTo(measured) > 0);
  }

  private record FailingAt(RunSchedule schedule, int seconds) implements ScheduleExecution<String> {
    @Override
    public Ending<String> execute() {
      long nanos = seconds * SECOND;
      return new Ending.Failed<>(
          new FailedRun<>(
              schedule, new History(List.of()), List.of(), List.of(nanos), List.of(), "run"));
    }

    @Override
    public void cancel() {}
  }

  @Test
  void keeps_a_fault_without_which_the_failure_is_rarer() {
    AtomicInteger runs = new AtomicInteger();
    Predicate<RunSchedule> fails =
        it -> kills(it, "n2") && (kills(it, "n1") || runs.getAndIncrement() % 3 < 2);

    RealTrials.Result<String> result =
        madeUp.shrinkWith(LONG, fiveKills(), false, schedule -> new Immediate(schedule, fails));

    assertEquals(2, result.repeated().schedule().faults().size());
    assertEquals(10, result.failedRepeats());
  }

  @Test
  void drops_a_fault_if_the_run_failed_twice_without_it_and_the_third_was_cut_off() {
    AtomicInteger runs = new AtomicInteger();

    RealTrials.Result<String> result =
        madeUp.shrinkWith(
            LONG,
            WHOLE.withFaults(List.of(kill("n1", 4), kill("n2", 5))),
            false,
            schedule ->
                kills(schedule, "n2") && !kills(schedule, "n1") && runs.incrementAndGet() == 3
                    ? new Ended(new Ending.Aborted<>("", true))
                    : new Immediate(schedule, it -> kills(it, "n2")));

    assertEquals(1, result.repeated().schedule().faults().size());
  }

  @Test
  void goes_on_to_more_faults_if_the_nearest_have_failed_only_once() {
    AtomicBoolean hadLuck = new AtomicBoolean();
    Predicate<RunSchedule> needsFirstKill = it -> kills(it, "n3") || !hadLuck.getAndSet(true);

    RealTrials.Result<String> result =
        madeUp.shrinkWith(
            LONG, fiveKills(), false, schedule -> new Immediate(schedule, needsFirstKill));

    assertEquals(10, result.failedRepeats());
  }

  @Test
  void keeps_a_run_that_failed_only_once_if_none_fails_twice() {
    AtomicBoolean hadLuck = new AtomicBoolean();

    RealTrials.Result<String> result =
        madeUp.shrinkWith(
            1, fiveKills(), false, it -> new Immediate(it, any -> !hadLuck.getAndSet(true)));

    assertEquals("run", result.smallest().recording());
    assertEquals(4, result.smallest().schedule().faults().size());
  }

  @Test
  void returns_to_the_load_that_failed_reliably_if_its_few_operations_also_pass() {
    AtomicInteger races = new AtomicInteger();
    RealTrials.Result<String> result =
        madeUp.shrinkWith(
            LONG,
            fiveKills(),
            false,
            schedule ->
                schedule.generatedLoadDuration().isPresent()
                    ? new Loaded(schedule)
                    : new Immediate(
                        schedule, it -> isStale(it) && races.incrementAndGet() % 3 > 0));

    assertEquals(2, result.smallest().schedule().operationCount());
    assertTrue(result.repeated().schedule().generatedLoadDuration().isPresent());
    assertEquals(10, result.failedRepeats());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void takes_a_load_for_the_scenario_even_if_the_few_operations_always_fail(
      boolean keepsOperations) {
    RealTrials.Result<String> result =
        madeUp.shrinkWith(
            LONG,
            WHOLE.withFaults(List.of()),
            keepsOperations,
            schedule -> new Immediate(schedule, MadeUpRuns::isLoadOrStale));

    assertEquals(2, result.smallest().schedule().operationCount());
    assertTrue(result.repeated().schedule().generatedLoadDuration().isPresent());
    assertEquals(6, result.repeated().schedule().clientCount());
    assertEquals(10, result.failedRepeats());
  }

  @Test
  void claims_no_failure_for_recorded_operations_if_no_load_fails() {
    RealTrials.Result<String> result = madeUp.shrink(LONG, MadeUpRuns::isStale);

    assertEquals(2, result.repeated().schedule().operationCount());
    assertEquals(0, result.failedRepeats());
  }

  /** A run that fails under a generated load, which happens to have the operations of WHOLE. */
  private record Loaded(RunSchedule schedule) implements ScheduleExecution<String> {
    @Override
    public Ending<String> execute() {
      FailedRun<String> ops = failed(WHOLE, "run");
      return new Ending.Failed<>(
          new FailedRun<>(
              schedule, ops.history(), ops.contradiction(), List.of(), List.of(), "run"));
    }

    @Override
    public void cancel() {}
  }

  @Test
  void shrinks_another_failure_of_the_original_test_if_the_recorded_faults_never_fail_again() {
    RunSchedule recorded = WHOLE.withFaults(List.of(kill("n1", 4)));
    RunSchedule drawnAnew = WHOLE.withFaults(List.of(kill("n2", 2), kill("n3", 6)));

    RealTrials.Result<String> result =
        madeUp.shrinkCandidates(
            LONG,
            recorded,
            false,
            true,
            it ->
                new Immediate(
                    it.isOriginalTest() ? drawnAnew : it.schedule(), run -> kills(run, "n3")));

    RunSchedule scenario = result.repeated().schedule();
    assertTrue(scenario.faults().size() == 1 && kills(scenario, "n3"), scenario::toString);
    assertEquals(10, result.failedRepeats());
  }

  @Test
  void returns_the_original_test_with_its_own_rate_if_no_schedule_fails() {
    AtomicInteger originalRuns = new AtomicInteger();

    RealTrials.Result<String> result =
        madeUp.shrinkCandidates(
            1,
            fiveKills(),
            false,
            true,
            it ->
                new Immediate(
                    it.schedule(),
                    any -> it.isOriginalTest() && originalRuns.incrementAndGet() <= 2));

    assertEquals(fiveKills().faults(), result.repeated().schedule().faults());
    assertEquals(2, result.failedRepeats());
    assertEquals(originalRuns.get(), result.repeats());
  }

  @Test
  void says_that_nothing_failed_again_and_keeps_the_recorded_run() {
    RealTrials.Result<String> result = madeUp.shrink(1, it -> false);

    assertEquals("recorded", result.smallest().recording());
    assertFalse(madeUp.lines.isEmpty());
  }
}

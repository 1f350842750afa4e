package minos.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.Client;
import minos.fault.Fault;
import minos.fault.FaultValue;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import minos.run.NodeSwitchingGenerator;
import minos.run.OpScript;
import minos.run.series.Footprint;
import minos.run.series.TestRunner;
import minos.shrink.ScheduleExecution.Ending;
import minos.time.RealTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("Shrinking a run of programs")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RealTrialsTest {
  private static final long SECOND = 1_000_000_000;
  private static final long LONG = 60;

  private final List<String> lines = Collections.synchronizedList(new ArrayList<>());

  @Test
  void begins_with_the_contradiction_alone_and_stops_when_nothing_smaller_fails() {
    RealTrials.Result<String> result = shrink(LONG, always(RealTrialsTest::isStale));

    RunSchedule least = result.smallest().schedule();
    assertEquals(2, least.operationCount());
    assertEquals(List.of(), least.faults());
    assertEquals(2, least.activeClients().size());
    assertEquals(2, result.meanOperationsToFailure());
    assertEquals(10, result.repeats());
    assertEquals(10, result.failedRepeats());
  }

  @Test
  void keeps_the_fault_without_which_nothing_fails() {
    RealTrials.Result<String> result = shrink(LONG, always(it -> isStale(it) && kills(it, "n2")));

    assertEquals(1, result.smallest().schedule().faults().size());
    assertTrue(kills(result.smallest().schedule(), "n2"));
  }

  @Test
  void asks_the_same_nodes_again_whatever_the_number_of_clients() {
    RealTrials.Result<String> result = shrink(LONG, always(RealTrialsTest::isStale));

    List<Integer> nodes =
        result.smallest().schedule().ops().stream().map(op -> op.process() % 3).toList();
    assertEquals(List.of(1, 2), nodes);
  }

  @Test
  void never_needs_more_clients_than_the_run_had() {
    ExecutedOperations executed = new ExecutedOperations(failed(WHOLE, "recorded"));
    List<ExecutedOperations.Executed> allAtOneNode =
        executed.all().stream()
            .map(one ->
                new ExecutedOperations.Executed(one.operation(), one.client(), 2, false, false))
            .toList();

    assertEquals(WHOLE.clientCount(), executed.scheduleOf(allAtOneNode).clientCount());
  }

  @Test
  void sends_an_operation_to_the_same_node_after_another_one_was_removed() {
    List<Op> reads =
        Stream.of("n1", "n2", "n3")
            .map(node ->
                NodeSwitchingGenerator.routeTo(node, OpScript.invocation(WHOLE.ops().get(1)))
                    .op(0, 0, 0))
            .toList();

    RunSchedule fewer =
        new NodeRemoval(WHOLE.nodeNames(), List.of("n1")).applyTo(WHOLE.withOps(reads));

    assertEquals(
        List.of("any", "n1", "n2"),
        fewer.ops().stream()
            .map(op -> op.extra().getOrDefault(Client.CONTINUE_AT, "any"))
            .toList());
  }

  @Test
  void keeps_a_run_that_did_fail_and_not_a_later_one_that_passed() {
    AtomicInteger failures = new AtomicInteger();

    RealTrials.Result<String> result =
        shrink(2, schedule -> isStale(schedule) && failures.getAndIncrement() == 0);

    assertEquals("run", result.smallest().recording());
    assertTrue(isStale(result.smallest().schedule()));
    assertEquals(0, result.failedRepeats());
  }

  @Test
  void does_not_take_a_smaller_run_that_has_failed_only_by_luck() {
    AtomicInteger lucky = new AtomicInteger();
    AtomicBoolean hasFailed = new AtomicBoolean();
    Predicate<RunSchedule> fails =
        it ->
            it.operationCount() >= 7
                ? noted(isStale(it), hasFailed)
                : hasFailed.get() && lucky.getAndIncrement() == 0;

    RealTrials.Result<String> result = shrink(LONG, fails);

    assertTrue(lucky.get() > 0, lines::toString);
    assertEquals(7, result.smallest().schedule().operationCount());
    assertEquals(10, result.failedRepeats());
  }

  @Test
  void replaces_a_power_loss_by_a_kill_if_that_is_enough() {
    Fault loss =
        new Fault.Resolved(
            Fault.byLabel("power-loss-one").orElseThrow(), new FaultValue.Nodes(List.of("n1")));
    RunSchedule dense = WHOLE.withFaults(List.of(kill("n1", 4).withFault(loss)));

    RunSchedule least =
        shrinkWith(LONG, dense, false, schedule -> new Immediate(schedule, it -> kills(it, "n1")))
            .smallest()
            .schedule();

    assertEquals(
        List.of("kill-n1"), least.faults().stream().map(it -> it.fault().label()).toList());
  }

  @Test
  void finds_a_cause_that_was_healed_before_the_contradiction_and_lets_it_repeat() {
    RunSchedule dense =
        WHOLE.withFaults(List.of(kill("n3", 0), kill("n1", 4), kill("n2", 8), kill("n3", 20)));

    RunSchedule least =
        shrinkWith(LONG, dense, false, schedule -> new Immediate(schedule, it -> kills(it, "n1")))
            .smallest()
            .schedule();

    assertEquals(
        List.of(kill("n1", 4).fault()),
        least.faults().stream().map(FaultScript.Entry::fault).toList());
    assertEquals(0, least.operationCount());
    assertTrue(
        least.generatedLoadDuration().isPresent() && least.endNanos() <= 2 * SECOND,
        least::toString);
  }

  @Test
  void keeps_the_fault_nearest_to_the_contradiction_and_runs_without_faults_only_once() {
    RunSchedule dense = WHOLE.withFaults(List.of(kill("n3", 0), kill("n1", 4), kill("n2", 8)));
    List<Integer> sizes = Collections.synchronizedList(new ArrayList<>());
    Predicate<RunSchedule> anyKill =
        it ->
            sizes.add(it.faults().size())
                && Stream.of("n1", "n2", "n3").anyMatch(node -> kills(it, node));

    RunSchedule least =
        shrinkWith(LONG, dense, false, schedule -> new Immediate(schedule, anyKill))
            .smallest()
            .schedule();

    assertTrue(least.faults().size() == 1 && kills(least, "n2"), least::toString);
    assertEquals(1, Collections.frequency(sizes, 0), sizes::toString);
  }

  @Test
  void begins_with_the_faults_at_the_answers_of_wrong_ballast() {
    RunSchedule dense =
        WHOLE.withFaults(List.of(kill("n1", 4), kill("n2", 12), kill("n3", 20), kill("n2", 26)));
    FailedRun<String> run =
        new FailedRun<>(
            dense,
            failed(dense, "").history(),
            List.of(),
            List.of(4 * SECOND, 24 * SECOND),
            List.of(),
            "");

    RunSchedule first = NearestFaults.candidates(run, Duration.ZERO).getFirst().schedule();

    RunSchedule nearest = first.withFaults(first.faults().subList(0, 2));
    assertTrue(kills(nearest, "n1") && kills(nearest, "n3"), first::toString);
  }

  @Test
  void counts_a_repeat_that_was_cut_off_as_one_that_has_not_failed() {
    AtomicInteger runs = new AtomicInteger();
    ScheduleExecution<String> cutOff =
        new ScheduleExecution<>() {
          @Override
          public Ending<String> execute() {
            return new Ending.Aborted<>("", true);
          }

          @Override
          public void cancel() {}
        };

    RealTrials.Result<String> result =
        shrinkWith(
            LONG,
            it ->
                runs.incrementAndGet() % 2 == 0
                    ? cutOff
                    : new Immediate(it, RealTrialsTest::isStale));

    assertEquals(10, result.repeats());
    assertEquals(5, result.failedRepeats());
  }

  @Test
  void gives_a_scenario_no_more_load_than_its_failures_needed() {
    RealTrials.Result<String> result =
        shrinkWith(
            LONG,
            WHOLE.withFaults(List.of(kill("n1", 4))),
            false,
            schedule -> new Immediate(schedule, it -> kills(it, "n1")));

    assertEquals(Optional.of(Duration.ofSeconds(8)), result.sufficientLoad());
  }

  @Test
  void gives_more_load_to_a_scenario_that_has_also_passed() {
    AtomicInteger runs = new AtomicInteger();
    RealTrials.Result<String> result =
        shrinkWith(
            LONG,
            WHOLE.withFaults(List.of(kill("n1", 4))),
            false,
            schedule ->
                new Immediate(schedule, it -> kills(it, "n1") && runs.getAndIncrement() % 3 < 2));

    assertTrue(result.failedRepeats() >= 4, result::toString);
    Duration measured = result.smallest().schedule().generatedLoadDuration().orElseThrow();
    assertTrue(result.sufficientLoad().orElseThrow().compareTo(measured) > 0, result::toString);
  }

  @Test
  void goes_on_to_more_faults_if_the_nearest_have_failed_only_once() {
    AtomicBoolean hadLuck = new AtomicBoolean();
    Predicate<RunSchedule> needsFirstKill = it -> kills(it, "n3") || !hadLuck.getAndSet(true);

    RealTrials.Result<String> result =
        shrinkWith(LONG, fiveKills(), false, schedule -> new Immediate(schedule, needsFirstKill));

    assertEquals(10, result.failedRepeats());
  }

  @Test
  void keeps_a_run_that_failed_only_once_if_none_fails_twice() {
    AtomicBoolean hadLuck = new AtomicBoolean();

    RealTrials.Result<String> result =
        shrinkWith(1, fiveKills(), false, it -> new Immediate(it, any -> !hadLuck.getAndSet(true)));

    assertEquals("run", result.smallest().recording());
    assertEquals(4, result.smallest().schedule().faults().size());
  }

  @Test
  void takes_the_original_load_for_the_scenario_if_the_few_operations_of_a_race_also_pass() {
    RunSchedule quick = WHOLE.withFaults(List.of()).mapTimes(nanos -> nanos / 10);
    AtomicInteger races = new AtomicInteger();
    Predicate<RunSchedule> fails =
        it ->
            it.generatedLoadDuration().isPresent()
                || (isStale(it) && races.incrementAndGet() % 3 > 0);

    RealTrials.Result<String> result =
        shrinkWith(LONG, quick, true, schedule -> new Immediate(schedule, fails));

    assertEquals(2, result.smallest().schedule().operationCount());
    assertEquals(6, result.repeated().schedule().clientCount());
    assertEquals(10, result.failedRepeats());
  }

  @Test
  void returns_to_the_load_that_failed_reliably_if_its_few_operations_also_pass() {
    AtomicInteger races = new AtomicInteger();
    RealTrials.Result<String> result =
        shrinkWith(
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
        shrinkCandidates(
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
        shrinkCandidates(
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

  private static RunSchedule fiveKills() {
    return WHOLE.withFaults(
        List.of(kill("n3", 0), kill("n1", 4), kill("n2", 5), kill("n1", 7), kill("n2", 8)));
  }

  @Test
  void sends_no_recorded_operations_to_nodes_of_which_another_may_lead() {
    RunSchedule calm = WHOLE.withFaults(List.of());
    History led =
        new History(
            List.of(
                new Op(0, 0, Op.NEMESIS, Op.Type.INFO, Op.LEADERS, null, List.of("n1"), Map.of())));

    assertTrue(generatesLoad(new FailedRun<>(calm, led, List.of(), List.of(), List.of(), "")));
    assertFalse(generatesLoad(failed(calm, "")));
  }

  private static boolean generatesLoad(FailedRun<String> run) {
    var trials =
        new RealTrials<>(
            run,
            false,
            false,
            Footprint.SIMULATED,
            new TestRunner(1),
            it -> new Immediate(it.schedule(), any -> true),
            RealTrials.Listener.NONE);
    return trials.reproduce().generatedLoadDuration().isPresent();
  }

  @Test
  void says_that_nothing_failed_again_and_keeps_the_recorded_run() {
    RealTrials.Result<String> result = shrink(1, always(it -> false));

    assertEquals("recorded", result.smallest().recording());
    assertFalse(lines.isEmpty());
  }

  @Test
  void cuts_off_what_still_runs_when_the_time_is_over() {
    RealTime clock = new RealTime();
    CountDownLatch never = new CountDownLatch(1);
    Function<RunSchedule, ScheduleExecution<String>> hanging =
        schedule ->
            new ScheduleExecution<>() {
              @Override
              public Ending<String> execute() {
                try {
                  never.await();
                } catch (InterruptedException e) {
                  Thread.currentThread().interrupt();
                }
                return new Ending.Aborted<>("", true);
              }

              @Override
              public void cancel() {
                never.countDown();
              }
            };

    RealTrials.Result<String> result = shrinkWith(1, hanging);

    assertEquals("recorded", result.smallest().recording());
    assertEquals(0, result.repeats());
    assertTrue(clock.nanos() < 20 * SECOND);
  }

  private static Predicate<RunSchedule> always(Predicate<RunSchedule> fails) {
    return fails;
  }

  private RealTrials.Result<String> shrink(long seconds, Predicate<RunSchedule> fails) {
    return shrinkWith(seconds, schedule -> new Immediate(schedule, fails));
  }

  private RealTrials.Result<String> shrinkWith(
      long seconds, Function<RunSchedule, ScheduleExecution<String>> runs) {
    return shrinkWith(seconds, WHOLE, true, runs);
  }

  private RealTrials.Result<String> shrinkWith(
      long seconds,
      RunSchedule whole,
      boolean keepsOperations,
      Function<RunSchedule, ScheduleExecution<String>> runs) {
    return shrinkCandidates(
        seconds, whole, keepsOperations, false, it -> runs.apply(it.schedule()));
  }

  private RealTrials.Result<String> shrinkCandidates(
      long seconds,
      RunSchedule whole,
      boolean keepsOperations,
      boolean isGenerated,
      Function<Reduction, ScheduleExecution<String>> runs) {
    TestRunner runner = new TestRunner(1).within(Duration.ofSeconds(seconds));
    RealTrials.Listener listener =
        new RealTrials.Listener() {
          @Override
          public void onRunEnded(String what, RunSchedule schedule, Ending<?> ending) {
            lines.add(
                (ending instanceof Ending.Failed<?> ? "failed " : "passed ")
                    + schedule.operationCount());
          }

          @Override
          public void onWaiting(int active) {}
        };
    RealTrials<String> trials =
        new RealTrials<>(
            failed(whole, "recorded"),
            keepsOperations,
            isGenerated,
            new Footprint("kv", false, true),
            runner,
            runs,
            listener);
    RunSchedule unused =
        new Shrinker(trials.reproduce(), trials, false, true, (what, before, after, count) -> {})
            .run();
    RealTrials.Result<String> measured = trials.measureResult(() -> {});
    return trials.originalTestIfBetterThan(measured).orElse(measured);
  }

  /** A run that takes no time. */
  private record Immediate(RunSchedule schedule, Predicate<RunSchedule> fails)
      implements ScheduleExecution<String> {
    @Override
    public Ending<String> execute() {
      return fails.test(schedule)
          ? new Ending.Failed<>(failed(schedule, "run"))
          : new Ending.Passed<>();
    }

    @Override
    public void cancel() {}
  }

  /** Client 4 writes 17, and then client 5 reads, both on key 2. */
  private static boolean isStale(RunSchedule it) {
    return it.ops().stream().anyMatch(RealTrialsTest::isTheWrite)
        && it.ops().stream().anyMatch(RealTrialsTest::isTheRead);
  }

  private static boolean isTheWrite(Op op) {
    return Long.valueOf(17).equals(op.value());
  }

  private static boolean isTheRead(Op op) {
    return op.f().equals("read") && Long.valueOf(2).equals(op.key()) && op.process() % 3 == 2;
  }

  private static boolean kills(RunSchedule it, String node) {
    return it.faults().stream()
        .anyMatch(entry ->
            entry.fault() instanceof Fault.Resolved killed
                && killed.family() == Fault.Family.KILL
                && killed.namedNodes().contains(node));
  }

  private static final RunSchedule WHOLE = whole();

  /** Sixty operations on three keys by six clients within thirty seconds, and two faults. */
  private static RunSchedule whole() {
    List<Op> ops = new ArrayList<>();
    for (int number = 0; number < 60; number++) {
      boolean write = number % 2 == 0;
      long key = number == 16 || number == 17 ? 2 : 1;
      ops.add(
          new Op(
              0,
              number * SECOND / 2,
              number % 6,
              Op.Type.INVOKE,
              write ? "write" : "read",
              key,
              write ? (Long) (long) (number + 1) : null,
              Map.of()));
    }
    return new RunSchedule(
        ops,
        List.of(),
        List.of(kill("n2", 8), kill("n1", 20)),
        3,
        1,
        6,
        4,
        Optional.empty(),
        Optional.empty());
  }

  private static FaultScript.Entry kill(String node, long second) {
    return new FaultScript.Entry(
        Fault.Resolved.fromStored(Fault.byLabel("kill-one").orElseThrow(), List.of(node)),
        second * SECOND,
        OptionalLong.of((second + 3) * SECOND));
  }

  private static FailedRun<String> failed(RunSchedule schedule, String recording) {
    History history = ScheduleHistories.allSucceeding(schedule);
    List<Operation> core =
        history.operations().stream()
            .filter(it -> isTheWrite(it.invocation()) || isTheRead(it.invocation()))
            .toList();
    return new FailedRun<>(schedule, history, core, List.of(), List.of(), recording);
  }

  private static boolean noted(boolean fails, AtomicBoolean hasFailed) {
    hasFailed.compareAndSet(false, fails);
    return fails;
  }
}

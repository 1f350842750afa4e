package minos.shrink;

import static minos.shrink.MadeUpRuns.LONG;
import static minos.shrink.MadeUpRuns.SECOND;
import static minos.shrink.MadeUpRuns.WHOLE;
import static minos.shrink.MadeUpRuns.failed;
import static minos.shrink.MadeUpRuns.isStale;
import static minos.shrink.MadeUpRuns.kill;
import static minos.shrink.MadeUpRuns.kills;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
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
import minos.run.NodeSwitchingGenerator;
import minos.run.OpScript;
import minos.run.series.Footprint;
import minos.run.series.TestRunner;
import minos.shrink.MadeUpRuns.Immediate;
import minos.shrink.ScheduleExecution.Ending;
import minos.time.RealTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Shrinking a run of programs")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RealTrialsTest {
  private final MadeUpRuns madeUp = new MadeUpRuns();

  @Test
  void begins_with_the_contradiction_alone_and_stops_when_nothing_smaller_fails() {
    RealTrials.Result<String> result = madeUp.shrink(LONG, MadeUpRuns::isLoadOrStale);

    RunSchedule least = result.smallest().schedule();
    assertEquals(2, least.operationCount());
    assertEquals(List.of(), least.faults());
    assertEquals(2, least.activeClients().size());
    assertEquals(10, result.repeats());
    assertEquals(10, result.failedRepeats());
  }

  @Test
  void keeps_the_fault_without_which_nothing_fails() {
    RealTrials.Result<String> result = madeUp.shrink(LONG, it -> isStale(it) && kills(it, "n2"));

    assertEquals(1, result.smallest().schedule().faults().size());
    assertTrue(kills(result.smallest().schedule(), "n2"));
  }

  @Test
  void asks_the_same_nodes_again_whatever_the_number_of_clients() {
    RealTrials.Result<String> result = madeUp.shrink(LONG, MadeUpRuns::isStale);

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
  void does_not_take_a_smaller_run_that_has_failed_only_by_luck() {
    AtomicInteger lucky = new AtomicInteger();
    AtomicBoolean hasFailed = new AtomicBoolean();
    Predicate<RunSchedule> fails =
        it ->
            it.operationCount() >= 7
                ? noted(isStale(it), hasFailed)
                : hasFailed.get() && lucky.getAndIncrement() == 0;

    RealTrials.Result<String> result = madeUp.shrink(LONG, fails);

    assertTrue(lucky.get() > 0, madeUp.lines::toString);
    assertEquals(7, result.smallest().schedule().operationCount());
  }

  @ParameterizedTest(name = "beside {0} kills")
  @ValueSource(ints = {0, 1})
  void replaces_a_power_loss_by_a_kill_if_that_is_enough_but_not_in_the_scenario(int kills) {
    Fault loss =
        new Fault.Resolved(
            Fault.byLabel("power-loss-one").orElseThrow(), new FaultValue.Nodes(List.of("n1")));
    RunSchedule dense =
        WHOLE.withFaults(
            List.of(kill("n1", 4).withFault(loss), kill("n2", 5)).subList(0, 1 + kills));

    RealTrials.Result<String> result =
        madeUp.shrinkWith(
            LONG,
            dense,
            false,
            schedule -> new Immediate(schedule, it -> kills(it, "n1") || kills(it, "n2")));

    assertEquals(List.of("kill"), result.smallest().schedule().faultGroups());
    assertEquals(List.of("power-loss"), result.repeated().schedule().faultGroups());
  }

  @Test
  void finds_a_cause_that_was_healed_before_the_contradiction_and_lets_it_repeat() {
    RunSchedule dense =
        WHOLE.withFaults(List.of(kill("n3", 0), kill("n1", 4), kill("n2", 8), kill("n3", 20)));

    RunSchedule least =
        madeUp
            .shrinkWith(
                LONG, dense, false, schedule -> new Immediate(schedule, it -> kills(it, "n1")))
            .smallest()
            .schedule();

    assertEquals(
        List.of(kill("n1", 4).fault()),
        least.faults().stream().map(FaultScript.Entry::fault).toList());
    assertEquals(0, least.operationCount());
    assertTrue(least.generatedLoadDuration().isPresent(), least::toString);
    // It begins after half a second, and keeps its length.
    assertEquals(7 * SECOND / 2, least.endNanos());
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
        madeUp
            .shrinkWith(LONG, dense, false, schedule -> new Immediate(schedule, anyKill))
            .smallest()
            .schedule();

    assertTrue(least.faults().size() == 1 && kills(least, "n2"), least::toString);
    assertEquals(1, Collections.frequency(sizes, 0), sizes::toString);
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

    RealTrials.Result<String> result = madeUp.shrinkWith(1, hanging);

    assertEquals("recorded", result.smallest().recording());
    assertEquals(0, result.repeats());
    assertTrue(clock.nanos() < 20 * SECOND);
  }

  private static boolean noted(boolean fails, AtomicBoolean hasFailed) {
    hasFailed.compareAndSet(false, fails);
    return fails;
  }
}

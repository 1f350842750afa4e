package minos.shrink;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import minos.run.series.Footprint;
import minos.run.series.TestRunner;
import minos.shrink.ScheduleExecution.Ending;

/** Shrinks a made-up failed run, whose candidates end as a test says. */
final class MadeUpRuns {
  static final long SECOND = 1_000_000_000;
  static final long LONG = 60;

  final List<String> lines = Collections.synchronizedList(new ArrayList<>());

  static RunSchedule fiveKills() {
    return WHOLE.withFaults(
        List.of(kill("n3", 0), kill("n1", 4), kill("n2", 5), kill("n1", 7), kill("n2", 8)));
  }

  RealTrials.Result<String> shrink(long seconds, Predicate<RunSchedule> fails) {
    return shrinkWith(seconds, schedule -> new Immediate(schedule, fails));
  }

  RealTrials.Result<String> shrinkWith(
      long seconds, Function<RunSchedule, ScheduleExecution<String>> runs) {
    return shrinkWith(seconds, WHOLE, true, runs);
  }

  RealTrials.Result<String> shrinkWith(
      long seconds,
      RunSchedule whole,
      boolean keepsOperations,
      Function<RunSchedule, ScheduleExecution<String>> runs) {
    return shrinkCandidates(
        seconds, whole, keepsOperations, false, it -> runs.apply(it.schedule()));
  }

  RealTrials.Result<String> shrinkCandidates(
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
    Shrinker shrinker =
        new Shrinker(trials.reproduce(), trials, false, true, (what, before, after, count) -> {});
    RunSchedule unused = shrinker.run();
    RealTrials.Result<String> measured = trials.measureResult(shrinker.beforeWeakening(), () -> {});
    return trials.originalTestIfBetterThan(measured).orElse(measured);
  }

  /** A run that takes no time. */
  record Immediate(RunSchedule schedule, Predicate<RunSchedule> fails)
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
  static boolean isStale(RunSchedule it) {
    return it.ops().stream().anyMatch(MadeUpRuns::isTheWrite)
        && it.ops().stream().anyMatch(MadeUpRuns::isTheRead);
  }

  static boolean isLoadOrStale(RunSchedule it) {
    return it.generatedLoadDuration().isPresent() || isStale(it);
  }

  private static boolean isTheWrite(Op op) {
    return Long.valueOf(17).equals(op.value());
  }

  private static boolean isTheRead(Op op) {
    return op.f().equals("read") && Long.valueOf(2).equals(op.key()) && op.process() % 3 == 2;
  }

  static boolean kills(RunSchedule it, String node) {
    return it.faults().stream()
        .anyMatch(entry ->
            entry.fault() instanceof Fault.Resolved killed
                && killed.family() == Fault.Family.KILL
                && killed.namedNodes().contains(node));
  }

  static final RunSchedule WHOLE = whole();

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

  static FaultScript.Entry kill(String node, long second) {
    return new FaultScript.Entry(
        Fault.Resolved.fromStored(Fault.byLabel("kill-one").orElseThrow(), List.of(node)),
        second * SECOND,
        OptionalLong.of((second + 3) * SECOND));
  }

  static FailedRun<String> failed(RunSchedule schedule, String recording) {
    History history = ScheduleHistories.allSucceeding(schedule);
    List<Operation> core =
        history.operations().stream()
            .filter(it -> isTheWrite(it.invocation()) || isTheRead(it.invocation()))
            .toList();
    return new FailedRun<>(schedule, history, core, List.of(), List.of(), recording);
  }
}

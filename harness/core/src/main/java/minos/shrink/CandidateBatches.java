package minos.shrink;

import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import minos.run.series.Footprint;
import minos.run.series.TestRunner;
import minos.run.series.TestSource;
import minos.shrink.ScheduleExecution.Ending;

/**
 * Runs candidate schedules side by side, since runs in real time mostly wait. A "failed" run has
 * reproduced the failure that is being shrunk; an "aborted" one ended without a result.
 *
 * @param <R> the files of a run; see {@link FailedRun}
 */
final class CandidateBatches<R> {
  private final Function<Reduction, ScheduleExecution<R>> runFactory;
  private final Footprint footprint;
  private final TestRunner runner;
  private final RealTrials.Listener listener;
  private int finishedRuns;
  private long amortizedFailedRunNanos;

  /** A cluster that did not start may have lacked room, so fewer run at a time after that. */
  private int parallelMax = Integer.MAX_VALUE;

  /** A schedule, and its run that reproduced the failure. */
  record Failed<R>(RunSchedule candidate, FailedRun<R> run) {}

  /** The runs of some schedules, in order, until they have shown enough. */
  final class Batch implements TestSource<ScheduleExecution<R>, Ending<R>, RuntimeException> {
    final List<Failed<R>> failed = new ArrayList<>();
    int passedRuns;
    private int startedRuns;
    private final List<Long> abortedNanos = new ArrayList<>();
    private final Iterator<Reduction> schedules;
    private final Predicate<Batch> isEnough;
    private final BiConsumer<Reduction, Ending<R>> onEnd;
    private final IdentityHashMap<ScheduleExecution<R>, Reduction> candidates =
        new IdentityHashMap<>();

    Batch(
        Iterator<Reduction> schedules,
        Predicate<Batch> isEnough,
        BiConsumer<Reduction, Ending<R>> onEnd) {
      this.onEnd = onEnd;
      this.schedules = schedules;
      this.isEnough = isEnough;
    }

    List<FailedRun<R>> failedRuns() {
      return failed.stream().map(Failed::run).toList();
    }

    /**
     * Passing runs take longest, so those that the deadline has cut off count as passed. But one
     * that had less time than some failure took says nothing.
     */
    int countedRuns() {
      long slowest = failedRuns().stream().mapToLong(FailedRun::failedAtNanos).max().orElse(0);
      return startedRuns - (int) abortedNanos.stream().filter(it -> it < slowest).count();
    }

    boolean hasFailure() {
      return !failed.isEmpty();
    }

    @Override
    public Optional<ScheduleExecution<R>> next(List<ScheduleExecution<R>> active) {
      if (isEnough.test(this)
          || !schedules.hasNext()
          || active.size() >= parallelMax
          || !runner.hasRoom(footprint, active.size())) {
        return Optional.empty();
      }
      Reduction candidate = schedules.next();
      ScheduleExecution<R> run = runFactory.apply(candidate);
      candidates.put(run, candidate);
      startedRuns++;
      return Optional.of(run);
    }

    @Override
    public void onEnd(ScheduleExecution<R> run, Ending<R> ending, long nanos) {
      int concurrentRuns = candidates.size();
      Reduction candidate = Objects.requireNonNull(candidates.remove(run));
      switch (ending) {
        case Ending.Failed<R>(FailedRun<R> failure) -> {
          finishedRuns++;
          failed.add(new Failed<>(candidate.schedule(), failure));
          amortizedFailedRunNanos = nanos / concurrentRuns;
        }
        case Ending.Passed<R> passed -> {
          finishedRuns++;
          passedRuns++;
        }
        case Ending.Aborted<R> aborted -> {
          abortedNanos.add(nanos);
          parallelMax = aborted.wasCancelled() ? parallelMax : Math.max(1, concurrentRuns / 2);
        }
      }
      onEnd.accept(candidate, ending);
      if (isEnough.test(this)) {
        candidates.keySet().forEach(ScheduleExecution::cancel);
      }
      listener.onRunEnded(candidate.description(), candidate.schedule(), ending);
    }

    @Override
    public void onWait(List<ScheduleExecution<R>> active) {
      listener.onWaiting(active.size());
    }
  }

  CandidateBatches(
      Function<Reduction, ScheduleExecution<R>> runFactory,
      Footprint footprint,
      TestRunner runner,
      RealTrials.Listener listener) {
    this.runFactory = runFactory;
    this.footprint = footprint;
    this.runner = runner;
    this.listener = listener;
  }

  /** The number of runs so far, excluding aborted runs. */
  int finishedRuns() {
    return finishedRuns;
  }

  /**
   * The duration of the latest failed run, including cluster startup, divided by the number of
   * concurrent runs.
   */
  long amortizedFailedRunNanos() {
    return amortizedFailedRunNanos;
  }

  /**
   * Runs schedules in order until they have shown enough, then cancels the rest.
   *
   * @param reserveNanos how long before the end of the budget to stop
   */
  Batch run(Iterator<Reduction> schedules, Predicate<Batch> isEnough, long reserveNanos) {
    Batch batch = new Batch(schedules, isEnough, (candidate, ending) -> {});
    runner.within(Duration.ofNanos(runner.remainingNanos() - reserveNanos)).run(batch);
    return batch;
  }

  /** Runs until a schedule has failed twice, or the time is up. */
  void run(RepeatSearch<R> search) {
    runner.run(new Batch(search, any -> search.found().isPresent(), search::onEnd));
  }
}

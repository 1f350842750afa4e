package minos.shrink;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import minos.run.ParallelRuns;
import minos.shrink.ScheduleExecution.Ending;
import minos.time.Attempt;

/**
 * Runs candidate schedules in parallel, since runs in real time mostly wait. Reduces parallelism if
 * the machine is busy or clusters fail to start. A "failed" run has reproduced the failure that is
 * being shrunk; an "aborted" one ended without a result.
 *
 * @param <R> the files of a run; see {@link FailedRun}
 */
final class CandidateBatches<R> {
  private static final long POLL_NANOS = 1_000_000_000;

  /** The CPU utilization of the machine at which no further run is started. */
  private static final double CPU_LOAD_MAX = 0.7;

  /**
   * How long to wait past the deadline for cancelled runs to remove their clusters. The removal
   * then continues in the background.
   */
  private static final long CLEANUP_WAIT_NANOS = 2_000_000_000;

  private final Function<RunSchedule, ScheduleExecution<R>> runFactory;
  private int parallelism;
  private final ShrinkDeadline deadline;
  private final RealTrials.Listener listener;
  private final ParallelRuns<ActiveRun<R>, Ending<R>> pool = new ParallelRuns<>();
  private int finishedRuns;
  private long amortizedFailedRunNanos;

  /** A run in progress; compared by identity, since one schedule may run twice concurrently. */
  private static final class ActiveRun<R> {
    private final Reduction candidate;
    private final ScheduleExecution<R> run;
    private final long nanosLeftAtStart;

    ActiveRun(Reduction candidate, ScheduleExecution<R> run, long nanosLeftAtStart) {
      this.candidate = candidate;
      this.run = run;
      this.nanosLeftAtStart = nanosLeftAtStart;
    }
  }

  /** A schedule, and its run that reproduced the failure. */
  record Failed<R>(RunSchedule candidate, FailedRun<R> run) {}

  /**
   * The results of a series of runs.
   *
   * @param finishedRuns the number of runs that were not aborted
   */
  record Batch<R>(List<Failed<R>> failed, int startedRuns, int finishedRuns) {}

  CandidateBatches(
      Function<RunSchedule, ScheduleExecution<R>> runFactory,
      int parallelism,
      ShrinkDeadline deadline,
      RealTrials.Listener listener) {
    this.runFactory = runFactory;
    this.parallelism = parallelism;
    this.deadline = deadline;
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
   * Runs schedules in order until enough have failed, then cancels the rest.
   *
   * @param reserveNanos how long before the deadline to stop
   */
  Batch<R> run(Iterator<Reduction> schedules, int failuresMax, long reserveNanos) {
    List<Failed<R>> failed = new ArrayList<>();
    int finishedBefore = finishedRuns;
    int started = 0;
    while (true) {
      long remainingNanos = deadline.remainingNanos() - reserveNanos;
      boolean shouldContinue = remainingNanos > 0 && failed.size() < failuresMax;
      if (shouldContinue) {
        // Start one run at a time, since a run affects the CPU load only once its cluster has
        // started.
        if (schedules.hasNext() && canStartRun()) {
          start(schedules.next());
          started++;
        }
      } else {
        pool.activeJobs().forEach(active -> active.run.cancel());
      }
      boolean isCleanupOverdue = remainingNanos < -CLEANUP_WAIT_NANOS;
      if (pool.activeJobs().isEmpty() || isCleanupOverdue) {
        return new Batch<>(failed, started, finishedRuns - finishedBefore);
      }
      awaitNextRunEnd(shouldContinue ? Math.min(remainingNanos, POLL_NANOS) : POLL_NANOS, failed);
    }
  }

  private boolean canStartRun() {
    return pool.activeJobs().isEmpty() || (pool.activeJobs().size() < parallelism && hasSpareCpu());
  }

  /** On a busy machine, nodes time out, which masks the effects of faults. */
  private static boolean hasSpareCpu() {
    return !(ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system)
        || system.getCpuLoad() < CPU_LOAD_MAX;
  }

  private void start(Reduction next) {
    ActiveRun<R> started =
        new ActiveRun<>(next, runFactory.apply(next.schedule()), deadline.remainingNanos());
    pool.start(started, started.run::execute);
  }

  private void awaitNextRunEnd(long timeoutNanos, List<Failed<R>> failed) {
    try {
      pool.awaitNext(Duration.ofNanos(timeoutNanos))
          .ifPresentOrElse(
              ended -> onRunEnded(ended.job(), ended.result(), failed),
              () -> listener.onWaiting(pool.activeJobs().size()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      deadline.expireNow();
    }
  }

  private void onRunEnded(ActiveRun<R> run, Attempt<Ending<R>> result, List<Failed<R>> failed) {
    Ending<R> ending =
        result instanceof Attempt.Failed<Ending<R>>(Exception cause)
            ? new Ending.Aborted<>(String.valueOf(cause.getMessage()), /* wasCancelled= */ false)
            : result.orThrow(RuntimeException.class);
    if (ending instanceof Ending.Failed<R>(FailedRun<R> failure)) {
      failed.add(new Failed<>(run.candidate.schedule(), failure));
      long runNanos = run.nanosLeftAtStart - deadline.remainingNanos();
      int concurrentRuns = 1 + pool.activeJobs().size();
      amortizedFailedRunNanos = runNanos / concurrentRuns;
    }
    if (ending instanceof Ending.Aborted<R>(String why, boolean wasCancelled)) {
      if (!wasCancelled) {
        parallelism = Math.max(1, parallelism / 2);
      }
    } else {
      finishedRuns++;
    }
    listener.onRunEnded(run.candidate.description(), run.candidate.schedule(), ending);
  }
}

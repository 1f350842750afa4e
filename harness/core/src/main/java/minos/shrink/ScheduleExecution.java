package minos.shrink;

import minos.run.series.Job;

/** One run of the user's programs with a schedule. */
public interface ScheduleExecution<R> extends Job<ScheduleExecution.Ending<R>, RuntimeException> {

  /** How a run ended. */
  sealed interface Ending<R> {
    /** The run reproduced the failure. */
    record Failed<R>(FailedRun<R> run) implements Ending<R> {}

    /** The run showed no failure, or a different one. */
    record Passed<R>() implements Ending<R> {}

    /** The run was cancelled, or its cluster did not start. */
    record Aborted<R>(String reason, boolean wasCancelled) implements Ending<R> {}
  }

  /** A run that was stopped early would pass for the wrong reason. */
  @Override
  default void stop() {
    cancel();
  }

  @Override
  void cancel();
}

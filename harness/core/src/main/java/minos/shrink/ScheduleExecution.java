package minos.shrink;

/** One run of the user's programs with a schedule. */
public interface ScheduleExecution<R> {

  /** How a run ended. */
  sealed interface Ending<R> {
    /** The run reproduced the failure. */
    record Failed<R>(FailedRun<R> run) implements Ending<R> {}

    /** The run showed no failure, or a different one. */
    record Passed<R>() implements Ending<R> {}

    /** The run was cancelled, or its cluster did not start. */
    record Aborted<R>(String reason, boolean wasCancelled) implements Ending<R> {}
  }

  /** Starts the cluster, performs the run, and returns once the cluster is removed. */
  Ending<R> execute();

  /** Ends the run at once. Thread-safe. */
  void cancel();
}

package minos.shrink;

/** One run of the user's programs with a schedule. */
public interface ScheduleExecution<R> {

  /** How it ended. */
  sealed interface Ending<R> {
    /** It failed in the way that is looked for. */
    record Failed<R>(FailedRun<R> run) implements Ending<R> {}

    /** The run showed no failure, or a different one. */
    record Passed<R>() implements Ending<R> {}

    /** It was cut off, or its cluster did not start. */
    record Aborted<R>(String why, boolean cutOff) implements Ending<R> {}
  }

  /** Starts the cluster, and returns when it is removed. */
  Ending<R> execute();

  /** Ends the run at once. Thread-safe. */
  void cutOff();
}

package minos.cli.suite;

import minos.results.FileAccessException;
import minos.suite.CaseRunResult;

/** The execution of a suite's case, which can be stopped. */
sealed interface CaseRun permits LocalCaseRun, ProcessCaseRun {

  /**
   * Runs to the verdict, on the calling thread. Failures are part of the result.
   *
   * @throws FileAccessException if the results cannot be written
   */
  CaseRunResult execute() throws FileAccessException;

  /** Whether the store has not served any request yet. Until then, its CPU use is not typical. */
  default boolean isStarting() {
    return false;
  }

  /** Stops the clients; a second call also stops the check. Thread-safe. */
  void stop();

  /** Ends the run as soon as possible, since its result is not needed. Thread-safe. */
  default void cancel() {
    stop();
  }

  /** Aborts the run and removes its cluster. Thread-safe. */
  void abortAndRemoveCluster();
}

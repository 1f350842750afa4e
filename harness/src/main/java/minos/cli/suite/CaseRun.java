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

  /**
   * Whether its store has not served yet, so that the load of the machine does not show what it
   * will need.
   */
  default boolean isStarting() {
    return false;
  }

  /** Stops the clients; on the second call also the check. From any thread. */
  void stop();

  /** Ends the run as soon as it can, since nobody needs its result. From any thread. */
  default void cutOff() {
    stop();
  }

  /** Aborts the run and removes its cluster. From any thread. */
  void abandon();
}

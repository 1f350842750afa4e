package minos.sim;

/** Ends a simulated program at a requested crash point; not an error. */
final class SimulatedCrashException extends RuntimeException {
  /**
   * Creates the exception.
   *
   * @param where a description of the crash point, for the node's log
   */
  SimulatedCrashException(String where) {
    super(where);
  }
}

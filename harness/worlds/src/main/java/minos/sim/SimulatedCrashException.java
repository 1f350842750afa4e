package minos.sim;

/** Ends a simulated program at a requested crash point; not an error. */
final class SimulatedCrashException extends RuntimeException {
  /**
   * @param where the crash point in words, for the node's log
   */
  SimulatedCrashException(String where) {
    super(where);
  }
}

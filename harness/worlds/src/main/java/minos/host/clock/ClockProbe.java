package minos.host.clock;

import minos.cluster.FaultNotInjected;

/** Reads the clocks as a node sees them, and compares them with the true time. */
public interface ClockProbe {
  /**
   * Reads the clocks before and after a wait.
   *
   * @param waitMillis the wait, measured by the node's clock; 0 to read only once
   */
  Reading read(long waitMillis) throws FaultNotInjected;

  /**
   * Verifies that clock changes reach the server, not just this probe.
   *
   * @param setter resets the node's clocks to the true time
   * @throws FaultNotInjected if the clocks cannot be changed
   */
  default void requireChangesReachServer(ClockSetter setter) throws FaultNotInjected {}

  /** A task that sets the clocks of the node. */
  interface ClockSetter {
    void apply() throws FaultNotInjected;
  }

  /**
   * The result of reading a node's clocks twice.
   *
   * @param offsetMillis how far the wall clock is ahead of the true time
   * @param rate how fast the monotonic clock ran during the wait; 1 is normal
   * @param waitedMillis the true duration of the wait
   */
  record Reading(long offsetMillis, double rate, double waitedMillis) {}
}

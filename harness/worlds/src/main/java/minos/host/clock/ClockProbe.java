package minos.host.clock;

import minos.cluster.FaultNotInjected;

/** Reads the clocks of a node from inside, and compares them with the true time. */
public interface ClockProbe {
  /**
   * Reads the clocks, then waits by the node's own clock, and reads them again.
   *
   * @param waitMillis 0 to read them only once
   */
  Reading read(long waitMillis) throws FaultNotInjected;

  /**
   * Verifies that the server itself, and not only this probe, sees the changed clocks.
   *
   * @param setter sets the node's clocks once more, to the true time
   * @throws FaultNotInjected with the reason why the clocks cannot be changed
   */
  default void requireEffect(ClockSetter setter) throws FaultNotInjected {}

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

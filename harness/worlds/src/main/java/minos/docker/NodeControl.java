package minos.docker;

import minos.cluster.FaultNotInjected;
import minos.cluster.Saboteur;

/** Injects faults and reads clocks inside a node's process, if the server was built for tests. */
public interface NodeControl extends Saboteur {
  /** Reads the clocks of the node. Throws if it cannot, since a clock fault is then unproven. */
  Clocks clocks() throws FaultNotInjected;

  /** Reads the clocks after the node has waited this long by its own clock. */
  Clocks clocksAfter(long millis) throws FaultNotInjected;

  /**
   * Readings of the clocks of a process.
   *
   * @param wallMillis the time since 1970
   * @param monotonicNanos the time since an arbitrary origin
   */
  record Clocks(long wallMillis, long monotonicNanos) {}
}

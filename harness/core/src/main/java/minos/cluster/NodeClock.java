package minos.cluster;

/**
 * Reads and sets the clocks of one node, as its own process sees them; the clocks of the machine
 * that runs Minos are never changed.
 */
public interface NodeClock {
  /**
   * Prefix of a per-node key in {@link Cluster#description}. The value is the initial clock offset
   * in milliseconds: the node's machine minus this machine.
   */
  String OFFSET_FIELD = "clock-offset-";

  /**
   * Sets the clocks; replaces an earlier setting.
   *
   * @return proof, read from inside the node
   * @throws FaultNotInjected if the node does not see this setting
   */
  Evidence set(ClockSetting setting) throws FaultNotInjected;

  /** How far the node's wall clock is ahead of the true time. */
  long offsetMillis() throws FaultNotInjected;
}

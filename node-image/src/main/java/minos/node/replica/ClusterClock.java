package minos.node.replica;

/**
 * The clock that decides when sessions expire: the latest time stamp in the log, plus the time
 * since then on this server's monotonic clock. It starts at 0 with the log, and stops only while
 * there is no leader.
 */
final class ClusterClock {
  private final int pace;
  private long aheadNanos;

  /**
   * @param pace how many times faster it runs than the server's clock
   */
  ClusterClock(long nowNanos, int pace) {
    this.pace = pace;
    this.aheadNanos = -nowNanos * pace;
  }

  /** Converts a time of this server's clock to the cluster's time. */
  long at(long nowNanos) {
    return nowNanos * pace + aheadNanos;
  }

  /** Adopts the time stamp of a command in the log. */
  void learn(long timeNanos, long nowNanos) {
    aheadNanos = Math.max(aheadNanos, timeNanos - nowNanos * pace);
  }
}

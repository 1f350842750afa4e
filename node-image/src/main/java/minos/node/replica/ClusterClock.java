package minos.node.replica;

/**
 * The clock for session expiry: the latest log timestamp + the local monotonic time since. It
 * starts at 0 with a new log, and pauses only while there is no leader.
 */
final class ClusterClock {
  private final int speedFactor;
  private long offsetNanos;

  /**
   * Creates a clock that starts at 0.
   *
   * @param speedFactor how many times faster it runs than the server's clock
   */
  ClusterClock(long nowNanos, int speedFactor) {
    this.speedFactor = speedFactor;
    this.offsetNanos = -nowNanos * speedFactor;
  }

  /** Converts a time of this server's clock to the cluster's time. */
  long timeAt(long nowNanos) {
    return nowNanos * speedFactor + offsetNanos;
  }

  /** Adopts the time stamp of a command in the log. */
  void advanceTo(long timeNanos, long nowNanos) {
    offsetNanos = Math.max(offsetNanos, timeNanos - nowNanos * speedFactor);
  }
}

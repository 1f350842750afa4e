package minos.node.replica;

/**
 * The clock for session expiry: the latest timestamp in the log, plus the local monotonic time that
 * has passed since then. The clock starts at 0 with a new log, and resumes from the log's time
 * after a restart.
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

  /** Moves the clock forward to the timestamp of a command in the log; never moves it back. */
  void advanceTo(long timestampNanos, long nowNanos) {
    offsetNanos = Math.max(offsetNanos, timestampNanos - nowNanos * speedFactor);
  }
}

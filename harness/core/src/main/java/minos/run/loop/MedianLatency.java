package minos.run.loop;

/**
 * Estimates the median latency of successful operations. A mean would be skewed by the few
 * operations that a fault delays.
 */
final class MedianLatency {
  /** Each sample moves the estimate up or down by 1/16. */
  private static final int STEP_DIVISOR = 16;

  /** An operation that takes this multiple of the median probably hangs. */
  private static final int OVERDUE_FACTOR = 4;

  private long estimateNanos = 20_000_000;

  void add(long latencyNanos) {
    long step = 1 + estimateNanos / STEP_DIVISOR;
    estimateNanos += latencyNanos > estimateNanos ? step : -step;
  }

  long estimateNanos() {
    return estimateNanos;
  }

  boolean isOverdue(long waitedNanos) {
    return waitedNanos > OVERDUE_FACTOR * estimateNanos;
  }
}

package minos.run.loop;

/**
 * Follows the median time of successful operations. A mean would follow the few that a fault holds
 * up.
 */
final class MedianLatency {
  /** It moves by one part in this many for each operation. */
  private static final int INERTIA = 16;

  /** An operation that takes this many times as long probably hangs. */
  private static final int OVERDUE = 4;

  private long nanos = 20_000_000;

  void add(long tookNanos) {
    nanos += (tookNanos > nanos ? 1 : -1) * (1 + nanos / INERTIA);
  }

  long nanos() {
    return nanos;
  }

  boolean isOverdue(long waitedNanos) {
    return waitedNanos > OVERDUE * nanos;
  }
}

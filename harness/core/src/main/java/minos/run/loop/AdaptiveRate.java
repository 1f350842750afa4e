package minos.run.loop;

import minos.generate.Seed;

/**
 * Paces the load by how fast the store answers, so that a slow store or a busy machine gets fewer
 * operations. Some operations begin together in a burst, since races need several at the same
 * moment. Used on the run's event loop.
 */
final class AdaptiveRate {
  /** The average number of operations in flight at a healthy store. */
  private static final int TARGET_IN_FLIGHT = 2;

  private static final long GAP_MAX_NANOS = 200_000_000;
  private static final int BURST_CHANCE_ONE_IN = 12;
  private static final int BURST_EXTRA_OPERATIONS_MAX = 8;

  private final long gapMinNanos;
  private final MedianLatency latency = new MedianLatency();
  private Seed seed;

  private long nextStartNanos;

  /** The mean length of the next pause: a gap for each operation since the last pause. */
  private long accumulatedGapNanos;

  private int leftInBurst;

  /**
   * Creates a pacer.
   *
   * @param rateMax operations per second; 0 for no limit
   */
  AdaptiveRate(double rateMax, Seed seed) {
    this.gapMinNanos = rateMax > 0 ? Math.round(1e9 / rateMax) : 0;
    this.seed = seed;
  }

  MedianLatency latency() {
    return latency;
  }

  /** When the next operation may begin. */
  long nextStartNanos() {
    return nextStartNanos;
  }

  void recordStart(long nanos) {
    seed = seed.next();
    long gapForLatency = Math.min(latency.estimateNanos() / TARGET_IN_FLIGHT, GAP_MAX_NANOS);
    accumulatedGapNanos += Math.max(gapMinNanos, gapForLatency);
    if (leftInBurst == 0 && seed.child("burst").below(BURST_CHANCE_ONE_IN) == 0) {
      leftInBurst = 1 + seed.child("size").below(BURST_EXTRA_OPERATIONS_MAX);
    } else if (leftInBurst > 0) {
      leftInBurst--;
    }
    if (leftInBurst == 0) {
      // A load that is behind its schedule catches up by at most the accumulated gap.
      long gapStartNanos = Math.max(nextStartNanos, nanos - accumulatedGapNanos);
      nextStartNanos =
          gapStartNanos + seed.between(0, 2 * accumulatedGapNanos); // the gap, on average
      accumulatedGapNanos = 0;
    }
  }
}

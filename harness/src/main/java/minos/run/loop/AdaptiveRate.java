package minos.run.loop;

import minos.generate.Seed;

/**
 * Paces the load by how fast the store answers, so that a slow store or a busy machine gets fewer
 * operations. Some operations begin together, since races need several at the same moment. Used on
 * the run's event loop.
 */
final class AdaptiveRate {
  /** How many operations a healthy store has open on average. */
  private static final int OPEN = 2;

  private static final long GAP_MAX_NANOS = 200_000_000;
  private static final int BURST_ONE_IN = 12;
  private static final int BURST_MAX = 8;

  /** The latency follows its median by one part in this many for each operation. */
  private static final int INERTIA = 16;

  private final long gapMinNanos;
  private Seed seed;
  private long latencyNanos = 20_000_000;
  private long dueNanos;
  private long owedNanos;
  private int leftInBurst;

  /**
   * @param rateMax operations per second; 0 for no limit
   */
  AdaptiveRate(double rateMax, Seed seed) {
    this.gapMinNanos = rateMax > 0 ? Math.round(1e9 / rateMax) : 0;
    this.seed = seed;
  }

  /**
   * The median time of a successful operation. A mean would follow the few that a fault holds up.
   */
  long latencyNanos() {
    return latencyNanos;
  }

  void succeeded(long tookNanos) {
    latencyNanos += (tookNanos > latencyNanos ? 1 : -1) * (1 + latencyNanos / INERTIA);
  }

  /** When the next operation may begin. */
  long dueNanos() {
    return dueNanos;
  }

  void began(long nanos) {
    seed = seed.next();
    owedNanos += Math.max(gapMinNanos, Math.min(latencyNanos / OPEN, GAP_MAX_NANOS));
    if (leftInBurst == 0 && seed.child("burst").below(BURST_ONE_IN) == 0) {
      leftInBurst = 1 + seed.child("size").below(BURST_MAX);
    } else if (leftInBurst > 0) {
      leftInBurst--;
    }
    if (leftInBurst == 0) {
      dueNanos = Math.max(dueNanos, nanos - owedNanos) + seed.between(0, 2 * owedNanos);
      owedNanos = 0;
    }
  }
}

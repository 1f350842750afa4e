package minos.sim;

import java.util.random.RandomGenerator;
import minos.time.Time;

/**
 * Decides whether a kill is a power failure, which loses unsynced writes. Nodes killed at the same
 * instant share one decision, as if they shared a power supply.
 */
final class PowerFailurePolicy {
  private final Time time;
  private final double probability;
  private final RandomGenerator random;
  private long lastDrawNanos = -1;
  private boolean isPowerLoss;

  /**
   * Creates the policy of a cluster.
   *
   * @param probability fraction of kills that are power failures, 0 to 1
   */
  PowerFailurePolicy(Time time, double probability, RandomGenerator random) {
    this.time = time;
    this.probability = probability;
    this.random = random;
  }

  boolean drawPowerLoss() {
    if (lastDrawNanos != time.nanos()) {
      lastDrawNanos = time.nanos();
      isPowerLoss = random.nextDouble() < probability;
    }
    return isPowerLoss;
  }
}

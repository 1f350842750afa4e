package minos.sim;

import java.util.random.RandomGenerator;
import minos.time.Time;

/**
 * Decides whether killing a node also loses its writes that are not yet fsynced, as a power failure
 * does. Drawn once for all nodes that are killed at the same instant, since they probably share
 * their power supply.
 */
final class PowerFailurePolicy {
  private final Time time;
  private final double probability;
  private final RandomGenerator random;
  private long drawnAt = -1;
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
    if (drawnAt != time.nanos()) {
      drawnAt = time.nanos();
      isPowerLoss = random.nextDouble() < probability;
    }
    return isPowerLoss;
  }
}

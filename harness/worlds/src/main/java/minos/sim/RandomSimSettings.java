package minos.sim;

import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import minos.link.DelayDistribution;

/** Draws random settings of the simulation, such as delays and message loss. */
public final class RandomSimSettings {
  private static final long MILLISECOND = 1_000_000;

  /** A network with delays this long is slow: an election may exceed the election timeout. */
  private static final long SLOW_NETWORK_NANOS = 60 * MILLISECOND;

  private RandomSimSettings() {}

  /** Draws the settings; the same seed always gives the same ones. */
  public static SimSettings fromSeed(long seed) {
    RandomGenerator random = new SplittableRandom(seed);
    DelayDistribution networkDelay = networkDelay(random);
    double retransmitRate = pickOne(random, 0.0, 0.001, 0.01, 0.05);
    double lossRate = pickOne(random, 0.0, 0.002, 0.02, 0.1);
    double resetRate = pickOne(random, 0.0, 0.002, 0.02);
    double duplicationRate = pickOne(random, 0.0, 0.0, 0.05, 0.3);
    DelayDistribution fsyncDelay =
        fsyncDelay(random, /* mayBeSlow= */ networkDelay.maxNanos() < SLOW_NETWORK_NANOS);
    double powerLossRate = pickOne(random, 0.0, 0.5, 1.0);
    ExtraDelayRule extraDelay =
        pickOne(
            random,
            ExtraDelayRule.NONE,
            ExtraDelayRule.NONE,
            ExtraDelayRule.NEWEST_LAST,
            ExtraDelayRule.PRIORITIES);
    double partitionRetryRate = pickOne(random, 0.0, 0.1, 1.0);

    return new SimSettings(
        networkDelay,
        new Retransmission(retransmitRate, partitionRetryRate),
        lossRate,
        resetRate,
        duplicationRate,
        fsyncDelay,
        powerLossRate,
        extraDelay);
  }

  /** Draws the delay of messages. */
  private static DelayDistribution networkDelay(RandomGenerator random) {
    long maxNanos = pickOne(random, 1L, 1L, 4L, 16L, 60L, 100L) * MILLISECOND;
    double tailProbability = pickOne(random, 0.0, 0.02, 0.1);
    return new DelayDistribution(
        /* minNanos= */ 200_000, maxNanos, tailProbability, Math.max(maxNanos, 10 * MILLISECOND));
  }

  /**
   * Draws the fsync latency.
   *
   * @param mayBeSlow false if the network is slow; with both slow, elections would time out
   */
  private static DelayDistribution fsyncDelay(RandomGenerator random, boolean mayBeSlow) {
    long maxNanos = pickOne(random, 1L, 5L, 5L, 30L, mayBeSlow ? 200L : 30L) * MILLISECOND;
    double tailProbability = pickOne(random, 0.0, 0.02, 0.1);
    return new DelayDistribution(
        MILLISECOND, maxNanos, tailProbability, Math.max(maxNanos, 50 * MILLISECOND));
  }

  /** A choice that is listed twice is twice as likely. */
  @SafeVarargs
  private static <T> T pickOne(RandomGenerator random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}

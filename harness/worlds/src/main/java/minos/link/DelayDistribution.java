package minos.link;

import java.math.BigDecimal;
import java.util.random.RandomGenerator;

/**
 * A random delay: uniform in [max, tailMax] with probability {@code tailProbability}, and otherwise
 * in [min, max].
 */
public record DelayDistribution(
    long minNanos, long maxNanos, double tailProbability, long tailMaxNanos) {
  /** The extra delay of a packet that TCP retransmits: 200 to 400 ms, as on Linux. */
  public static final DelayDistribution RETRANSMISSION =
      new DelayDistribution(200_000_000, 400_000_000, /* tailProbability= */ 0, 400_000_000);

  public DelayDistribution {
    Fractions.requireFraction("tail", tailProbability);
    if (minNanos < 0 || maxNanos < minNanos || tailMaxNanos < maxNanos) {
      throw new IllegalArgumentException(
          "a delay needs 0 <= min <= max <= tailMax, not %d, %d, %d"
              .formatted(minNanos, maxNanos, tailMaxNanos));
    }
  }

  /** Describes the delay for users: {@code 0.2 to 1 ms, 2 % up to 10 ms}. */
  public String describe() {
    String usual = "%s to %s ms".formatted(formatMillis(minNanos), formatMillis(maxNanos));
    return tailProbability == 0
        ? usual
        : "%s, %s up to %s ms"
            .formatted(usual, Fractions.percent(tailProbability), formatMillis(tailMaxNanos));
  }

  private static String formatMillis(long nanos) {
    return BigDecimal.valueOf(nanos, /* scale= */ 6).stripTrailingZeros().toPlainString();
  }

  /** Draws a delay in nanoseconds. */
  public long draw(RandomGenerator random) {
    boolean isTail = random.nextDouble() < tailProbability;
    long from = isTail ? maxNanos : minNanos;
    long to = isTail ? tailMaxNanos : maxNanos;
    return from + (long) (random.nextDouble() * (to - from + 1));
  }
}

package minos.sim;

import java.util.random.RandomGenerator;

/** Draws the extra delay of each message, according to an {@link ExtraDelayRule}. */
final class ExtraDelayGenerator {
  private static final double DELAY_PROBABILITY = 1.0 / 8;
  private static final long MILLISECOND = 1_000_000;

  private final ExtraDelayRule rule;
  private final int nodeCount;
  private final RandomGenerator random;
  private int slowNode;
  private long slowNodeUntilNanos;

  ExtraDelayGenerator(ExtraDelayRule rule, int nodeCount, RandomGenerator random) {
    this.rule = rule;
    this.nodeCount = nodeCount;
    this.random = random;
  }

  /**
   * Draws the extra delay of one message.
   *
   * @param from index of the sending node
   * @param now the current time; never earlier than in the previous call
   */
  long drawDelayNanos(int from, long now) {
    return switch (rule) {
      case NONE -> 0;
      case NEWEST_LAST -> random.nextDouble() < DELAY_PROBABILITY ? nanosBetweenMillis(50, 300) : 0;
      case PRIORITIES -> { // one node at a time is slow
        if (now >= slowNodeUntilNanos) {
          slowNode = random.nextInt(nodeCount);
          slowNodeUntilNanos = now + nanosBetweenMillis(200, 2_000);
        }
        yield from == slowNode ? nanosBetweenMillis(20, 150) : 0;
      }
    };
  }

  private long nanosBetweenMillis(long minMillis, long maxMillis) {
    return random.nextLong(minMillis * MILLISECOND, maxMillis * MILLISECOND);
  }
}

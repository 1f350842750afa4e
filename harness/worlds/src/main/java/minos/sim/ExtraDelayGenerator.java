package minos.sim;

import java.util.random.RandomGenerator;

/** Draws the extra delay of each message, according to an {@link ExtraDelayRule}. */
final class ExtraDelayGenerator {
  private static final double HELD_SHARE = 1.0 / 8;
  private static final long MILLISECOND = 1_000_000;

  private final ExtraDelayRule bias;
  private final int nodes;
  private final RandomGenerator random;
  private int last;
  private long changesAt;

  ExtraDelayGenerator(ExtraDelayRule bias, int nodes, RandomGenerator random) {
    this.bias = bias;
    this.nodes = nodes;
    this.random = random;
  }

  /**
   * @param from index of the sending node
   * @param now never earlier than in the previous call
   */
  long waitNanos(int from, long now) {
    return switch (bias) {
      case NONE -> 0;
      case NEWEST_LAST -> random.nextDouble() < HELD_SHARE ? millis(50, 300) : 0;
      case PRIORITIES -> {
        if (now >= changesAt) {
          last = random.nextInt(nodes);
          changesAt = now + millis(200, 2_000);
        }
        yield from == last ? millis(20, 150) : 0;
      }
    };
  }

  private long millis(long least, long most) {
    return random.nextLong(least * MILLISECOND, most * MILLISECOND);
  }
}

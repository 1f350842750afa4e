package minos.local;

import java.security.SecureRandom;

/**
 * Random numbers that distinguish the resources of different runs, even of runs with the same seed.
 */
public final class UniqueNumber {
  private static final SecureRandom RANDOM = new SecureRandom();

  private UniqueNumber() {}

  /** A number in [100,000,000, 900,000,000). */
  public static long next() {
    return RANDOM.nextLong(100_000_000, 900_000_000);
  }
}

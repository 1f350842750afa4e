package minos.check.search;

import java.util.Arrays;

/**
 * Bit sets within a search configuration (see {@link SearchMoves}); each starts at {@code
 * configuration[base]}. {@code bit >> 6} selects the word, and a shift by {@code bit} uses only its
 * low six bits.
 */
final class ConfigurationBits {
  private ConfigurationBits() {}

  static long[] allOnes(int wordCount) {
    long[] ones = new long[wordCount];
    Arrays.fill(ones, -1);
    return ones;
  }

  static boolean isSet(long[] configuration, int base, int bit) {
    return (configuration[base + (bit >> 6)] & (1L << bit)) != 0;
  }

  static void set(long[] configuration, int base, int bit) {
    configuration[base + (bit >> 6)] |= 1L << bit;
  }

  static void clear(long[] configuration, int base, int bit) {
    configuration[base + (bit >> 6)] &= ~(1L << bit);
  }
}

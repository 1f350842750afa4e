package minos.generate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * An immutable random seed: it always draws the same value, and {@link #next()} returns the seed
 * for the next draw. The generator is SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom
 * number generators, 2014).
 *
 * @param state any number; consecutive states give independent draws
 */
public record Seed(long state) {
  private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

  /** The seed of the next draw. */
  public Seed next() {
    return new Seed(state + GOLDEN_GAMMA);
  }

  /** Derives a seed from a name; seeds with different names draw independently. */
  public Seed child(String name) {
    return new Seed(mix(mix(state) + name.hashCode() * GOLDEN_GAMMA));
  }

  /** Draws a number from 0 (inclusive) to 1 (exclusive). */
  public double uniform() {
    return (bits() >>> 11) * 0x1.0p-53; // the top 53 bits: a double's precision
  }

  /** Draws an integer in [0, bound); the bound must be positive. */
  public int below(int bound) {
    if (bound < 1) {
      throw new IllegalArgumentException("the bound must be at least 1, not " + bound);
    }
    // Scales 63 random bits to the range: bits * bound / 2^63.
    return (int) Math.multiplyHigh(bits() >>> 1, (long) bound << 1);
  }

  /** Draws an integer in [low, high); {@code low} if they are equal. */
  public long between(long low, long high) {
    return low + (long) (uniform() * (high - low));
  }

  public boolean flip() {
    return bits() < 0;
  }

  /** Draws one element. */
  public <T> T pick(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  /** Returns the same elements in random order. */
  public <T> List<T> shuffle(List<T> elements) {
    List<T> shuffled = new ArrayList<>(elements);
    Seed seed = this;
    for (int last = shuffled.size() - 1; last > 0; last--) {
      Collections.swap(shuffled, last, seed.below(last + 1));
      seed = seed.next();
    }
    return List.copyOf(shuffled);
  }

  private long bits() {
    return mix(state + GOLDEN_GAMMA);
  }

  private static long mix(long state) {
    long z = (state ^ (state >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }
}

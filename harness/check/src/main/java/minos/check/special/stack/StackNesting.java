package minos.check.special.stack;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.ValueLifetimes;
import minos.history.Indices;

/**
 * Nests the values of a stack: decides how far down each one was, and so when it was pushed and
 * popped. {@link StackAlgorithm} explains why this is possible in near-linear time.
 */
final class StackNesting {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  /**
   * The maximum length of the parts that are tried when a contradiction is shortened; trying all of
   * them would take too long.
   */
  private static final int PART_MAX = 30;

  private final ValueLifetimes lives;

  /** The values to nest, in the order in which their pushes returned. */
  private final int[] values;

  private final CoverageTree coverage;
  private final BitSet nested = new BitSet();

  /** Values that are not nested yet although their push began before the current moment. */
  private final int[] begun;

  private int begunCount;

  /** For each value, the moment at which it was pushed. */
  private final int[] pushedAt;

  /** For each value, the moment at which it was popped; {@link ValueLifetimes#end} if never. */
  private final int[] poppedAt;

  /** Nested values: each one before those above it. */
  private final int[] order;

  private int size;

  /**
   * The first and last moment of a period during which no value can have been at the bottom all the
   * time.
   */
  private Optional<int[]> gap = Optional.empty();

  /**
   * @param values those that were certainly in the stack for some time
   * @param all number of all values
   */
  StackNesting(ValueLifetimes lives, int[] values, int all) {
    this.lives = lives;
    this.values = Indices.sorted(values, lives::putEnded);
    coverage = new CoverageTree(lives.inside(values));
    begun = new int[values.length];
    order = new int[values.length];
    pushedAt = new int[all];
    poppedAt = new int[all];
  }

  /** The first moment at which the value may no longer be in the stack. */
  private int gone(int value) {
    return Math.min(lives.end(), lives.takeBegan(value));
  }

  /** The first moment from a given one on at which the stack may be empty; before {@link #nest}. */
  int firstEmpty(int from) {
    return coverage.firstFree(from);
  }

  /** Nests all values; returns false if some cannot be nested. */
  boolean nest() {
    int[] byBegin = Indices.sorted(values, lives::putBegan);
    int next = 0;
    for (int first : values) {
      while (!nested.get(first)) {
        int from = lives.putEnded(first);
        int to = coverage.firstFree(from);
        while (next < byBegin.length && lives.putBegan(byBegin[next]) < from) {
          begun[begunCount++] = byBegin[next++];
        }
        int bottom = takeBottom(to);
        if (bottom == NONE) {
          gap = Optional.of(new int[] {from, to});
          return false;
        }
        coverage.remove(lives.putEnded(bottom), gone(bottom));
        nested.set(bottom);
        order[size++] = bottom;
        pushedAt[bottom] = from - 1;
        poppedAt[bottom] = to;
      }
    }
    return true;
  }

  /**
   * Removes and returns a value that can have been at the bottom until a moment: of those that are
   * possible, the one whose pop returned last.
   */
  private int takeBottom(int to) {
    int best = NONE;
    for (int i = 0; i < begunCount; i++) {
      int value = begun[i];
      boolean isPossible = lives.putEnded(value) < to && lives.takeEnded(value) > to;
      if (isPossible && (best == NONE || lives.takeEnded(value) > lives.takeEnded(begun[best]))) {
        best = i;
      }
    }
    if (best == NONE) {
      return NONE;
    }
    int value = begun[best];
    begun[best] = begun[--begunCount];
    return value;
  }

  /**
   * A few values that cannot be nested: each was in the stack when the next one's push returned,
   * and none can have been at the bottom from the first push to the last pop.
   */
  int[] contradiction() {
    int[] time = gap.orElseThrow();
    int[] left = IntStream.of(values).filter(value -> !nested.get(value)).toArray();
    int[] chain = lives.covering(left, time[0], time[1]);
    for (int length = 2; length < Math.min(PART_MAX, chain.length); length++) {
      for (int first = 0; first + length <= chain.length; first++) {
        int[] part = Arrays.copyOfRange(chain, first, first + length);
        if (!hasBottom(part)) {
          return part;
        }
      }
    }
    return chain;
  }

  private boolean hasBottom(int[] chain) {
    int from = lives.putEnded(chain[0]);
    int to = gone(chain[chain.length - 1]);
    return IntStream.of(chain)
        .anyMatch(value -> lives.putBegan(value) < from && lives.takeEnded(value) > to);
  }

  /** The fewest values such that, at each moment, one of them was certainly in the stack. */
  int[] covering(int from, int to) {
    return lives.covering(values, from, to);
  }

  /** Adds the pushes and pops to an order. */
  void addTo(CallOrderBuilder calls) {
    for (int i = size - 1; i >= 0; i--) {
      if (poppedAt[order[i]] < lives.end()) {
        calls.take(lives.take(order[i]), poppedAt[order[i]]);
      }
    }
    for (int i = 0; i < size; i++) {
      calls.put(lives.put(order[i]), pushedAt[order[i]]);
    }
  }
}

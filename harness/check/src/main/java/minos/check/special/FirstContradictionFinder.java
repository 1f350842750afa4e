package minos.check.special;

import java.util.BitSet;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import minos.check.calls.Calls;

/**
 * Finds the shortest non-linearizable prefix of a history, given a test for prefixes. A rank is the
 * position of an event.
 */
public final class FirstContradictionFinder {
  private FirstContradictionFinder() {}

  /**
   * Returns the rank at which the shortest such prefix ends. Steps backward from a known
   * contradiction in doubling strides, then bisects.
   *
   * @param knownRank the end of a non-linearizable prefix
   * @param contradictionAt tests the prefix ending at a rank. Returns empty if it is linearizable;
   *     otherwise that rank or an earlier failing rank
   */
  public static int find(int knownRank, IntFunction<OptionalInt> contradictionAt) {
    int low = 0;
    int high = knownRank;
    for (int stride = 1; low < high; ) {
      int rank = Math.max(low, high - stride);
      OptionalInt failingRank = contradictionAt.apply(rank);
      if (failingRank.isPresent()) {
        high = failingRank.getAsInt();
        stride = Math.min(2 * stride, halfOfRange(low, high));
      } else {
        low = rank + 1;
        stride = halfOfRange(low, high);
      }
    }
    return high;
  }

  private static int halfOfRange(int low, int high) {
    return Math.max(1, (high - low + 1) / 2);
  }

  /** Like {@link #find}, with a boolean test. */
  public static int firstRankWhere(int knownRank, IntPredicate contradicts) {
    return find(
        knownRank, rank -> contradicts.test(rank) ? OptionalInt.of(rank) : OptionalInt.empty());
  }

  /** The rank of the last return among the contradicting calls, at most {@code maxRank}. */
  public static int lastReturnRank(Calls calls, BitSet core, int maxRank) {
    int last = core.stream().map(call -> calls.returned()[call]).max().orElseThrow();
    return Math.min(last, maxRank);
  }
}

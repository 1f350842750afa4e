package minos.check.special;

import java.util.BitSet;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import minos.check.calls.Calls;

/** Finds the shortest non-linearizable prefix of a history, given a test for prefixes. */
public final class FirstContradictionFinder {
  private FirstContradictionFinder() {}

  /**
   * Gallops backward from a known contradiction.
   *
   * @param knownRank the end of a non-linearizable prefix
   * @param contradictionAt tests the prefix ending at a rank. Returns empty if it is linearizable;
   *     otherwise that rank or an earlier failing rank
   */
  public static int of(int knownRank, IntFunction<OptionalInt> contradictionAt) {
    int low = 0;
    int high = knownRank;
    for (int stride = 1; low < high; ) {
      int probe = Math.max(low, high - stride);
      OptionalInt sooner = contradictionAt.apply(probe);
      if (sooner.isPresent()) {
        high = sooner.getAsInt();
        stride = Math.min(2 * stride, Math.max(1, (high - low + 1) / 2));
      } else {
        low = probe + 1;
        stride = Math.max(1, (high - low + 1) / 2);
      }
    }
    return high;
  }

  /** Like {@link #of}, with a boolean test. */
  public static int firstWhere(int knownRank, IntPredicate contradicts) {
    return of(
        knownRank, probe -> contradicts.test(probe) ? OptionalInt.of(probe) : OptionalInt.empty());
  }

  /** Returns min(last return among the calls, event). */
  public static int lastReturn(Calls calls, BitSet core, int event) {
    int last = core.stream().map(call -> calls.returned()[call]).max().orElseThrow();
    return Math.min(last, event);
  }
}

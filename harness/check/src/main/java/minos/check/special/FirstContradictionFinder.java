package minos.check.special;

import java.util.BitSet;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import minos.check.calls.Calls;

/** Finds the first event at which calls contradict each other, given a test for single events. */
public final class FirstContradictionFinder {
  private FirstContradictionFinder() {}

  /**
   * Searches backwards from a known contradiction, in growing steps.
   *
   * @param knownRank rank of an event with a contradiction
   * @param contradictionAt tests an event: returns the same or an earlier rank that has a
   *     contradiction, or empty if the event has none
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

  /** Like {@link #of}, for a test that only tells whether an event has a contradiction. */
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

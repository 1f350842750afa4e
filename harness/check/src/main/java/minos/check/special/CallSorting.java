package minos.check.special;

import java.util.Arrays;
import minos.check.calls.Calls;

/** Merges calls into orders that agree with real time. */
public final class CallSorting {
  private CallSorting() {}

  /**
   * Inserts calls into an existing order, as early as real time allows. Each call in that order
   * takes effect at its invocation, or when its predecessor takes effect if that is later.
   *
   * @param order an order that agrees with real time
   * @param inserted the calls to insert
   * @param predecessors for each inserted call, a call in {@code order} that must precede it, or
   *     {@link SpecializedAlgorithm#NO_CALL}
   */
  public static int[] insertByRealTime(
      Calls calls, int[] order, int[] inserted, int[] predecessors) {
    int[] effectMoment = new int[calls.size()];
    // Each key is moment << 32 | index. A moment is the position of an event; the index refers to
    // the concatenation of the arrays order and inserted.
    long[] sortKeys = new long[order.length + inserted.length];
    int latestInvocation = 0;
    for (int i = 0; i < order.length; i++) {
      latestInvocation = Math.max(latestInvocation, calls.invoked()[order[i]]);
      effectMoment[order[i]] = latestInvocation;
      sortKeys[i] = (long) latestInvocation << 32 | i;
    }
    for (int i = 0; i < inserted.length; i++) {
      int earliest =
          predecessors[i] == SpecializedAlgorithm.NO_CALL ? 0 : effectMoment[predecessors[i]];
      long moment = Math.max(calls.invoked()[inserted[i]], earliest);
      sortKeys[order.length + i] = moment << 32 | (order.length + i);
    }
    Arrays.sort(sortKeys);
    return Arrays.stream(sortKeys)
        .mapToInt(key -> (int) key)
        .map(index -> index < order.length ? order[index] : inserted[index - order.length])
        .toArray();
  }

  /** Inserts calls that may take effect at any position that real time allows. */
  public static int[] insertByRealTime(Calls calls, int[] order, int[] inserted) {
    int[] predecessors = new int[inserted.length];
    Arrays.fill(predecessors, SpecializedAlgorithm.NO_CALL);
    return insertByRealTime(calls, order, inserted, predecessors);
  }
}

package minos.check.special;

import java.util.Arrays;
import minos.check.calls.Calls;

/** Merges calls into orders that agree with real time. */
public final class CallSorting {
  private CallSorting() {}

  /**
   * Inserts calls into an existing order, as early as real time allows. Each call in that order takes
   * effect at its invocation, or when its predecessor takes effect if that is later.
   *
   * @param order an order that agrees with real time
   * @param others the calls to insert
   * @param after for each inserted call, an ordered call that must precede it, or {@link
   *     SpecializedAlgorithm#NO_CALL}
   */
  public static int[] insert(Calls calls, int[] order, int[] others, int[] after) {
    int[] moment = new int[calls.size()];
    // Each key has the moment in its high half, and an index into order + others in its low half.
    long[] keys = new long[order.length + others.length];
    int latest = 0;
    for (int i = 0; i < order.length; i++) {
      latest = Math.max(latest, calls.invoked()[order[i]]);
      moment[order[i]] = latest;
      keys[i] = (long) latest << 32 | i;
    }
    for (int i = 0; i < others.length; i++) {
      int earliest = after[i] == SpecializedAlgorithm.NO_CALL ? 0 : moment[after[i]];
      long at = Math.max(calls.invoked()[others[i]], earliest);
      keys[order.length + i] = at << 32 | (order.length + i);
    }
    Arrays.sort(keys);
    return Arrays.stream(keys)
        .mapToInt(key -> (int) key)
        .map(at -> at < order.length ? order[at] : others[at - order.length])
        .toArray();
  }

  /** Inserts calls that may take effect at any position that real time allows. */
  public static int[] insert(Calls calls, int[] order, int[] others) {
    int[] after = new int[others.length];
    Arrays.fill(after, SpecializedAlgorithm.NO_CALL);
    return insert(calls, order, others, after);
  }
}

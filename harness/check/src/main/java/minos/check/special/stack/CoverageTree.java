package minos.check.special.stack;

/**
 * A segment tree that counts the intervals covering each moment, and finds uncovered moments in
 * O(log n).
 */
final class CoverageTree {
  private static final int ROOT = 1;

  private final int leafCount;

  /** For each node, its subtree's minimum count, without its ancestors' deltas. */
  private final int[] minCount;

  /** For each node, an amount that is added to every count in its subtree. */
  private final int[] lazyDelta;

  /**
   * Builds the tree.
   *
   * @param counts for each moment, how many intervals cover it
   */
  CoverageTree(int[] counts) {
    // Round up to a power of two.
    leafCount = Math.max(1, Integer.highestOneBit(Math.max(1, counts.length - 1)) * 2);
    minCount = new int[2 * leafCount];
    lazyDelta = new int[2 * leafCount];
    System.arraycopy(counts, 0, minCount, leafCount, counts.length);
    for (int node = leafCount - 1; node > 0; node--) {
      minCount[node] = Math.min(minCount[2 * node], minCount[2 * node + 1]);
    }
  }

  /** Removes the interval {@code [from, to)}. */
  void remove(int from, int to) {
    remove(ROOT, /* begin= */ 0, /* end= */ leafCount, from, to);
  }

  private void remove(int node, int begin, int end, int from, int to) {
    if (from >= end || to <= begin) {
      return;
    }
    if (from <= begin && end <= to) {
      minCount[node]--;
      lazyDelta[node]--;
      return;
    }
    int middle = (begin + end) >>> 1;
    remove(2 * node, begin, middle, from, to);
    remove(2 * node + 1, middle, end, from, to);
    minCount[node] = Math.min(minCount[2 * node], minCount[2 * node + 1]) + lazyDelta[node];
  }

  /**
   * The first uncovered moment at or after {@code from}. There always is one, since no interval
   * covers the last moment.
   */
  int firstUncovered(int from) {
    return firstUncovered(ROOT, /* begin= */ 0, /* end= */ leafCount, from, /* ancestorDelta= */ 0);
  }

  private int firstUncovered(int node, int begin, int end, int from, int ancestorDelta) {
    if (end <= from || minCount[node] + ancestorDelta > 0) {
      return -1;
    }
    if (end - begin == 1) {
      return begin;
    }
    int middle = (begin + end) >>> 1;
    int childDelta = ancestorDelta + lazyDelta[node];
    int left = firstUncovered(2 * node, begin, middle, from, childDelta);
    return left >= 0 ? left : firstUncovered(2 * node + 1, middle, end, from, childDelta);
  }
}

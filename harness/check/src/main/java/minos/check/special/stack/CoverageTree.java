package minos.check.special.stack;

/**
 * Counts how many intervals cover each moment, and finds moments that none covers. Both take
 * logarithmic time (a segment tree).
 */
final class CoverageTree {
  private final int leaves;

  /** For each node, the smallest count below it, without what was added above it. */
  private final int[] smallest;

  /** For each node, what was added to all counts below it. */
  private final int[] added;

  /**
   * Builds the tree.
   *
   * @param counts for each moment, how many intervals cover it
   */
  CoverageTree(int[] counts) {
    leaves = Math.max(1, Integer.highestOneBit(Math.max(1, counts.length - 1)) * 2);
    smallest = new int[2 * leaves];
    added = new int[2 * leaves];
    System.arraycopy(counts, 0, smallest, leaves, counts.length);
    for (int node = leaves - 1; node > 0; node--) {
      smallest[node] = Math.min(smallest[2 * node], smallest[2 * node + 1]);
    }
  }

  /** Removes an interval. */
  void remove(int from, int to) {
    remove(1, 0, leaves, from, to);
  }

  private void remove(int node, int begin, int end, int from, int to) {
    if (from >= end || to <= begin) {
      return;
    }
    if (from <= begin && end <= to) {
      smallest[node]--;
      added[node]--;
      return;
    }
    int middle = (begin + end) >>> 1;
    remove(2 * node, begin, middle, from, to);
    remove(2 * node + 1, middle, end, from, to);
    smallest[node] = Math.min(smallest[2 * node], smallest[2 * node + 1]) + added[node];
  }

  /**
   * Returns the first moment from a given one on that no interval covers. There is one, since no
   * interval covers the last moment.
   */
  int firstFree(int from) {
    return firstFree(1, 0, leaves, from, 0);
  }

  private int firstFree(int node, int begin, int end, int from, int above) {
    if (end <= from || smallest[node] + above > 0) {
      return -1;
    }
    if (end - begin == 1) {
      return begin;
    }
    int middle = (begin + end) >>> 1;
    int below = above + added[node];
    int left = firstFree(2 * node, begin, middle, from, below);
    return left >= 0 ? left : firstFree(2 * node + 1, middle, end, from, below);
  }
}

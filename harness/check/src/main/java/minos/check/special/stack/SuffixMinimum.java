package minos.check.special.stack;

import java.util.Arrays;

/**
 * A Fenwick tree for suffix minima, with O(log n) updates and queries. Positions are mirrored,
 * which turns suffixes into the prefixes that such a tree supports.
 */
final class SuffixMinimum {
  private final int[] tree;

  SuffixMinimum(int positions) {
    tree = new int[positions + 1];
    Arrays.fill(tree, Integer.MAX_VALUE);
  }

  void add(int position, int number) {
    for (int node = tree.length - 1 - position; node < tree.length; node += node & -node) {
      tree[node] = Math.min(tree[node], number);
    }
  }

  /** The minimum at or after a position; {@link Integer#MAX_VALUE} if there is none. */
  int minimumFrom(int position) {
    int smallest = Integer.MAX_VALUE;
    for (int node = tree.length - 1 - position; node > 0; node -= node & -node) {
      smallest = Math.min(smallest, tree[node]);
    }
    return smallest;
  }
}

package minos.check.search;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;
import minos.check.calls.Calls;

/**
 * Records the calls that led to each configuration, as paths in a tree. Used only if the caller
 * needs the linearization.
 */
final class SearchPaths {
  /** The node of the tree before the first call. */
  static final int ROOT = 0;

  private static final int INITIAL_CAPACITY = 16;

  private int[] parent = new int[INITIAL_CAPACITY];
  private int[] call = new int[INITIAL_CAPACITY];

  /** For each node, the event position of the first return after its call was linearized. */
  private int[] rank = new int[INITIAL_CAPACITY];

  private int size = 1;

  /** Adds a call as a child of a node, and returns the new node. */
  int addChild(long node, int next, int atRank) {
    if (size == parent.length) {
      parent = Arrays.copyOf(parent, 2 * size);
      call = Arrays.copyOf(call, 2 * size);
      rank = Arrays.copyOf(rank, 2 * size);
    }
    parent[size] = (int) node;
    call[size] = next;
    rank[size] = atRank;
    return size++;
  }

  /**
   * Returns the calls on the path to a node. Writes that returned without being linearized are
   * inserted just before the write that overwrote them.
   */
  int[] order(long node, Calls calls, IntPredicate isWrite) {
    BitSet onPath = new BitSet();
    int[] steps = new int[calls.size()];
    int first = steps.length;
    for (int at = (int) node; at != ROOT; at = parent[at]) {
      // A call can appear twice, first as a no-op and then as an update. Keep the later position.
      if (!onPath.get(call[at])) {
        onPath.set(call[at]);
        steps[--first] = at;
      }
    }
    int[] path = Arrays.copyOfRange(steps, first, steps.length);
    int[] order = new int[calls.size()];
    int count = 0;
    int overwritten = 0;
    for (int at : path) {
      if (isWrite.test(call[at])) {
        while (overwritten < calls.size() && calls.invoked()[overwritten] < rank[at]) {
          boolean returnedUnlinearized = !onPath.get(overwritten) && !calls.isCrashed(overwritten);
          if (returnedUnlinearized && isWrite.test(overwritten)) {
            order[count++] = overwritten;
          }
          overwritten++;
        }
      }
      order[count++] = call[at];
    }
    return Arrays.copyOf(order, count);
  }

  long bytes() {
    return Integer.BYTES * ((long) parent.length + call.length + rank.length);
  }
}

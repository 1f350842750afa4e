package minos.check.search;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;
import minos.check.calls.Calls;

/**
 * Records the calls (operations) that the linearizability search has linearized on its way to each
 * configuration, as paths in a tree. Used only if the caller needs the linearization.
 */
final class SearchPaths {
  /** The node of the tree before the first call. */
  static final int ROOT = 0;

  private static final int INITIAL_CAPACITY = 16;

  private int[] parent = new int[INITIAL_CAPACITY];
  private int[] call = new int[INITIAL_CAPACITY];

  /** For each node, the event position of the first return after its call was linearized. */
  private int[] nextReturnAt = new int[INITIAL_CAPACITY];

  private int size = 1;

  /** Adds a call below a node, and returns the new node. A rank is an event position. */
  int addChild(long node, int linearizedCall, int atRank) {
    if (size == parent.length) {
      parent = Arrays.copyOf(parent, 2 * size);
      call = Arrays.copyOf(call, 2 * size);
      nextReturnAt = Arrays.copyOf(nextReturnAt, 2 * size);
    }
    parent[size] = (int) node;
    call[size] = linearizedCall;
    nextReturnAt[size] = atRank;
    return size++;
  }

  /**
   * Returns the calls on the path to a node. Writes that returned without being linearized are
   * inserted just before the write that overwrote them.
   */
  int[] order(long node, Calls calls, IntPredicate isWrite) {
    BitSet onPath = new BitSet();
    int[] nodes = new int[calls.size()];
    int pathStart = nodes.length;
    for (int pathNode = (int) node; pathNode != ROOT; pathNode = parent[pathNode]) {
      // A call can appear twice, first as a no-op and then as an update. Keep the later position.
      if (!onPath.get(call[pathNode])) {
        onPath.set(call[pathNode]);
        nodes[--pathStart] = pathNode;
      }
    }
    int[] path = Arrays.copyOfRange(nodes, pathStart, nodes.length);
    int[] order = new int[calls.size()];
    int count = 0;
    int nextCall = 0;
    for (int pathNode : path) {
      if (isWrite.test(call[pathNode])) {
        while (nextCall < calls.size() && calls.invoked()[nextCall] < nextReturnAt[pathNode]) {
          boolean returnedUnlinearized = !onPath.get(nextCall) && !calls.isCrashed(nextCall);
          if (returnedUnlinearized && isWrite.test(nextCall)) {
            order[count++] = nextCall;
          }
          nextCall++;
        }
      }
      order[count++] = call[pathNode];
    }
    return Arrays.copyOf(order, count);
  }

  long bytes() {
    return Integer.BYTES * ((long) parent.length + call.length + nextReturnAt.length);
  }
}

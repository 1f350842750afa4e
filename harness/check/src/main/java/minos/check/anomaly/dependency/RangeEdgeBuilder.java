package minos.check.anomaly.dependency;

import java.util.Arrays;
import minos.check.anomaly.graph.DependencyGraph;

/**
 * Adds edges from one transaction to a range of others, using O(log n) edges into a segment tree of
 * auxiliary nodes.
 */
final class RangeEdgeBuilder {
  private final DependencyGraph.Builder graph;
  private final int[] targets;

  /**
   * Binary tree in an array: the children of i are 2i and 2i + 1, and the leaves are the targets.
   */
  private final int[] tree;

  /**
   * Adds the tree to the graph.
   *
   * @param targets transactions in ascending order
   */
  RangeEdgeBuilder(DependencyGraph.Builder graph, int[] targets) {
    this.graph = graph;
    this.targets = targets;
    int size = targets.length;
    tree = new int[2 * size];
    System.arraycopy(targets, 0, tree, size, size);
    for (int at = size - 1; at >= 1; at--) {
      tree[at] = graph.addAuxiliaryNode();
      graph.addEdgeFromAuxiliary(tree[at], tree[2 * at]);
      graph.addEdgeFromAuxiliary(tree[at], tree[2 * at + 1]);
    }
  }

  /** Adds edges from the source to {@code targets[fromIndex..]}, skipping the source itself. */
  void addEdges(int source, int fromIndex, int dependencyKinds, int key) {
    int sourceIndex = Arrays.binarySearch(targets, fromIndex, targets.length, source);
    if (sourceIndex < 0) {
      addEdgesToRange(source, fromIndex, targets.length, dependencyKinds, key);
    } else {
      addEdgesToRange(source, fromIndex, sourceIndex, dependencyKinds, key);
      addEdgesToRange(source, sourceIndex + 1, targets.length, dependencyKinds, key);
    }
  }

  /**
   * Covers [fromIndex, toIndex) with subtrees, level by level from the leaves. A node at either end
   * of the range gets its own edge if its sibling is outside the range.
   */
  private void addEdgesToRange(
      int source, int fromIndex, int toIndex, int dependencyKinds, int key) {
    int low = fromIndex + targets.length;
    int high = toIndex + targets.length;
    while (low < high) {
      if ((low & 1) == 1) {
        graph.addEdge(source, tree[low++], dependencyKinds, key);
      }
      if ((high & 1) == 1) {
        graph.addEdge(source, tree[--high], dependencyKinds, key);
      }
      low >>= 1;
      high >>= 1;
    }
  }
}

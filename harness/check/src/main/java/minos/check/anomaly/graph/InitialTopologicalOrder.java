package minos.check.anomaly.graph;

import java.util.Arrays;
import minos.history.Indices;

/**
 * Sorts the vertices (states) of a {@link FilteredDependencyGraph} topologically. With snapshots,
 * each node of the underlying graph has two states: its snapshot and its commit. Transactions are
 * taken in priority order, each placed right after its predecessors.
 */
public final class InitialTopologicalOrder {
  private final FilteredDependencyGraph view;
  private final DependencyGraph graph;
  private final int[] priorities;

  /** Edges by target. */
  private final Indices.Groups incomingEdges;

  /** The node at which each edge begins. */
  private final int[] sources;

  private final int[] sortedStates;
  private final boolean[] seen;
  private int placedCount;

  /** The stack of the depth-first search. */
  private final int[] path;

  private final int[] nextEdgeByState;
  private int depth;

  /**
   * Prepares the sort.
   *
   * @param view an acyclic graph
   * @param priorities for each transaction, its preferred position
   */
  public InitialTopologicalOrder(FilteredDependencyGraph view, int[] priorities) {
    this.view = view;
    this.priorities = priorities;
    graph = view.graph();
    int edgeCount = graph.edgeCount();
    incomingEdges = Indices.grouped(edgeCount, graph.nodeCount(), graph::target);
    sources = new int[edgeCount];
    for (int node = 0; node < graph.nodeCount(); node++) {
      Arrays.fill(sources, graph.firstEdge(node), graph.endOfEdges(node), node);
    }
    sortedStates = new int[view.stateCount()];
    seen = new boolean[view.stateCount()];
    path = new int[view.stateCount()];
    nextEdgeByState = new int[view.stateCount()];
  }

  public int[] sortStates() {
    for (int transaction : Indices.sorted(priorities.length, txn -> priorities[txn])) {
      placeAfterPredecessors(view.commitState(transaction));
    }
    for (int state = 0; state < seen.length; state++) {
      placeAfterPredecessors(state);
    }
    return sortedStates;
  }

  private void placeAfterPredecessors(int root) {
    enter(root);
    while (depth > 0) {
      int state = path[depth - 1];
      int node = view.node(state);
      int at = nextEdgeByState[state]++;
      int endOfEdges = incomingEdges.start(node + 1);
      if (at < endOfEdges) {
        int edge = incomingEdges.member(at);
        enter(view.sourceState(state, edge, sources[edge]));
      } else if (at == endOfEdges) {
        // Visit a commit's own snapshot last, so that the snapshot is as recent as possible.
        enter(view.startStateOfCommit(state));
      } else {
        depth--;
        sortedStates[placedCount++] = state;
      }
    }
  }

  private void enter(int state) {
    if (state != FilteredDependencyGraph.NO_STATE && !seen[state]) {
      seen[state] = true;
      nextEdgeByState[state] = incomingEdges.start(view.node(state));
      path[depth++] = state;
    }
  }
}

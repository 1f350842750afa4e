package minos.check.anomaly.graph;

import java.util.Arrays;
import minos.history.Indices;

/**
 * Sorts the nodes of a {@link FilteredDependencyGraph} topologically. Transactions keep their
 * preferred order as far as possible, each right after those that must come before it.
 */
public final class InitialTopologicalOrder {
  private final FilteredDependencyGraph view;
  private final DependencyGraph graph;
  private final int[] priorities;

  /** Edges by target. */
  private final Indices.Groups edges;

  /** The node at which each edge begins. */
  private final int[] sources;

  private final int[] states;
  private final boolean[] seen;
  private int placed;

  /** The stack of states that wait for others, and for each the next edge to follow. */
  private final int[] path;

  private final int[] nextEdge;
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
    int size = graph.firstEdge(graph.nodes());
    edges = Indices.grouped(size, graph.nodes(), graph::target);
    sources = new int[size];
    for (int node = 0; node < graph.nodes(); node++) {
      Arrays.fill(sources, graph.firstEdge(node), graph.firstEdge(node + 1), node);
    }
    states = new int[view.states()];
    seen = new boolean[view.states()];
    path = new int[view.states()];
    nextEdge = new int[view.states()];
  }

  public int[] states() {
    for (int transaction : Indices.sorted(priorities.length, one -> priorities[one])) {
      placeAfterPredecessors(view.commitState(transaction));
    }
    for (int state = 0; state < seen.length; state++) {
      placeAfterPredecessors(state);
    }
    return states;
  }

  private void placeAfterPredecessors(int last) {
    enter(last);
    while (depth > 0) {
      int state = path[depth - 1];
      int node = view.node(state);
      int at = nextEdge[state]++;
      if (at < edges.start(node + 1)) {
        enter(view.stepBack(state, edges.member(at), sources[edges.member(at)]));
      } else if (at == edges.start(node + 1)) {
        // The snapshot comes last, so that it is as recent as possible.
        enter(view.snapshotOfCommit(state));
      } else {
        depth--;
        states[placed++] = state;
      }
    }
  }

  private void enter(int state) {
    if (state != FilteredDependencyGraph.NONE && !seen[state]) {
      seen[state] = true;
      nextEdge[state] = edges.start(view.node(state));
      path[depth++] = state;
    }
  }
}

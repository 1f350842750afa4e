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
  private final int[] wish;

  /** Edges by target. */
  private final Indices.Groups edges;

  /** The node at which each edge begins. */
  private final int[] sources;

  private final int[] states;
  private final boolean[] seen;
  private int placed;

  /** The stack of states that wait for others, and for each the next edge to follow. */
  private final int[] path;

  private final int[] next;
  private int depth;

  /**
   * @param view without a cycle
   * @param wish for each transaction, its preferred position
   */
  public InitialTopologicalOrder(FilteredDependencyGraph view, int[] wish) {
    this.view = view;
    this.wish = wish;
    graph = view.graph();
    int size = graph.start(graph.nodes());
    edges = Indices.grouped(size, graph.nodes(), graph::target);
    sources = new int[size];
    for (int node = 0; node < graph.nodes(); node++) {
      Arrays.fill(sources, graph.start(node), graph.start(node + 1), node);
    }
    states = new int[view.states()];
    seen = new boolean[view.states()];
    path = new int[view.states()];
    next = new int[view.states()];
  }

  public int[] states() {
    for (int transaction : Indices.sorted(wish.length, one -> wish[one])) {
      place(view.end(transaction));
    }
    for (int state = 0; state < seen.length; state++) {
      place(state);
    }
    return states;
  }

  private void place(int last) {
    enter(last);
    while (depth > 0) {
      int state = path[depth - 1];
      int node = view.node(state);
      int at = next[state]++;
      if (at < edges.start(node + 1)) {
        enter(view.stepBack(state, edges.member(at), sources[edges.member(at)]));
      } else if (at == edges.start(node + 1)) {
        // last of all, so that a snapshot is as new as can be
        enter(view.snapshot(state));
      } else {
        depth--;
        states[placed++] = state;
      }
    }
  }

  private void enter(int state) {
    if (state != FilteredDependencyGraph.NONE && !seen[state]) {
      seen[state] = true;
      next[state] = edges.start(view.node(state));
      path[depth++] = state;
    }
  }
}

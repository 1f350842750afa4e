package minos.check.anomaly.graph;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Sorts the nodes of a {@link FilteredDependencyGraph} topologically. Transactions keep their
 * preferred order as far as possible, each right after those that must come before it.
 */
public final class InitialTopologicalOrder {
  private final FilteredDependencyGraph view;
  private final DependencyGraph graph;
  private final int[] wish;

  /** Edges by target. */
  private final int[] starts;

  private final int[] edges;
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
    starts = new int[graph.nodes() + 1];
    edges = new int[size];
    sources = new int[size];
    for (int edge = 0; edge < size; edge++) {
      starts[graph.target(edge) + 1]++;
    }
    Arrays.parallelPrefix(starts, Integer::sum);
    int[] free = starts.clone();
    for (int node = 0; node < graph.nodes(); node++) {
      for (int edge = graph.start(node); edge < graph.start(node + 1); edge++) {
        int at = free[graph.target(edge)]++;
        edges[at] = edge;
        sources[at] = node;
      }
    }
    states = new int[view.states()];
    seen = new boolean[view.states()];
    path = new int[view.states()];
    next = new int[view.states()];
  }

  public int[] states() {
    long[] order =
        IntStream.range(0, wish.length)
            .mapToLong(transaction -> (long) wish[transaction] << 32 | transaction)
            .sorted()
            .toArray();
    for (long one : order) {
      place(view.end((int) one));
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
      if (at < starts[node + 1]) {
        enter(view.stepBack(state, edges[at], sources[at]));
      } else if (at == starts[node + 1]) {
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
      next[state] = starts[view.node(state)];
      path[depth++] = state;
    }
  }
}

package minos.check.anomaly.order;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.graph.FilteredDependencyGraph;
import minos.check.anomaly.graph.InitialTopologicalOrder;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the nodes of a {@link FilteredDependencyGraph} in topological order while edges are added
 * to it. An edge against the order moves only states between its two ends (Marchetti-Spaccamela,
 * Nanni and Rohnert 1996).
 *
 * <p>If transactions have a snapshot and a commit, the snapshot comes first.
 */
final class DynamicTopologicalOrder {

  private static final int NOBODY = -1;

  private final FilteredDependencyGraph view;
  private final DependencyGraph graph;

  /** The position of each state, and the state at each position. */
  private final int[] places;

  private final int[] states;

  /** For each state, its latest added edge; null if it has none. */
  private final @Nullable Edge[] newest;

  private final List<Edge> added = new ArrayList<>();

  private final int[] reached;
  private final int[] cameFrom;
  private final @Nullable Edge[] cameBy;
  private final int[] stack;
  private int searches;

  /** An added edge, and the one that was added to the same source before it. */
  private record Edge(int source, int target, DependencyReason cause, @Nullable Edge older) {}

  /**
   * @param view without a cycle
   * @param wish preferred position of each transaction; joints have none
   */
  DynamicTopologicalOrder(FilteredDependencyGraph view, int[] wish) {
    this.view = view;
    graph = view.graph();
    states = new InitialTopologicalOrder(view, wish).states();
    places = new int[states.length];
    for (int place = 0; place < states.length; place++) {
      places[states[place]] = place;
    }
    newest = new Edge[states.length];
    reached = new int[states.length];
    cameFrom = new int[states.length];
    cameBy = new Edge[states.length];
    stack = new int[states.length];
  }

  int place(int state) {
    return places[state];
  }

  int[] states() {
    return states;
  }

  /** The number of added edges, for {@link #shrinkTo}. */
  int size() {
    return added.size();
  }

  /** Removes the latest added edges; the order may stay as it is. */
  void shrinkTo(int size) {
    while (added.size() > size) {
      Edge edge = added.removeLast();
      newest[edge.source] = edge.older;
    }
  }

  /** Whether an edge would close a cycle. */
  boolean closes(int source, int target) {
    return places[target] <= places[source] && reaches(target, source);
  }

  /** The reason for the cycle that {@link #closes} found last. */
  DependencyReason causeOfCycle(int source) {
    List<Integer> transactions = new ArrayList<>();
    List<DependencyReason> others = new ArrayList<>();
    for (int state = source; state != NOBODY; state = cameFrom[state]) {
      int node = view.node(state);
      if (graph.isTransaction(node) && !transactions.contains(node)) {
        transactions.add(node);
      }
      Edge edge = cameBy[state];
      if (edge != null) {
        others.add(edge.cause);
      }
    }
    return DependencyReason.of(transactions, others);
  }

  /**
   * Adds an edge, which must not close a cycle.
   *
   * @param moved receives each state that moved back
   */
  void add(int source, int target, DependencyReason cause, IntConsumer moved) {
    if (places[target] < places[source]) {
      reaches(target, source);
      move(places[target], places[source], moved);
    }
    added.add(new Edge(source, target, cause, newest[source]));
    newest[source] = added.getLast();
  }

  /**
   * Reorders the states between two positions, so that those found by the last search come last.
   */
  private void move(int from, int to, IntConsumer moved) {
    int size = 0;
    int next = from;
    for (int place = from; place <= to; place++) {
      int state = states[place];
      if (reached[state] == searches) {
        stack[size++] = state;
      } else {
        put(state, next++);
      }
    }
    for (int at = 0; at < size; at++) {
      put(stack[at], next++);
      moved.accept(stack[at]);
    }
  }

  private void put(int state, int place) {
    states[place] = state;
    places[state] = place;
  }

  /** Whether a path leads to the goal; marks all states on the way. */
  private boolean reaches(int from, int goal) {
    searches++;
    int limit = places[goal];
    int size = 0;
    reached[from] = searches;
    cameFrom[from] = NOBODY;
    cameBy[from] = null;
    stack[size++] = from;
    while (size > 0) {
      int state = stack[--size];

      if (state == goal) {
        return true;
      }
      int end = graph.start(view.node(state) + 1);
      for (int edge = graph.start(view.node(state)); edge < end; edge++) {
        size = reach(view.step(state, edge), state, null, limit, size);
      }
      size = reach(view.commit(state), state, null, limit, size);
      for (Edge edge = newest[state]; edge != null; edge = edge.older) {
        size = reach(edge.target, state, edge, limit, size);
      }
    }
    return false;
  }

  private int reach(int next, int state, @Nullable Edge edge, int limit, int size) {
    if (next == FilteredDependencyGraph.NONE || reached[next] == searches || places[next] > limit) {
      return size;
    }
    reached[next] = searches;
    cameFrom[next] = state;
    cameBy[next] = edge;
    stack[size] = next;
    return size + 1;
  }
}

package minos.check.anomaly.order;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.graph.FilteredDependencyGraph;
import minos.check.anomaly.graph.InitialTopologicalOrder;
import minos.check.anomaly.order.OrderSearch.DependencyReason;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the vertices (states) of a {@link FilteredDependencyGraph} in topological order as edges
 * are added. A backward edge reorders only the states between its endpoints (Marchetti-Spaccamela,
 * Nanni and Rohnert 1996).
 *
 * <p>At isolation levels with snapshots, a transaction has two states: its snapshot, which always
 * comes first, and its commit. Otherwise it has one.
 */
final class DynamicTopologicalOrder {

  private static final int NO_PARENT = -1;

  private final FilteredDependencyGraph view;
  private final DependencyGraph graph;

  /** The position of each state, and the state at each position. */
  private final int[] positions;

  private final int[] states;

  /** For each state, its latest added edge; null if it has none. */
  private final @Nullable Edge[] newestEdgeBySource;

  private final List<Edge> addedEdges = new ArrayList<>();

  // Scratch space of searchPath. A state is visited if its visitedInSearch equals searchId.
  private final int[] visitedInSearch;
  private final int[] parent;
  private final @Nullable Edge[] parentEdge;
  private final int[] stack;
  private int searchId;

  /** An added edge, linked to the previous added edge of the same source. */
  private record Edge(int source, int target, DependencyReason reason, @Nullable Edge older) {}

  /**
   * Computes the initial order.
   *
   * @param view an acyclic graph
   * @param priorities the preferred position of each transaction; nodes that are not transactions
   *     have none
   */
  DynamicTopologicalOrder(FilteredDependencyGraph view, int[] priorities) {
    this.view = view;
    graph = view.graph();
    states = new InitialTopologicalOrder(view, priorities).sortStates();
    positions = new int[states.length];
    for (int position = 0; position < states.length; position++) {
      positions[states[position]] = position;
    }
    newestEdgeBySource = new Edge[states.length];
    visitedInSearch = new int[states.length];
    parent = new int[states.length];
    parentEdge = new Edge[states.length];
    stack = new int[states.length];
  }

  int position(int state) {
    return positions[state];
  }

  int[] states() {
    return states;
  }

  /** The number of added edges, for {@link #truncateEdges}. */
  int addedEdgeCount() {
    return addedEdges.size();
  }

  /** Keeps only the first {@code size} added edges; the order stays valid. */
  void truncateEdges(int size) {
    while (addedEdges.size() > size) {
      Edge edge = addedEdges.removeLast();
      newestEdgeBySource[edge.source] = edge.older;
    }
  }

  /** Whether an edge would close a cycle. */
  boolean wouldCloseCycle(int source, int target) {
    return positions[target] <= positions[source] && searchPath(target, source);
  }

  /** Explains the cycle that the latest {@link #wouldCloseCycle} found for this source. */
  DependencyReason cycleReason(int source) {
    List<Integer> transactions = new ArrayList<>();
    List<DependencyReason> premises = new ArrayList<>();
    for (int state = source; state != NO_PARENT; state = parent[state]) {
      int node = view.node(state);
      if (graph.isTransaction(node) && !transactions.contains(node)) {
        transactions.add(node);
      }
      Edge edge = parentEdge[state];
      if (edge != null) {
        premises.add(edge.reason);
      }
    }
    return DependencyReason.of(transactions, premises);
  }

  /**
   * Adds an edge, which must not close a cycle.
   *
   * @param onMoved receives each state that moved to a later position
   */
  void addEdge(int source, int target, DependencyReason reason, IntConsumer onMoved) {
    if (positions[target] < positions[source]) {
      searchPath(target, source); // Finds no path, but marks the states that must move.
      moveVisitedToEnd(positions[target], positions[source], onMoved);
    }
    addedEdges.add(new Edge(source, target, reason, newestEdgeBySource[source]));
    newestEdgeBySource[source] = addedEdges.getLast();
  }

  /** Moves the states visited by the last search to the end of the range {@code [from, to]}. */
  private void moveVisitedToEnd(int from, int to, IntConsumer onMoved) {
    int movedCount = 0;
    int nextPosition = from;
    for (int position = from; position <= to; position++) {
      int state = states[position];
      if (visitedInSearch[state] == searchId) {
        stack[movedCount++] = state;
      } else {
        put(state, nextPosition++);
      }
    }
    for (int at = 0; at < movedCount; at++) {
      put(stack[at], nextPosition++);
      onMoved.accept(stack[at]);
    }
  }

  private void put(int state, int position) {
    states[position] = state;
    positions[state] = position;
  }

  /**
   * Whether a path leads to the goal. Marks each state that it visits, and skips those that follow
   * the goal in the order.
   */
  private boolean searchPath(int from, int goal) {
    searchId++;
    int maxPosition = positions[goal];
    int stackSize = 0;
    visitedInSearch[from] = searchId;
    parent[from] = NO_PARENT;
    parentEdge[from] = null;
    stack[stackSize++] = from;
    while (stackSize > 0) {
      int state = stack[--stackSize];

      if (state == goal) {
        return true;
      }
      int end = graph.endOfEdges(view.node(state));
      for (int edge = graph.firstEdge(view.node(state)); edge < end; edge++) {
        stackSize =
            pushIfUnvisited(
                view.targetState(state, edge),
                state,
                /* addedEdge= */ null,
                maxPosition,
                stackSize);
      }
      stackSize =
          pushIfUnvisited(
              view.commitStateOfStart(state), state, /* addedEdge= */ null, maxPosition, stackSize);
      for (Edge edge = newestEdgeBySource[state]; edge != null; edge = edge.older) {
        stackSize = pushIfUnvisited(edge.target, state, edge, maxPosition, stackSize);
      }
    }
    return false;
  }

  /** Returns the new size of the stack. */
  private int pushIfUnvisited(
      int next, int predecessor, @Nullable Edge addedEdge, int maxPosition, int stackSize) {
    if (next == FilteredDependencyGraph.NO_STATE
        || visitedInSearch[next] == searchId
        || positions[next] > maxPosition) {
      return stackSize;
    }
    visitedInSearch[next] = searchId;
    parent[next] = predecessor;
    parentEdge[next] = addedEdge;
    stack[stackSize] = next;
    return stackSize + 1;
  }
}

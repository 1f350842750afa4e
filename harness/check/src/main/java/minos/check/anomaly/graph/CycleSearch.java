package minos.check.anomaly.graph;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Finds a shortest cycle in each strongly connected component. The cycle must contain an edge of a
 * given kind, so a BFS starts from each such edge. After {@link #EXAMINED_EDGES_MAX} edges, the
 * search settles for the best cycle so far, but each component's first BFS always completes.
 *
 * <p>A <em>node</em> of the graph is a transaction, or an auxiliary node that bundles edges. A
 * <em>state</em> is a vertex of the {@link FilteredDependencyGraph}: a node, or its start or
 * commit.
 */
public final class CycleSearch {
  /** How many edges to examine across all components; about 0.1 s of work. */
  private static final long EXAMINED_EDGES_MAX = 10_000_000;

  private static final int NO_PARENT = -1;
  private static final int MIN_CYCLE_LENGTH = 2;

  private final FilteredDependencyGraph view;
  private final DependencyGraph graph;
  private final int requiredKind;
  private final StronglyConnectedComponents components;
  private final int[] lastSearchIdByState;
  private final int[] parent;
  private final int[] parentEdge;
  private final int[] queue;
  private int queueSize;
  private int searchId;
  private long examinedEdges;

  /**
   * Finds the components to search.
   *
   * @param requiredKind the kind of edge that each cycle must have
   */
  public CycleSearch(FilteredDependencyGraph view, int requiredKind) {
    this.view = view;
    this.requiredKind = requiredKind;
    graph = view.graph();
    components = StronglyConnectedComponents.of(view);
    lastSearchIdByState = new int[view.stateCount()];
    parent = new int[view.stateCount()];
    parentEdge = new int[view.stateCount()];
    queue = new int[view.stateCount()];
  }

  /** Returns at most one cycle per component, up to {@code maxCycles} in total. */
  public List<Cycle> findCycles(int maxCycles) {
    List<Cycle> cycles = new ArrayList<>();
    for (int[] component : components.cyclicComponents()) {
      if (cycles.size() == maxCycles) {
        break;
      }
      // Keep the whole cycle if write conflicts are allowed: a subcycle may be legal.
      shortestCycleIn(component)
          .map(cycle -> view.allowsWriteConflicts() ? cycle : cycle.simpleSubcycle())
          .ifPresent(cycles::add);
    }
    return cycles;
  }

  private Optional<Cycle> shortestCycleIn(int[] component) {
    Optional<Cycle> best = Optional.empty();
    for (int state : component) {
      if (!isTransaction(state)) {
        continue;
      }
      int end = graph.endOfEdges(view.node(state));
      for (int edge = graph.firstEdge(view.node(state)); edge < end; edge++) {
        int next = view.targetState(state, edge);
        boolean hasRequiredKind = (graph.kinds(edge) & requiredKind) != 0;
        if (next == FilteredDependencyGraph.NO_STATE
            || !hasRequiredKind
            || !components.inSameComponent(state, next)) {
          continue;
        }
        int bestLength = best.map(cycle -> cycle.links().size()).orElse(Integer.MAX_VALUE);
        if (bestLength <= MIN_CYCLE_LENGTH
            || (best.isPresent() && examinedEdges > EXAMINED_EDGES_MAX)) {
          return best;
        }
        Optional<Cycle> shorter = shortestThrough(state, edge, next, bestLength);
        if (shorter.isPresent()) {
          best = shorter;
        }
      }
    }
    return best;
  }

  /** A shortest cycle through an edge, if it is shorter than the limit. */
  private Optional<Cycle> shortestThrough(int source, int edge, int target, int lengthLimit) {
    searchId++;
    parent[target] = NO_PARENT;
    lastSearchIdByState[target] = searchId;
    queue[0] = target;
    queueSize = 1;
    int levelStart = 0;
    for (int length = 1; length < lengthLimit && levelStart < queueSize; length++) {
      // Auxiliary nodes only bundle edges, so their successors belong to the same level.
      for (int at = levelStart; at < queueSize; at++) {
        if (!isTransaction(queue[at])) {
          expand(queue[at]);
        }
      }
      if (lastSearchIdByState[source] == searchId) {
        return Optional.of(traceCycle(source, edge));
      }
      int levelEnd = queueSize;
      for (int at = levelStart; at < levelEnd; at++) {
        if (isTransaction(queue[at])) {
          expand(queue[at]);
        }
      }
      levelStart = levelEnd;
    }
    return Optional.empty();
  }

  private boolean isTransaction(int state) {
    return graph.isTransaction(view.node(state));
  }

  private void expand(int state) {
    int end = graph.endOfEdges(view.node(state));
    for (int edge = graph.firstEdge(view.node(state)); edge < end; edge++) {
      examinedEdges++;
      int next = view.targetState(state, edge);
      if (next != FilteredDependencyGraph.NO_STATE
          && lastSearchIdByState[next] != searchId
          && components.inSameComponent(state, next)) {
        lastSearchIdByState[next] = searchId;
        parent[next] = state;
        parentEdge[next] = edge;
        queue[queueSize++] = next;
      }
    }
  }

  private Cycle traceCycle(int source, int firstEdge) {
    List<Cycle.Link> links = new ArrayList<>();
    for (int state = source; parent[state] != NO_PARENT; state = parent[state]) {
      int parentNode = view.node(parent[state]);
      if (graph.isTransaction(parentNode)) {
        links.add(link(parentNode, parentEdge[state]));
      }
    }
    links.add(link(view.node(source), firstEdge));
    Collections.reverse(links);
    return new Cycle(links);
  }

  private Cycle.Link link(int node, int edge) {
    return new Cycle.Link(graph.transaction(node), graph.kinds(edge), graph.key(edge));
  }
}

package minos.check.anomaly.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the strongly connected components of a graph in linear time (Tarjan 1972). The graph has a
 * cycle if and only if some component has several states.
 */
public final class StronglyConnectedComponents {
  private static final int UNSEEN = -1;

  private final FilteredDependencyGraph view;
  private final DependencyGraph graph;
  private final int[] low;
  private final int[] place;
  private final int[] edge;
  private final int[] path;
  private final int[] waiting;
  private int pathSize;
  private int waitingSize;
  private int places;

  /** The component of each state; {@link #UNSEEN} if it has no other state. */
  private final int[] component;

  private final List<int[]> cyclic = new ArrayList<>();

  private StronglyConnectedComponents(FilteredDependencyGraph view) {
    this.view = view;
    graph = view.graph();
    int states = view.states();
    low = new int[states];
    place = new int[states];
    edge = new int[states];
    path = new int[states];
    waiting = new int[states];
    component = new int[states];
    Arrays.fill(place, UNSEEN);
    Arrays.fill(component, UNSEEN);
  }

  public static StronglyConnectedComponents of(FilteredDependencyGraph view) {
    StronglyConnectedComponents components = new StronglyConnectedComponents(view);
    for (int state = 0; state < view.states(); state++) {
      if (components.place[state] == UNSEEN) {
        components.visit(state);
      }
    }
    return components;
  }

  /** The components with several states. */
  public List<int[]> cyclic() {
    return cyclic;
  }

  /** Whether two different states are in the same component. */
  boolean together(int one, int other) {
    return component[one] != UNSEEN && component[one] == component[other];
  }

  private void visit(int root) {
    enter(root);
    while (pathSize > 0) {
      int state = path[pathSize - 1];
      if (edge[state] == graph.start(view.node(state) + 1)) {
        pathSize--;
        leave(state);
        continue;
      }
      int next = view.step(state, edge[state]++);
      if (next == FilteredDependencyGraph.NONE) {
        continue;
      }
      if (place[next] == UNSEEN) {
        enter(next);
      } else {
        low[state] = Math.min(low[state], low[next]);
      }
    }
  }

  private void enter(int state) {
    place[state] = places;
    low[state] = places++;
    edge[state] = graph.start(view.node(state));
    path[pathSize++] = state;
    waiting[waitingSize++] = state;
  }

  private void leave(int state) {
    if (pathSize > 0) {
      int parent = path[pathSize - 1];
      low[parent] = Math.min(low[parent], low[state]);
    }
    if (low[state] != place[state]) {
      return;
    }
    int from = waitingSize;
    do {
      from--;
      low[waiting[from]] = Integer.MAX_VALUE;
    } while (waiting[from] != state);
    if (waitingSize - from > 1) {
      int[] members = Arrays.copyOfRange(waiting, from, waitingSize);
      for (int member : members) {
        component[member] = cyclic.size();
      }
      cyclic.add(members);
    }
    waitingSize = from;
  }
}

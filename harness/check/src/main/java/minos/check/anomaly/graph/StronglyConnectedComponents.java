package minos.check.anomaly.graph;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the strongly connected components of a graph in linear time (Tarjan 1972). The graph has a
 * cycle if and only if some component has several states. A <em>state</em> is a vertex of the
 * {@link FilteredDependencyGraph}.
 */
public final class StronglyConnectedComponents {
  private static final int UNSEEN = -1;
  private static final int NOT_IN_CYCLE = -1;

  private final FilteredDependencyGraph view;
  private final DependencyGraph graph;
  private final int[] lowLink;
  private final int[] index;
  private final int[] nextEdge;
  private final int[] dfsPath;
  private final int[] stack;
  private int pathSize;
  private int stackSize;
  private int nextIndex;

  /** The component of each state; {@link #NOT_IN_CYCLE} if it is alone in its component. */
  private final int[] component;

  private final List<int[]> cyclicComponents = new ArrayList<>();

  private StronglyConnectedComponents(FilteredDependencyGraph view) {
    this.view = view;
    graph = view.graph();
    int stateCount = view.stateCount();
    lowLink = new int[stateCount];
    index = new int[stateCount];
    nextEdge = new int[stateCount];
    dfsPath = new int[stateCount];
    stack = new int[stateCount];
    component = new int[stateCount];
    Arrays.fill(index, UNSEEN);
    Arrays.fill(component, NOT_IN_CYCLE);
  }

  public static StronglyConnectedComponents of(FilteredDependencyGraph view) {
    StronglyConnectedComponents components = new StronglyConnectedComponents(view);
    for (int state = 0; state < view.stateCount(); state++) {
      if (components.index[state] == UNSEEN) {
        components.visit(state);
      }
    }
    return components;
  }

  /** The components with several states. */
  public List<int[]> cyclicComponents() {
    return cyclicComponents;
  }

  /** Whether two different states are in the same component. */
  boolean inSameComponent(int one, int other) {
    return component[one] != NOT_IN_CYCLE && component[one] == component[other];
  }

  private void visit(int root) {
    enter(root);
    while (pathSize > 0) {
      int state = dfsPath[pathSize - 1];
      if (nextEdge[state] == graph.endOfEdges(view.node(state))) {
        pathSize--;
        leave(state);
        continue;
      }
      int next = view.targetState(state, nextEdge[state]++);
      if (next == FilteredDependencyGraph.NO_STATE) {
        continue;
      }
      if (index[next] == UNSEEN) {
        enter(next);
      } else {
        lowLink[state] = Math.min(lowLink[state], lowLink[next]);
      }
    }
  }

  private void enter(int state) {
    index[state] = nextIndex;
    lowLink[state] = nextIndex++;
    nextEdge[state] = graph.firstEdge(view.node(state));
    dfsPath[pathSize++] = state;
    stack[stackSize++] = state;
  }

  private void leave(int state) {
    if (pathSize > 0) {
      int parent = dfsPath[pathSize - 1];
      lowLink[parent] = Math.min(lowLink[parent], lowLink[state]);
    }
    if (lowLink[state] != index[state]) {
      return;
    }
    int componentStart = stackSize;
    do {
      componentStart--;
      // MAX_VALUE cannot lower any other low link, which replaces Tarjan's "on the stack" test.
      lowLink[stack[componentStart]] = Integer.MAX_VALUE;
    } while (stack[componentStart] != state);
    if (stackSize - componentStart > 1) {
      int[] members = Arrays.copyOfRange(stack, componentStart, stackSize);
      for (int member : members) {
        component[member] = cyclicComponents.size();
      }
      cyclicComponents.add(members);
    }
    stackSize = componentStart;
  }
}

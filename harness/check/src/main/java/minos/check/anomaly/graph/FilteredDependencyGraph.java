package minos.check.anomaly.graph;

import minos.check.anomaly.Isolation;

/**
 * A view of a dependency graph with only some edge kinds. Its vertices are called states. With
 * snapshots, node n (a transaction, or an auxiliary node that bundles edges) splits into the start
 * state 2n and the commit state 2n + 1. An rw edge leads from a start to a commit, so no path has
 * two rw edges in a row.
 *
 * @param kinds a bit mask of the visible edge kinds; an edge of several kinds is visible only if
 *     all of them are
 * @param hasSnapshots whether cycles with adjacent {@link DependencyGraph#RW} edges are excluded
 */
public record FilteredDependencyGraph(DependencyGraph graph, int kinds, boolean hasSnapshots) {
  /** Returned instead of a state if there is none. */
  public static final int NO_STATE = -1;

  /**
   * A flag stored with the edge kinds: real time orders only the writes of each key, not whole
   * transactions.
   */
  private static final int REALTIME_WRITES_ONLY = 1 << 10;

  /**
   * A flag stored with the edge kinds: a ww edge orders only the two commits, so the writers may
   * overlap.
   */
  private static final int WRITE_CONFLICTS_ALLOWED = 1 << 11;

  /** Selects the edges whose cycles violate an isolation level. */
  public static FilteredDependencyGraph of(DependencyGraph graph, Isolation isolation) {
    int dataKinds =
        switch (isolation.level()) {
          case READ_UNCOMMITTED -> DependencyGraph.WW;
          case READ_COMMITTED, READ_ATOMIC, CAUSAL -> DependencyGraph.WW | DependencyGraph.WR;
          case PREFIX -> DependencyGraph.DATA | WRITE_CONFLICTS_ALLOWED;
          case SNAPSHOT_ISOLATION, CURSOR_STABILITY, REPEATABLE_READ, SERIALIZABLE ->
              DependencyGraph.DATA;
        };
    return new FilteredDependencyGraph(
        graph, dataKinds | kindsOfOrder(isolation.order()), isolation.level().hasSnapshots());
  }

  public static int kindsOfOrder(Isolation.Order order) {
    return switch (order) {
      case NONE -> 0;
      case SESSION -> DependencyGraph.PROCESS;
      case REALTIME -> DependencyGraph.PROCESS | DependencyGraph.REALTIME;
    };
  }

  /** A copy that also orders the versions of each key by real time. */
  public FilteredDependencyGraph withRealTimeWrites() {
    boolean hasRealTime = (kinds & DependencyGraph.REALTIME) != 0;
    return hasRealTime
        ? this
        : new FilteredDependencyGraph(
            graph, kinds | DependencyGraph.REALTIME | REALTIME_WRITES_ONLY, hasSnapshots);
  }

  /** Whether two transactions that write one key may run at the same time. */
  public boolean allowsWriteConflicts() {
    return (kinds & WRITE_CONFLICTS_ALLOWED) != 0;
  }

  public boolean hasCycle() {
    return !StronglyConnectedComponents.of(this).cyclicComponents().isEmpty();
  }

  int stateCount() {
    return hasSnapshots ? 2 * graph.nodeCount() : graph.nodeCount();
  }

  public int node(int state) {
    return hasSnapshots ? state >> 1 : state;
  }

  /** The state that an edge leads to; {@link #NO_STATE} if it is not visible. */
  public int targetState(int state, int edge) {
    int edgeKinds = graph.kinds(edge);
    boolean isHiddenRealTimeEdge =
        edgeKinds == DependencyGraph.REALTIME && (kinds & REALTIME_WRITES_ONLY) != 0;
    boolean hasHiddenKind = (edgeKinds & ~kinds) != 0;
    if (isHiddenRealTimeEdge || hasHiddenKind) {
      return NO_STATE;
    }
    int target = graph.target(edge);
    if (!hasSnapshots) {
      return target;
    }
    boolean isFromCommit = isCommitState(state);
    boolean isFromAuxiliaryNode = edgeKinds == 0;
    if (isFromAuxiliaryNode) {
      return isFromCommit ? commitState(target) : startState(target);
    }
    boolean isRw = (edgeKinds & DependencyGraph.RW) != 0;
    boolean leadsToCommit =
        isRw || (allowsWriteConflicts() && (edgeKinds & DependencyGraph.WW) != 0);
    if (isRw && isFromCommit) {
      return NO_STATE;
    }
    return leadsToCommit ? commitState(target) : startState(target);
  }

  private static boolean isCommitState(int state) {
    return (state & 1) == 1;
  }

  /** The state at which a transaction begins and takes its snapshot. */
  public int startState(int transaction) {
    return hasSnapshots ? 2 * transaction : transaction;
  }

  /** The state at which a transaction commits. */
  public int commitState(int transaction) {
    return hasSnapshots ? 2 * transaction + 1 : transaction;
  }

  /** Maps a transaction's start state to its commit state; {@link #NO_STATE} for other states. */
  public int commitStateOfStart(int state) {
    return hasSnapshots && !isCommitState(state) && graph.isTransaction(node(state))
        ? state + 1
        : NO_STATE;
  }

  /** Maps a transaction's commit state to its start state; {@link #NO_STATE} for other states. */
  int startStateOfCommit(int state) {
    return hasSnapshots && isCommitState(state) && graph.isTransaction(node(state))
        ? state - 1
        : NO_STATE;
  }

  /**
   * The state of the node {@code source} from which the edge leads to {@code state}: the inverse of
   * {@link #targetState}. Prefers the commit state; {@link #NO_STATE} if neither state fits.
   */
  int sourceState(int state, int edge, int source) {
    if (!hasSnapshots) {
      return targetState(source, edge) == state ? source : NO_STATE;
    }
    if (targetState(commitState(source), edge) == state) {
      return commitState(source);
    }
    return targetState(startState(source), edge) == state ? startState(source) : NO_STATE;
  }
}

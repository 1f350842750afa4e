package minos.check.anomaly.graph;

import minos.check.anomaly.Isolation;

/**
 * A view of a dependency graph with only some edge kinds. With snapshots, each node has two states:
 * start, and commit (where rw edges arrive).
 *
 * @param kinds the visible kinds; an edge of several kinds is visible only if all of them are
 * @param hasSnapshots whether cycles with adjacent {@link DependencyGraph#RW} edges are excluded
 */
public record FilteredDependencyGraph(DependencyGraph graph, int kinds, boolean hasSnapshots) {
  public static final int NONE = -1;

  /**
   * A flag stored with the edge kinds: real time orders only the writes of each key, not whole
   * transactions.
   */
  private static final int REALTIME_WRITES_ONLY = 1 << 10;

  /**
   * A flag stored with the edge kinds: a write only has to commit after the write that it
   * overwrites.
   */
  private static final int WRITE_CONFLICTS_ALLOWED = 1 << 11;

  /** Selects the edges whose cycles violate an isolation level. */
  public static FilteredDependencyGraph of(DependencyGraph graph, Isolation isolation) {
    int orderKinds = kinds(isolation.order());
    return switch (isolation.level()) {
      case READ_UNCOMMITTED ->
          new FilteredDependencyGraph(graph, DependencyGraph.WW | orderKinds, false);
      case READ_COMMITTED, READ_ATOMIC, CAUSAL ->
          new FilteredDependencyGraph(
              graph, DependencyGraph.WW | DependencyGraph.WR | orderKinds, false);
      case PREFIX ->
          new FilteredDependencyGraph(
              graph, DependencyGraph.DATA | orderKinds | WRITE_CONFLICTS_ALLOWED, true);
      case SNAPSHOT_ISOLATION ->
          new FilteredDependencyGraph(graph, DependencyGraph.DATA | orderKinds, true);
      case CURSOR_STABILITY, REPEATABLE_READ, SERIALIZABLE ->
          new FilteredDependencyGraph(graph, DependencyGraph.DATA | orderKinds, false);
    };
  }

  public static int kinds(Isolation.Order order) {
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

  int stateCount() {
    return hasSnapshots ? 2 * graph.nodeCount() : graph.nodeCount();
  }

  public int node(int state) {
    return hasSnapshots ? state >> 1 : state;
  }

  /** The state that an edge leads to; {@link #NONE} if it is not visible. */
  public int targetState(int state, int edge) {
    int edgeKinds = graph.kinds(edge);
    boolean isHidden = edgeKinds == DependencyGraph.REALTIME && (kinds & REALTIME_WRITES_ONLY) != 0;
    if (isHidden || (edgeKinds & ~kinds) != 0) {
      return NONE;
    }
    int target = graph.target(edge);
    if (!hasSnapshots) {
      return target;
    }
    int afterRw = state & 1;
    if (edgeKinds == 0) {
      return 2 * target + afterRw;
    }
    boolean isRw = (edgeKinds & DependencyGraph.RW) != 0;
    boolean leadsToCommit =
        isRw || (allowsWriteConflicts() && (edgeKinds & DependencyGraph.WW) != 0);
    return isRw && afterRw == 1 ? NONE : 2 * target + (leadsToCommit ? 1 : 0);
  }

  /** The state at which a transaction begins and takes its snapshot. */
  public int startState(int transaction) {
    return hasSnapshots ? 2 * transaction : transaction;
  }

  /** The state at which a transaction commits. */
  public int commitState(int transaction) {
    return hasSnapshots ? 2 * transaction + 1 : transaction;
  }

  /** The commit that belongs to a snapshot; {@link #NONE} if the state is no snapshot. */
  public int commitOfSnapshot(int state) {
    return hasSnapshots && (state & 1) == 0 && graph.isTransaction(node(state)) ? state + 1 : NONE;
  }

  /** The snapshot that belongs to a commit; {@link #NONE} if the state is no commit. */
  int snapshotOfCommit(int state) {
    return hasSnapshots && (state & 1) == 1 && graph.isTransaction(node(state)) ? state - 1 : NONE;
  }

  /**
   * The source node's state from which the edge leads to the given state, preferring the commit
   * state; {@link #NONE} if there is none.
   */
  int sourceState(int state, int edge, int source) {
    if (!hasSnapshots) {
      return targetState(source, edge) == state ? source : NONE;
    }
    if (targetState(2 * source + 1, edge) == state) {
      return 2 * source + 1;
    }
    return targetState(2 * source, edge) == state ? 2 * source : NONE;
  }
}

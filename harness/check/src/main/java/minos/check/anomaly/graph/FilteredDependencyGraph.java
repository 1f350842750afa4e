package minos.check.anomaly.graph;

import minos.check.anomaly.Isolation;

/**
 * A dependency graph that shows only some kinds of edges. If anti-dependencies must not be
 * adjacent, each node has two states, for the two ways to reach it.
 *
 * @param kinds the visible kinds; an edge of several kinds is visible only if all of them are
 * @param hasSnapshots whether no two {@link DependencyGraph#RW} edges may be adjacent in a cycle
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

  /** Shows the edges that matter for an isolation level: a cycle of them violates it. */
  public static FilteredDependencyGraph of(DependencyGraph graph, Isolation isolation) {
    int order = kinds(isolation.order());
    return switch (isolation.level()) {
      case READ_UNCOMMITTED ->
          new FilteredDependencyGraph(graph, DependencyGraph.WW | order, false);
      case READ_COMMITTED, READ_ATOMIC, CAUSAL ->
          new FilteredDependencyGraph(
              graph, DependencyGraph.WW | DependencyGraph.WR | order, false);
      case PREFIX ->
          new FilteredDependencyGraph(
              graph, DependencyGraph.DATA | order | WRITE_CONFLICTS_ALLOWED, true);
      case SNAPSHOT_ISOLATION ->
          new FilteredDependencyGraph(graph, DependencyGraph.DATA | order, true);
      case CURSOR_STABILITY, REPEATABLE_READ, SERIALIZABLE ->
          new FilteredDependencyGraph(graph, DependencyGraph.DATA | order, false);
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

  int states() {
    return hasSnapshots ? 2 * graph.nodes() : graph.nodes();
  }

  public int node(int state) {
    return hasSnapshots ? state >> 1 : state;
  }

  /** The state that an edge leads to; {@link #NONE} if it is not visible. */
  public int step(int state, int edge) {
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
   * Returns the state of a node from which an edge leads to the given state, the later one if there
   * are two; {@link #NONE} if there is none.
   */
  int stepBack(int state, int edge, int source) {
    if (!hasSnapshots) {
      return step(source, edge) == state ? source : NONE;
    }
    if (step(2 * source + 1, edge) == state) {
      return 2 * source + 1;
    }
    return step(2 * source, edge) == state ? 2 * source : NONE;
  }
}

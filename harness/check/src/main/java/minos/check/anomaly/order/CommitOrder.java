package minos.check.anomaly.order;

import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.Isolation.Level;
import minos.check.anomaly.dependency.DependencyFinder;
import minos.check.anomaly.dependency.DependencyFinder.UnorderedWrites;
import minos.check.anomaly.graph.FilteredDependencyGraph;
import minos.check.anomaly.graph.InitialTopologicalOrder;
import minos.check.anomaly.transaction.RecordedTransaction;
import minos.check.anomaly.transaction.Transactions;
import org.jspecify.annotations.Nullable;

/**
 * An order of commits that satisfies an isolation level, or the reason why there is none. Used when
 * the dependencies alone show no anomaly.
 *
 * @param events the transactions in commit order or, at levels with snapshots, their snapshots and
 *     commits as in {@link #withSnapshots}; null if no order was found
 * @param contradiction the proof that no order exists; null if an order was found or the search
 *     gave up
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record CommitOrder(
    int @Nullable [] events, OrderSearch.@Nullable Contradiction contradiction) {
  static final CommitOrder NOT_FOUND =
      new CommitOrder(/* events= */ null, /* contradiction= */ null);

  /**
   * Searches for an order of commits.
   *
   * @param maxBacktracks how often to backtrack before giving up
   */
  public static CommitOrder search(
      Transactions transactions,
      Isolation isolation,
      DependencyFinder.Result dependencies,
      int maxBacktracks,
      BooleanSupplier isTimedOut) {
    FilteredDependencyGraph view = FilteredDependencyGraph.of(dependencies.graph(), isolation);
    return search(
        transactions,
        view,
        relevantWrites(isolation.level(), dependencies),
        maxBacktracks,
        isTimedOut);
  }

  static CommitOrder search(
      Transactions transactions,
      FilteredDependencyGraph view,
      List<UnorderedWrites> writesByKey,
      int maxBacktracks,
      BooleanSupplier isTimedOut) {
    int[] priorityByCompletion =
        transactions.all().stream().mapToInt(RecordedTransaction::completedAt).toArray();
    return writesByKey.isEmpty()
        ? fromStates(view, new InitialTopologicalOrder(view, priorityByCompletion).sortStates())
        : new OrderSearch(view, priorityByCompletion, writesByKey, maxBacktracks, isTimedOut)
            .search();
  }

  /**
   * Converts a topological order of the view's vertices (states), keeping only those that belong to
   * transactions.
   */
  static CommitOrder fromStates(FilteredDependencyGraph view, int[] states) {
    int[] events =
        Arrays.stream(states)
            .filter(state -> view.graph().isTransaction(view.node(state)))
            .toArray();
    return new CommitOrder(events, /* contradiction= */ null);
  }

  /** Returns the unordered writes whose order matters at this isolation level. */
  static List<UnorderedWrites> relevantWrites(Level level, DependencyFinder.Result dependencies) {
    return switch (level) {
      case READ_UNCOMMITTED, READ_COMMITTED, READ_ATOMIC, CAUSAL -> List.of();
      case SNAPSHOT_ISOLATION -> dependencies.unorderedWrites();
      case CURSOR_STABILITY, PREFIX, REPEATABLE_READ, SERIALIZABLE ->
          dependencies.unorderedWrites().stream()
              .filter(
                  writes -> Arrays.stream(writes.readers()).anyMatch(readers -> readers.length > 0))
              .toList();
    };
  }

  /** Replaces each transaction n by two events: its snapshot 2n, and then its commit 2n + 1. */
  public static int[] withSnapshots(int[] commits) {
    return Arrays.stream(commits)
        .flatMap(number -> Arrays.stream(new int[] {2 * number, 2 * number + 1}))
        .toArray();
  }
}

package minos.check.anomaly.order;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.Isolation.Level;
import minos.check.anomaly.dependency.DependencyFinder;
import minos.check.anomaly.dependency.UnorderedWrites;
import minos.check.anomaly.graph.FilteredDependencyGraph;
import minos.check.anomaly.graph.InitialTopologicalOrder;
import minos.check.anomaly.graph.StronglyConnectedComponents;
import minos.check.anomaly.transaction.RecordedTransaction;
import minos.check.anomaly.transaction.Transactions;
import org.jspecify.annotations.Nullable;

/**
 * An order of commits that satisfies an isolation level, or the reason why there is none. For
 * transactions whose dependencies alone show no anomaly.
 *
 * @param events as {@link CommitOrderCheck} takes them; null if none were found
 * @param contradiction null unless there is no order
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record CommitOrder(
    int @Nullable [] events, OrderSearch.@Nullable Contradiction contradiction) {
  static final CommitOrder NOT_FOUND = new CommitOrder(null, null);

  /**
   * @param retreatsMax contradictions after which to give up
   */
  public static CommitOrder search(
      Transactions transactions,
      Isolation isolation,
      DependencyFinder.Result dependencies,
      int retreatsMax,
      BooleanSupplier isOver) {
    FilteredDependencyGraph view = FilteredDependencyGraph.of(dependencies.graph(), isolation);
    return search(transactions, view, keys(isolation.level(), dependencies), retreatsMax, isOver);
  }

  private static CommitOrder search(
      Transactions transactions,
      FilteredDependencyGraph view,
      List<UnorderedWrites> keys,
      int retreatsMax,
      BooleanSupplier isOver) {
    int[] wish = transactions.all().stream().mapToInt(RecordedTransaction::completed).toArray();
    return keys.isEmpty()
        ? of(view, new InitialTopologicalOrder(view, wish).states())
        : new OrderSearch(view, wish, keys, retreatsMax, isOver).search();
  }

  static CommitOrder of(FilteredDependencyGraph view, int[] states) {
    int[] events =
        Arrays.stream(states)
            .filter(state -> view.graph().isTransaction(view.node(state)))
            .toArray();
    return new CommitOrder(events, null);
  }

  /**
   * Returns the writes of unknown order, for each key where that order matters to the isolation
   * level.
   */
  private static List<UnorderedWrites> keys(Level level, DependencyFinder.Result dependencies) {
    return switch (level) {
      case READ_UNCOMMITTED, READ_COMMITTED, READ_ATOMIC, CAUSAL -> List.of();
      case SNAPSHOT_ISOLATION -> dependencies.unordered();
      case CURSOR_STABILITY, PREFIX, REPEATABLE_READ, SERIALIZABLE ->
          dependencies.unordered().stream()
              .filter(key -> Arrays.stream(key.readers()).anyMatch(readers -> readers.length > 0))
              .toList();
    };
  }

  /**
   * Searches for an order that satisfies even a stronger level than required. That is far easier
   * for histories of ordinary databases, since real time leaves few ways to order versions. First
   * all transactions must be in real-time order, then only the writes, for stores whose replicas
   * return old values.
   */
  public static Optional<int[]> ofStronger(
      Transactions transactions,
      Isolation isolation,
      DependencyFinder.Result dependencies,
      BooleanSupplier isOver) {
    if (keys(isolation.level(), dependencies).isEmpty()) {
      return Optional.empty();
    }
    Isolation inTime = new Isolation(isolation.level(), Isolation.Order.REALTIME);
    DependencyFinder.Result all =
        isolation.equals(inTime) ? dependencies : DependencyFinder.of(transactions, inTime);
    Set<FilteredDependencyGraph> stronger = new LinkedHashSet<>();
    stronger.add(FilteredDependencyGraph.of(all.graph(), Isolation.STRICT_SERIALIZABLE));
    stronger.add(FilteredDependencyGraph.of(all.graph(), inTime));
    stronger.add(FilteredDependencyGraph.of(all.graph(), isolation).withWritesInTime());
    stronger.remove(FilteredDependencyGraph.of(all.graph(), isolation));
    for (FilteredDependencyGraph view : stronger) {
      if (StronglyConnectedComponents.of(view).cyclic().isEmpty()) {
        List<UnorderedWrites> keys =
            keys(view.apart() ? isolation.level() : Level.SERIALIZABLE, all);
        CommitOrder order = search(transactions, view, keys, transactions.size(), isOver);
        if (order.events != null) {
          boolean needsSnapshots = isolation.level().hasSnapshots() && !view.apart();
          return Optional.of(needsSnapshots ? withSnapshots(order.events) : order.events);
        }
      }
    }
    return Optional.empty();
  }

  /** Adds to each commit a snapshot right before it. */
  public static int[] withSnapshots(int[] commits) {
    return Arrays.stream(commits)
        .flatMap(number -> Arrays.stream(new int[] {2 * number, 2 * number + 1}))
        .toArray();
  }
}

package minos.check.anomaly.order;

import static minos.check.anomaly.graph.FilteredDependencyGraph.kindsOfOrder;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.Isolation.Level;
import minos.check.anomaly.dependency.DependencyFinder;
import minos.check.anomaly.dependency.DependencyFinder.UnorderedWrites;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.graph.FilteredDependencyGraph;
import minos.check.anomaly.graph.StronglyConnectedComponents;
import minos.check.anomaly.transaction.Transactions;

/**
 * Decides most long histories without the full search of {@link CommitOrder}, which has to guess
 * the order of nearly all writes if the level ignores real time.
 *
 * <p>An order that satisfies a stronger level also satisfies the required one, and real time leaves
 * few choices. If there is no such order, a few transactions are to blame: the <em>suspects</em>.
 * The required level is then violated near them, or holds once real time is ignored near them.
 */
public record CommitOrderShortcuts(
    Transactions transactions,
    Isolation isolation,
    DependencyFinder.Result dependencies,
    BooleanSupplier isTimedOut) {
  /**
   * How many transactions before and after a suspect are searched, in the first and later tries.
   */
  private static final List<Integer> MARGINS = List.of(100, 1000);

  private static final int BACKTRACKS_PER_WRITER = 10;

  /** Returns an order, a contradiction, or neither. */
  public CommitOrder search() {
    if (CommitOrder.relevantWrites(isolation.level(), dependencies).isEmpty()) {
      return CommitOrder.NOT_FOUND;
    }
    Isolation inRealTime = new Isolation(isolation.level(), Isolation.Order.REALTIME);
    DependencyFinder.Result timed =
        isolation.equals(inRealTime)
            ? dependencies
            : DependencyFinder.find(transactions, inRealTime);
    BitSet suspects = new BitSet();
    for (FilteredDependencyGraph view : strongerViews(timed, inRealTime)) {
      CommitOrder order = searchStronger(view, timed, suspects);
      if (order.events() != null) {
        return order;
      }
    }
    int optionalKinds = kindsOfOrder(Isolation.Order.REALTIME) & ~kindsOfOrder(isolation.order());
    for (int margin : MARGINS) {
      BitSet near = widen(suspects, margin);
      if (!isSmallPart(near)) {
        break;
      }
      Optional<OrderSearch.Contradiction> contradiction = refuteAmong(near);
      if (contradiction.isPresent()) {
        return new CommitOrder(/* events= */ null, contradiction.get());
      }
      DependencyGraph relaxed = timed.graph().withoutEdgesFrom(near, optionalKinds);
      CommitOrder order =
          searchStronger(FilteredDependencyGraph.of(relaxed, inRealTime), timed, new BitSet());
      if (order.events() != null) {
        return order;
      }
    }
    return CommitOrder.NOT_FOUND;
  }

  /**
   * Looks for an order under stronger constraints.
   *
   * @param suspects is set to the transactions that stand in the way
   */
  private CommitOrder searchStronger(
      FilteredDependencyGraph view, DependencyFinder.Result timed, BitSet suspects) {
    suspects.clear();
    List<int[]> cycles = StronglyConnectedComponents.of(view).cyclicComponents();
    if (!cycles.isEmpty()) {
      cycles.stream()
          .flatMapToInt(Arrays::stream)
          .map(view::node)
          .filter(view.graph()::isTransaction)
          .forEach(suspects::set);
      return CommitOrder.NOT_FOUND;
    }
    Level level = view.hasSnapshots() ? isolation.level() : Level.SERIALIZABLE;
    CommitOrder order =
        CommitOrder.search(
            transactions,
            view,
            CommitOrder.relevantWrites(level, timed),
            /* maxBacktracks= */ transactions.size(),
            isTimedOut);
    if (order.contradiction() != null) {
      order.contradiction().transactions().forEach(suspects::set);
    }
    boolean needsSnapshots = isolation.level().hasSnapshots() && !view.hasSnapshots();
    return order.events() != null && needsSnapshots
        ? new CommitOrder(CommitOrder.withSnapshots(order.events()), /* contradiction= */ null)
        : order;
  }

  /**
   * Real time orders all transactions, and in the last view only the writes, which suits stores
   * with stale replicas.
   */
  private Set<FilteredDependencyGraph> strongerViews(
      DependencyFinder.Result timed, Isolation inRealTime) {
    FilteredDependencyGraph required = FilteredDependencyGraph.of(timed.graph(), isolation);
    Set<FilteredDependencyGraph> views = new LinkedHashSet<>();
    views.add(FilteredDependencyGraph.of(timed.graph(), Isolation.STRICT_SERIALIZABLE));
    views.add(FilteredDependencyGraph.of(timed.graph(), inRealTime));
    views.add(required.withRealTimeWrites());
    views.remove(required); // That is the full search.
    return views;
  }

  /** Looks for a contradiction where another level has one. */
  public Optional<OrderSearch.Contradiction> refuteNear(OrderSearch.Contradiction known) {
    BitSet suspects = new BitSet();
    known.transactions().forEach(suspects::set);
    BitSet near = widen(suspects, MARGINS.getFirst());
    return isSmallPart(near) ? refuteAmong(near) : Optional.empty();
  }

  private BitSet widen(BitSet suspects, int margin) {
    BitSet near = new BitSet();
    suspects.stream()
        .forEach(
            it -> near.set(Math.max(0, it - margin), Math.min(transactions.size(), it + margin)));
    return near;
  }

  private boolean isSmallPart(BitSet part) {
    return !part.isEmpty() && part.cardinality() < transactions.size() / 2;
  }

  /** Leaving out the other writers only drops constraints, so a contradiction holds with them. */
  private Optional<OrderSearch.Contradiction> refuteAmong(BitSet writers) {
    CommitOrder order =
        CommitOrder.search(
            transactions,
            FilteredDependencyGraph.of(dependencies.graph(), isolation),
            writesOf(writers),
            BACKTRACKS_PER_WRITER * writers.cardinality(),
            isTimedOut);
    return Optional.ofNullable(order.contradiction());
  }

  private List<UnorderedWrites> writesOf(BitSet writers) {
    List<UnorderedWrites> result = new ArrayList<>();
    for (UnorderedWrites all : CommitOrder.relevantWrites(isolation.level(), dependencies)) {
      int[] kept =
          IntStream.range(0, all.writers().length)
              .filter(at -> writers.get(all.writers()[at]))
              .toArray();
      if (kept.length > 1) {
        result.add(
            new UnorderedWrites(
                all.key(),
                Arrays.stream(kept).map(at -> all.writers()[at]).toArray(),
                Arrays.stream(kept).mapToObj(at -> all.readers()[at]).toArray(int[][]::new)));
      }
    }
    return result;
  }
}

package minos.check.anomaly.checker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import minos.check.anomaly.AnomalyType;
import minos.check.anomaly.FoundAnomaly;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.Isolation.Level;
import minos.check.anomaly.Isolation.Order;
import minos.check.anomaly.dependency.DependencyFinder;
import minos.check.anomaly.graph.Cycle;
import minos.check.anomaly.graph.CycleSearch;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.graph.FilteredDependencyGraph;
import minos.check.anomaly.graph.StronglyConnectedComponents;
import minos.check.anomaly.order.CommitOrder;
import minos.check.anomaly.order.CommitOrderCheck;
import minos.check.anomaly.order.CommitOrderShortcuts;
import minos.check.anomaly.order.OrderSearch;
import minos.check.anomaly.serial.SerialOrderSearch;
import minos.check.anomaly.transaction.Transactions;

/**
 * Checks transactions against an isolation level. Each value read must have been written only once.
 * First looks for anomalies in the dependency graph. If there are none, searches for a commit order
 * that passes the <em>commit test</em>: a replay of the transactions by {@link CommitOrderCheck}.
 */
final class UniqueValueHistoryChecker {
  static final String TIMEOUT_REASON = "The check ran out of time; raise --check-budget.";

  private static final int CYCLES_MAX = 50;
  private static final int BASE_STEPS_TO_EXPLAIN = 2_000_000;
  private static final int PASSES_TO_EXPLAIN = 20;
  private static final String UNCONFIRMED_ORDER_REASON =
      "An order of all transactions was found, but some fail the commit test in it. This is a bug"
          + " in Minos: please report it with the history.";

  private final Transactions transactions;
  private final Isolation isolation;
  private final BooleanSupplier isTimedOut;
  private final DependencyFinder.Result dependencies;

  private UniqueValueHistoryChecker(
      Transactions transactions, Isolation isolation, BooleanSupplier isTimedOut) {
    this.transactions = transactions;
    this.isolation = isolation;
    this.isTimedOut = isTimedOut;
    dependencies = DependencyFinder.find(transactions, isolation);
  }

  static IsolationResult check(
      Transactions transactions, Isolation isolation, BooleanSupplier isTimedOut) {
    if (hasEasySerialOrder(transactions, isolation)) {
      return new IsolationResult.Valid();
    }
    boolean constrainsOnlyVisibility = isolation.level().isOfVisibility();
    if (constrainsOnlyVisibility) {
      Optional<IsolationResult> result = VisibilityCheck.run(transactions, isolation, isTimedOut);
      if (result.isPresent()) {
        return result.get();
      }
    }
    return new UniqueValueHistoryChecker(transactions, isolation, isTimedOut).check();
  }

  /**
   * Fast path: whether a strictly serializable order is easy to find, as for most ordinary
   * databases.
   */
  private static boolean hasEasySerialOrder(Transactions transactions, Isolation isolation) {
    return SerialOrderSearch.search(transactions)
        .filter(order -> acceptsSerial(transactions, isolation, order))
        .isPresent();
  }

  /** Whether the transactions pass the commit test if they run one after the other. */
  static boolean acceptsSerial(Transactions transactions, Isolation isolation, int[] order) {
    BitSet placed = new BitSet(transactions.size());
    Arrays.stream(order).forEach(placed::set);
    boolean needsSnapshots = isolation.level().hasSnapshots();
    int[] events = needsSnapshots ? CommitOrder.withSnapshots(order) : order;
    return new CommitOrderCheck(transactions, isolation, placed::get).accepts(events);
  }

  private IsolationResult check() {
    List<FoundAnomaly> anomalies = new ArrayList<>(dependencies.anomalies());
    boolean isCyclic = FilteredDependencyGraph.of(dependencies.graph(), isolation).hasCycle();
    if (isCyclic) {
      anomalies.addAll(findCycleAnomalies());
    }
    anomalies.removeIf(it -> !it.type().violates(isolation));
    if (!anomalies.isEmpty()) {
      anomalies.sort(Comparator.comparing(it -> it.type().kind()));
      return new IsolationResult.Violated(anomalies);
    }
    // A cycle without an anomaly means that the cycle search ran out of time.
    if (isCyclic || isTimedOut.getAsBoolean()) {
      return new IsolationResult.Undecided(TIMEOUT_REASON);
    }
    CommitOrder quick =
        new CommitOrderShortcuts(transactions, isolation, dependencies, isTimedOut).search();
    if (quick.events() != null && passesCommitTest(quick.events())) {
      return new IsolationResult.Valid();
    }
    CommitOrder order =
        quick.contradiction() != null ? quick : search(isolation, dependencies, isTimedOut);
    if (order.contradiction() != null) {
      return new IsolationResult.Violated(noOrderAnomalies(order.contradiction()));
    }
    if (order.events() == null) {
      return new IsolationResult.Undecided(TIMEOUT_REASON);
    }
    return passesCommitTest(order.events())
        ? new IsolationResult.Valid()
        : new IsolationResult.Undecided(UNCONFIRMED_ORDER_REASON);
  }

  /**
   * Finds dependency cycles, first with only write-write (ww) edges, then also with write-read (wr)
   * edges, then also with read-write (rw) edges. Repeats this for each {@link Order} (such as real
   * time) up to the required one.
   */
  private List<FoundAnomaly> findCycleAnomalies() {
    AnomalyText anomalyText = new AnomalyText(transactions);
    DependencyGraph graph = cyclicSubgraph();
    List<FoundAnomaly> anomalies = new ArrayList<>();
    Map<Set<Integer>, List<AnomalyType>> reportedByCycle = new HashMap<>();
    for (Order order : Order.values()) {
      if (order.compareTo(isolation.order()) > 0) {
        break;
      }
      Function<Level, FilteredDependencyGraph> graphAtLevel =
          level -> FilteredDependencyGraph.of(graph, new Isolation(level, order));
      boolean hasLevelSpecificKind = levelSpecificKind().isPresent();
      // A level with its own anomaly needs one search for rw cycles; all others need two.
      Level rwLevel = hasLevelSpecificKind ? isolation.level() : Level.SNAPSHOT_ISOLATION;
      List<CycleSearch> searches =
          List.of(
              new CycleSearch(graphAtLevel.apply(Level.READ_UNCOMMITTED), DependencyGraph.WW),
              new CycleSearch(graphAtLevel.apply(Level.READ_COMMITTED), DependencyGraph.WR),
              new CycleSearch(graphAtLevel.apply(rwLevel), DependencyGraph.RW),
              new CycleSearch(graphAtLevel.apply(Level.SERIALIZABLE), DependencyGraph.RW));
      List<CycleSearch> withoutSerializable = searches.subList(0, searches.size() - 1);
      for (CycleSearch search : hasLevelSpecificKind ? withoutSerializable : searches) {
        if (isTimedOut.getAsBoolean()) {
          return anomalies;
        }
        for (Cycle cycle : search.findCycles(CYCLES_MAX)) {
          AnomalyType anomaly = classify(cycle);
          List<AnomalyType> reportedTypes =
              reportedByCycle.computeIfAbsent(
                  Set.copyOf(cycle.transactions()), none -> new ArrayList<>());
          if (reportedTypes.stream().noneMatch(reported -> reported.subsumes(anomaly))) {
            reportedTypes.add(anomaly);
            anomalies.add(
                new FoundAnomaly(
                    anomaly, cycle.transactions(), offender(cycle), anomalyText.explain(cycle)));
          }
        }
      }
    }
    return anomalies;
  }

  /**
   * The anomaly to report for a cycle with rw edges, if the level has its own; empty to use Adya's
   * names.
   */
  private Optional<AnomalyType.Kind> levelSpecificKind() {
    return switch (isolation.level()) {
      case CURSOR_STABILITY -> Optional.of(AnomalyType.Kind.G_CURSOR);
      case PREFIX -> Optional.of(AnomalyType.Kind.G_PREFIX);
      case READ_UNCOMMITTED,
          READ_COMMITTED,
          READ_ATOMIC,
          CAUSAL,
          SNAPSHOT_ISOLATION,
          REPEATABLE_READ,
          SERIALIZABLE ->
          Optional.empty();
    };
  }

  private AnomalyType classify(Cycle cycle) {
    Optional<AnomalyType.Kind> kind = levelSpecificKind();
    if (kind.isPresent() && cycle.links().stream().anyMatch(Cycle.Link::isRw)) {
      return new AnomalyType(kind.get(), cycle.anomalyType().order());
    }
    return cycle.anomalyType();
  }

  /** The small subgraph of the nodes that are in any cycle. */
  private DependencyGraph cyclicSubgraph() {
    DependencyGraph graph = dependencies.graph();
    int kinds = DependencyGraph.DATA | FilteredDependencyGraph.kindsOfOrder(isolation.order());
    BitSet nodes = new BitSet(graph.nodeCount());
    StronglyConnectedComponents.of(
            new FilteredDependencyGraph(graph, kinds, /* hasSnapshots= */ false))
        .cyclicComponents()
        .forEach(component -> Arrays.stream(component).forEach(nodes::set));
    return graph.subgraph(nodes);
  }

  /**
   * The transaction to blame: the cycle's last reader or, without readers, its last transaction.
   */
  private int offender(Cycle cycle) {
    List<Integer> readers = cycle.readers();
    return transactions.lastToEnd(readers.isEmpty() ? cycle.transactions() : readers);
  }

  private int offender(OrderSearch.OrderConflict conflict) {
    return conflict.reader() >= 0
        ? conflict.reader()
        : transactions.lastToEnd(List.of(conflict.writer(), conflict.otherWriter()));
  }

  private CommitOrder search(
      Isolation tested, DependencyFinder.Result levelDependencies, BooleanSupplier givesUp) {
    return CommitOrder.search(
        transactions, tested, levelDependencies, /* maxBacktracks= */ Integer.MAX_VALUE, givesUp);
  }

  /** Briefly looks for a contradiction at a weaker level, first where the known one is. */
  private Optional<OrderSearch.Contradiction> refute(
      Isolation weaker, OrderSearch.Contradiction known) {
    DependencyFinder.Result levelDependencies =
        weaker.order() == isolation.order()
            ? dependencies
            : DependencyFinder.find(transactions, weaker);
    BooleanSupplier givesUp = brieflyOnly();
    return new CommitOrderShortcuts(transactions, weaker, levelDependencies, givesUp)
        .refuteNear(known)
        .or(() -> Optional.ofNullable(search(weaker, levelDependencies, givesUp).contradiction()));
  }

  private boolean passesCommitTest(int[] events) {
    return new CommitOrderCheck(transactions, isolation, dependencies.observedWriters()::contains)
        .accepts(events);
  }

  /**
   * Returns an anomaly for each of the weakest isolation levels that soon prove to have no commit
   * order.
   */
  private List<FoundAnomaly> noOrderAnomalies(OrderSearch.Contradiction contradiction) {
    List<FoundAnomaly> anomalies = new ArrayList<>();
    for (Isolation weaker : Isolation.all()) {
      boolean isSearched =
          weaker.level() == Level.SNAPSHOT_ISOLATION || weaker.level() == Level.SERIALIZABLE;
      if (isSearched && !weaker.equals(isolation) && isolation.isAtLeast(weaker)) {
        refute(weaker, contradiction).ifPresent(it -> addUnlessSubsumed(anomalies, weaker, it));
      }
    }
    addUnlessSubsumed(anomalies, isolation, contradiction);
    return anomalies;
  }

  /**
   * Ends a search that only refines a known verdict after about a second. Counts the keys that it
   * examines, since the explanation should not depend on the speed of the machine.
   */
  private BooleanSupplier brieflyOnly() {
    long stepCount = Math.max(1, transactions.steps().size());
    long examinedSteps = BASE_STEPS_TO_EXPLAIN + PASSES_TO_EXPLAIN * stepCount;
    AtomicLong remainingKeys = new AtomicLong(examinedSteps * transactions.keyCount() / stepCount);
    return () -> remainingKeys.decrementAndGet() < 0 || isTimedOut.getAsBoolean();
  }

  private void addUnlessSubsumed(
      List<FoundAnomaly> anomalies, Isolation tested, OrderSearch.Contradiction contradiction) {
    AnomalyType.Kind kind =
        switch (tested.level()) {
          case CURSOR_STABILITY -> AnomalyType.Kind.NO_CURSOR_ORDER;
          case PREFIX -> AnomalyType.Kind.NO_PREFIX_ORDER;
          case SNAPSHOT_ISOLATION -> AnomalyType.Kind.NO_SNAPSHOT_ORDER;
          case READ_UNCOMMITTED,
              READ_COMMITTED,
              READ_ATOMIC,
              CAUSAL,
              REPEATABLE_READ,
              SERIALIZABLE ->
              AnomalyType.Kind.NO_SERIAL_ORDER;
        };
    AnomalyType anomaly = new AnomalyType(kind, tested.order());
    if (anomalies.stream().noneMatch(reported -> reported.type().subsumes(anomaly))) {
      anomalies.add(
          new FoundAnomaly(
              anomaly,
              contradiction.transactions(),
              offender(contradiction.conflict()),
              new AnomalyText(transactions).explain(contradiction)));
    }
  }
}

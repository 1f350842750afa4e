package minos.check.anomaly.checker;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.check.anomaly.AnomalyType;
import minos.check.anomaly.FoundAnomaly;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.graph.Cycle;
import minos.check.anomaly.graph.CycleSearch;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.graph.FilteredDependencyGraph;
import minos.check.anomaly.graph.InitialTopologicalOrder;
import minos.check.anomaly.graph.StronglyConnectedComponents;
import minos.check.anomaly.order.CommitOrderCheck;
import minos.check.anomaly.transaction.StepColumns;
import minos.check.anomaly.transaction.Transactions;
import minos.history.DenseNumbering;

/**
 * Checks read atomic and causal consistency, which need no search (Biswas and Enea, "On the
 * complexity of checking transactional consistency", 2019). The reads show which transactions are
 * visible to each transaction. If write A to a key is visible but the transaction read write B,
 * then A must have committed before B. The history is valid if one order satisfies all these
 * constraints.
 */
final class VisibilityCheck {
  private static final int NOBODY = -1;

  private final Transactions transactions;
  private final StepColumns steps;
  private final Isolation isolation;
  private final ReadSources reads;
  private final DependencyGraph.Builder graph;

  /** For each transaction, the one before it in its process, if that order counts. */
  private final int[] previous;

  private final Map<Integer, Integer> lastOfProcess = new TreeMap<>();

  /**
   * A read that misses a visible write, where no order can put that write before the read's source.
   */
  private int staleRead = NOBODY;

  private int missedWrite;
  private boolean hasNewEdges;

  private VisibilityCheck(Transactions transactions, Isolation isolation, ReadSources reads) {
    this.transactions = transactions;
    this.isolation = isolation;
    this.reads = reads;
    steps = transactions.steps();
    graph = new DependencyGraph.Builder(transactions.size());
    previous = new int[transactions.size()];
    Arrays.fill(previous, NOBODY);
  }

  /**
   * Returns the result; empty if the history violates read committed or a transaction contradicts
   * itself, since the dependency check explains those cases.
   */
  static Optional<IsolationResult> of(
      Transactions transactions, Isolation isolation, BooleanSupplier isTimedOut) {
    if (!Isolation.all().contains(isolation)) {
      return Optional.of(
          new IsolationResult.Undecided(
              "Not checked: Minos has no check for this level with this order."));
    }
    ReadSources reads = new ReadSources(transactions);
    if (!reads.isWellFormed()) {
      return Optional.empty();
    }
    VisibilityCheck check = new VisibilityCheck(transactions, isolation, reads);
    return check.readCommittedOrder().map(order -> check.check(order, isTimedOut));
  }

  /** An order of commits that satisfies read committed. */
  private Optional<int[]> readCommittedOrder() {
    for (int transaction = 0; transaction < transactions.size(); transaction++) {
      if (reads.tookEffect(transaction)) {
        addDependencies(transaction);
      }
    }
    FilteredDependencyGraph view = view();
    if (!StronglyConnectedComponents.of(view).cyclic().isEmpty()) {
      return Optional.empty();
    }
    int[] priorities =
        IntStream.range(0, transactions.size()).map(transactions::completed).toArray();
    int[] order =
        Arrays.stream(new InitialTopologicalOrder(view, priorities).states())
            .filter(reads::tookEffect)
            .toArray();
    Isolation committed = new Isolation(Isolation.Level.READ_COMMITTED, isolation.order());
    return new CommitOrderCheck(transactions, committed, reads::tookEffect).replay(order)
        ? Optional.of(order)
        : Optional.empty();
  }

  private FilteredDependencyGraph view() {
    return new FilteredDependencyGraph(
        graph.build(), DependencyGraph.DATA | DependencyGraph.PROCESS, false);
  }

  private void addDependencies(int transaction) {
    Integer before =
        isolation.order() == Isolation.Order.NONE
            ? null
            : lastOfProcess.put(transactions.process(transaction), transaction);
    if (before != null) {
      previous[transaction] = before;
      graph.addEdge(before, transaction, DependencyGraph.PROCESS, 0);
    }
    for (int step = steps.start(transaction); step < steps.start(transaction + 1); step++) {
      int key = steps.key(step);
      if (reads.source(step) >= 0) {
        graph.addEdge(reads.source(step), transaction, DependencyGraph.WR, key);
      } else if (transactions.areLists() && !steps.reads(step)) {
        int version = Math.min(reads.version(step), reads.firstVersion(key + 1));
        if (version > reads.firstVersion(key)) {
          graph.addEdge(reads.appender(version - 1), transaction, DependencyGraph.WW, key);
        }
      }
    }
  }

  /**
   * Applies the visibility rules, the weakest first, so that a violation is named after the weakest
   * rule.
   */
  private IsolationResult check(int[] order, BooleanSupplier isTimedOut) {
    markSourcesVisible(order);
    Optional<FoundAnomaly> found =
        violation(
            AnomalyType.Kind.FRACTURED_READ,
            Isolation.Order.NONE,
            "of which it read another write");
    if (found.isEmpty() && isolation.order() == Isolation.Order.SESSION) {
      markSessionVisible(order);
      found =
          violation(
              AnomalyType.Kind.FRACTURED_READ,
              Isolation.Order.SESSION,
              "which was before it in its process");
    }
    if (found.isEmpty() && isolation.level() == Isolation.Level.CAUSAL) {
      CausalPast past = new CausalPast(transactions, reads, order, previous);
      for (int last : lastOfProcess.values()) {
        if (isTimedOut.getAsBoolean() && staleRead == NOBODY) {
          return new IsolationResult.Undecided(UniqueValueHistoryChecker.TIMEOUT_REASON);
        }
        past.visitProcess(last, this::markVisible);
      }
      found =
          violation(
              AnomalyType.Kind.CAUSALITY_VIOLATION,
              Isolation.Order.SESSION,
              "which it had seen through others");
    }
    return found.isPresent()
        ? new IsolationResult.Violated(List.of(found.get()))
        : new IsolationResult.Valid();
  }

  /** Applies the rule that a transaction sees every transaction that it read from. */
  private void markSourcesVisible(int[] order) {
    int[] readByKey = new int[transactions.keys()];
    int[] seenBy = new int[transactions.size()];
    Arrays.fill(readByKey, NOBODY);
    Arrays.fill(seenBy, NOBODY);
    for (int reader : order) {
      int first = steps.start(reader);
      int end = steps.start(reader + 1);
      int keys = 0;
      for (int step = first; step < end; step++) {
        if (reads.source(step) != ReadSources.NONE) {
          readByKey[steps.key(step)] = step;
          keys++;
        }
      }
      // Read committed has covered a transaction that reads one key only.
      for (int step = first; step < end && keys > 1; step++) {
        if (reads.source(step) >= 0 && !transactions.areLists()) {
          markWritesVisible(reads.source(step), reader, readByKey, seenBy);
        } else if (reads.source(step) >= 0) {
          for (int version = reads.firstVersion(steps.key(step));
              version < reads.version(step);
              version++) {
            markWritesVisible(reads.appender(version), reader, readByKey, seenBy);
          }
        }
      }
    }
  }

  private void markWritesVisible(int writer, int reader, int[] readByKey, int[] seenBy) {
    if (seenBy[writer] == reader) {
      return;
    }
    seenBy[writer] = reader;
    for (int step = steps.start(writer); step < steps.start(writer + 1); step++) {
      int read = steps.reads(step) ? NOBODY : readByKey[steps.key(step)];
      if (read != NOBODY && steps.transaction(read) == reader) {
        markVisible(read, step);
      }
    }
  }

  /** Applies the rule that a transaction sees the earlier transactions of its process. */
  private void markSessionVisible(int[] order) {
    DenseNumbering written = new DenseNumbering();
    int[] lastWrite = new int[steps.size()];
    for (int transaction : order) {
      long process = (long) transactions.process(transaction) << 32;
      int end = steps.start(transaction + 1);
      for (int step = steps.start(transaction); step < end; step++) {
        int known =
            reads.source(step) == ReadSources.NONE
                ? NOBODY
                : written.find(process | steps.key(step));
        if (known >= 0) {
          markVisible(step, lastWrite[known]);
        }
      }
      for (int step = steps.start(transaction); step < end; step++) {
        if (!steps.reads(step)) {
          lastWrite[written.of(process | steps.key(step))] = step;
        }
      }
    }
  }

  /** Notes that the transaction of a read has seen a write to the same key. */
  private void markVisible(int read, int write) {
    int source = reads.source(read);
    boolean isMissed =
        transactions.areLists()
            ? reads.version(write) >= reads.version(read)
            : source == ReadSources.INITIAL;
    if (isMissed && staleRead == NOBODY) {
      staleRead = read;
      missedWrite = write;
    } else if (!isMissed && !transactions.areLists() && steps.transaction(write) != source) {
      graph.addEdge(steps.transaction(write), source, DependencyGraph.SEEN, read);
      hasNewEdges = true;
    }
  }

  /**
   * @param howSeen a phrase that says why the missed write is visible to the reader
   */
  private Optional<FoundAnomaly> violation(
      AnomalyType.Kind kind, Isolation.Order order, String howSeen) {
    AnomalyText text = new AnomalyText(transactions);
    if (staleRead != NOBODY) {
      int reader = steps.transaction(staleRead);
      int writer = steps.transaction(missedWrite);
      List<Integer> involved =
          Stream.concat(path(writer, reader).stream(), Stream.of(writer, reader))
              .distinct()
              .toList();
      return Optional.of(
          new FoundAnomaly(
              new AnomalyType(kind, order),
              involved,
              reader,
              text.ofMissedWrite(staleRead, writer, howSeen)));
    }
    List<Cycle> cycles =
        hasNewEdges ? new CycleSearch(view(), DependencyGraph.RW).cycles(1) : List.of();
    hasNewEdges = false;
    return cycles.stream()
        .findFirst()
        .map(cycle -> {
          List<Integer> readers =
              cycle.links().stream()
                  .filter(Cycle.Link::isRw)
                  .map(link -> steps.transaction(link.key()))
                  .toList();
          Isolation.Order needed = order == Isolation.Order.NONE ? cycle.anomaly().order() : order;
          return new FoundAnomaly(
              new AnomalyType(kind, needed),
              Stream.concat(cycle.transactions().stream(), readers.stream()).distinct().toList(),
              transactions.lastToEnd(readers),
              text.of(cycle));
        });
  }

  /**
   * The shortest chain of transactions through which the reader has seen another transaction; for
   * reports.
   */
  private List<Integer> path(int seen, int reader) {
    Map<Integer, Integer> seenBy = new HashMap<>(Map.of(reader, reader));
    Deque<Integer> open = new ArrayDeque<>(List.of(reader));
    while (!open.isEmpty() && !seenBy.containsKey(seen)) {
      int next = open.remove();
      IntStream.concat(
              IntStream.of(previous[next]),
              IntStream.range(steps.start(next), steps.start(next + 1)).flatMap(this::sources))
          .filter(source -> source >= 0 && seenBy.putIfAbsent(source, next) == null)
          .forEach(open::add);
    }
    List<Integer> all =
        Stream.iterate(seen, one -> one != reader, one -> seenBy.getOrDefault(one, reader))
            .toList();
    // Keep only the first and the last of consecutive transactions of one process.
    return IntStream.range(0, all.size())
        .filter(at ->
            at == 0
                || previous[all.get(at)] != all.get(at - 1)
                || previous[at + 1 < all.size() ? all.get(at + 1) : reader] != all.get(at))
        .mapToObj(all::get)
        .toList();
  }

  private IntStream sources(int step) {
    return transactions.areLists() && reads.source(step) >= 0
        ? IntStream.range(reads.firstVersion(steps.key(step)), reads.version(step))
            .map(reads::appender)
        : IntStream.of(reads.source(step));
  }
}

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
 * complexity of checking transactional consistency", 2019). The reads show which transactions each
 * one has seen. If it has seen a write to a key but read another one, the write that it has seen
 * must have committed first; the history is valid if all that fits one order.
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

  /** A read that lacks a write which no order can put before its source, and that write. */
  private int missingRead = NOBODY;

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
   * itself, which the dependencies explain.
   */
  static Optional<IsolationResult> of(
      Transactions transactions, Isolation isolation, BooleanSupplier isOver) {
    if (!Isolation.all().contains(isolation)) {
      return Optional.of(
          new IsolationResult.Undecided(
              "Not checked: Minos has no check for this level with this order."));
    }
    ReadSources reads = new ReadSources(transactions);
    if (!reads.isRegular()) {
      return Optional.empty();
    }
    VisibilityCheck check = new VisibilityCheck(transactions, isolation, reads);
    return check.committedOrder().map(order -> check.check(order, isOver));
  }

  /** An order of commits that satisfies read committed. */
  private Optional<int[]> committedOrder() {
    for (int transaction = 0; transaction < transactions.size(); transaction++) {
      if (reads.happened(transaction)) {
        addDependencies(transaction);
      }
    }
    FilteredDependencyGraph view = view();
    if (!StronglyConnectedComponents.of(view).cyclic().isEmpty()) {
      return Optional.empty();
    }
    int[] wish = IntStream.range(0, transactions.size()).map(transactions::completed).toArray();
    int[] order =
        Arrays.stream(new InitialTopologicalOrder(view, wish).states())
            .filter(reads::happened)
            .toArray();
    Isolation committed = new Isolation(Isolation.Level.READ_COMMITTED, isolation.order());
    return new CommitOrderCheck(transactions, committed, reads::happened).pass(order)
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
      graph.edge(before, transaction, DependencyGraph.PROCESS, 0);
    }
    for (int step = steps.start(transaction); step < steps.start(transaction + 1); step++) {
      int key = steps.key(step);
      if (reads.source(step) >= 0) {
        graph.edge(reads.source(step), transaction, DependencyGraph.WR, key);
      } else if (transactions.areLists() && !steps.reads(step)) {
        int version = Math.min(reads.version(step), reads.firstVersion(key + 1));
        if (version > reads.firstVersion(key)) {
          graph.edge(reads.appender(version - 1), transaction, DependencyGraph.WW, key);
        }
      }
    }
  }

  /**
   * Adds what each transaction has seen, the least first, so that a violation gets its weakest
   * name.
   */
  private IsolationResult check(int[] order, BooleanSupplier isOver) {
    seeSources(order);
    Optional<FoundAnomaly> found =
        violation(
            AnomalyType.Kind.FRACTURED_READ,
            Isolation.Order.NONE,
            "of which it read another write");
    if (found.isEmpty() && isolation.order() == Isolation.Order.SESSION) {
      seeOwnProcess(order);
      found =
          violation(
              AnomalyType.Kind.FRACTURED_READ,
              Isolation.Order.SESSION,
              "which was before it in its process");
    }
    if (found.isEmpty() && isolation.level() == Isolation.Level.CAUSAL) {
      CausalPast past = new CausalPast(transactions, reads, order, previous);
      for (int last : lastOfProcess.values()) {
        if (isOver.getAsBoolean() && missingRead == NOBODY) {
          return new IsolationResult.Undecided(UniqueValueHistoryChecker.LATE);
        }
        past.ofProcess(last, this::see);
      }
      found =
          violation(
              AnomalyType.Kind.CAUSALITY_VIOLATION,
              Isolation.Order.SESSION,
              "which it had seen through others");
    }
    return found.isPresent()
        ? new IsolationResult.Broken(List.of(found.get()))
        : new IsolationResult.Valid();
  }

  /** A transaction has seen those whose writes it read. */
  private void seeSources(int[] order) {
    int[] readOf = new int[transactions.keys()];
    int[] seenBy = new int[transactions.size()];
    Arrays.fill(readOf, NOBODY);
    Arrays.fill(seenBy, NOBODY);
    for (int reader : order) {
      int first = steps.start(reader);
      int end = steps.start(reader + 1);
      int keys = 0;
      for (int step = first; step < end; step++) {
        if (reads.source(step) != ReadSources.NONE) {
          readOf[steps.key(step)] = step;
          keys++;
        }
      }
      // Read committed has covered a transaction that reads one key only.
      for (int step = first; step < end && keys > 1; step++) {
        if (reads.source(step) >= 0 && !transactions.areLists()) {
          seeWrites(reads.source(step), reader, readOf, seenBy);
        } else if (reads.source(step) >= 0) {
          for (int version = reads.firstVersion(steps.key(step));
              version < reads.version(step);
              version++) {
            seeWrites(reads.appender(version), reader, readOf, seenBy);
          }
        }
      }
    }
  }

  private void seeWrites(int writer, int reader, int[] readOf, int[] seenBy) {
    if (seenBy[writer] == reader) {
      return;
    }
    seenBy[writer] = reader;
    for (int step = steps.start(writer); step < steps.start(writer + 1); step++) {
      int read = steps.reads(step) ? NOBODY : readOf[steps.key(step)];
      if (read != NOBODY && steps.transaction(read) == reader) {
        see(read, step);
      }
    }
  }

  /** A transaction has seen those before it in its process. */
  private void seeOwnProcess(int[] order) {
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
          see(step, lastWrite[known]);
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
  private void see(int read, int write) {
    int source = reads.source(read);
    boolean isMissed =
        transactions.areLists()
            ? reads.version(write) >= reads.version(read)
            : source == ReadSources.INITIAL;
    if (isMissed && missingRead == NOBODY) {
      missingRead = read;
      missedWrite = write;
    } else if (!isMissed && !transactions.areLists() && steps.transaction(write) != source) {
      graph.edge(steps.transaction(write), source, DependencyGraph.SEEN, read);
      hasNewEdges = true;
    }
  }

  /**
   * @param how words for the way in which a transaction has seen the write that it misses
   */
  private Optional<FoundAnomaly> violation(
      AnomalyType.Kind kind, Isolation.Order order, String how) {
    AnomalyText text = new AnomalyText(transactions);
    if (missingRead != NOBODY) {
      int reader = steps.transaction(missingRead);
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
              text.ofMissed(missingRead, writer, how)));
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

  /** The fewest transactions through which one has seen another; for reports. */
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
    // Of several transactions in a row of one process, the first and the last are enough.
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

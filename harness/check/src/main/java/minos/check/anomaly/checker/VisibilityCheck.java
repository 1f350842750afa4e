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
 *
 * <p>A step is one read or write of a transaction. The source of a read is the transaction that
 * wrote its value. It is negative for a read of the initial value, and for a step without a source;
 * see {@link ReadSources}. For lists, a <em>version</em> is an index into the observed appends: an
 * append has its own index, and a read the index after the last append that it saw.
 */
final class VisibilityCheck {
  private static final int NONE = -1;

  /** After so many orders that break the causal rule, one round finds all its constraints. */
  private static final int SHORT_ROUNDS_MAX = 6;

  private final Transactions transactions;
  private final StepColumns steps;
  private final Isolation isolation;
  private final ReadSources readSources;
  private final DependencyGraph.Builder graph;

  /** Each transaction's predecessor in its process, if session order applies. */
  private final int[] previousInProcess;

  private final Map<Integer, Integer> lastTxnByProcess = new TreeMap<>();

  /** A read that misses a visible write under every version order. */
  private int staleRead = NONE;

  /** The write that {@link #staleRead} misses. */
  private int missedWrite;

  /** Whether visibility edges were added since the last search for a cycle. */
  private boolean hasNewEdges;

  /** Whether this round of the causal rule has found a constraint that its order breaks. */
  private boolean isOrderBroken;

  private VisibilityCheck(Transactions transactions, Isolation isolation, ReadSources readSources) {
    this.transactions = transactions;
    this.isolation = isolation;
    this.readSources = readSources;
    steps = transactions.steps();
    graph = new DependencyGraph.Builder(transactions.size());
    previousInProcess = new int[transactions.size()];
    Arrays.fill(previousInProcess, NONE);
  }

  /**
   * Returns the result; empty if the history violates read committed or a transaction contradicts
   * itself, since the dependency check explains those cases.
   */
  static Optional<IsolationResult> run(
      Transactions transactions, Isolation isolation, BooleanSupplier isTimedOut) {
    if (!Isolation.all().contains(isolation)) {
      return Optional.of(
          new IsolationResult.Undecided(
              "Not checked: Minos has no check for this level with this order."));
    }
    ReadSources readSources = new ReadSources(transactions);
    if (!readSources.isWellFormed()) {
      return Optional.empty();
    }
    VisibilityCheck check = new VisibilityCheck(transactions, isolation, readSources);
    return check.readCommittedOrder().map(order -> check.applyRules(order, isTimedOut));
  }

  /** An order of commits that satisfies read committed; empty if none was found. */
  private Optional<int[]> readCommittedOrder() {
    for (int transaction = 0; transaction < transactions.size(); transaction++) {
      if (readSources.tookEffect(transaction)) {
        addDependencies(transaction);
      }
    }
    FilteredDependencyGraph view = buildGraph();
    if (view.hasCycle()) {
      return Optional.empty();
    }
    int[] order = sort(view);
    Isolation readCommitted = new Isolation(Isolation.Level.READ_COMMITTED, isolation.order());
    return new CommitOrderCheck(transactions, readCommitted, readSources::tookEffect).accepts(order)
        ? Optional.of(order)
        : Optional.empty();
  }

  /** Sorts the transactions that took effect by an acyclic graph, and else by their completion. */
  private int[] sort(FilteredDependencyGraph view) {
    int[] priorities =
        IntStream.range(0, transactions.size()).map(transactions::completedAt).toArray();
    return Arrays.stream(new InitialTopologicalOrder(view, priorities).sortStates())
        .filter(readSources::tookEffect)
        .toArray();
  }

  private FilteredDependencyGraph buildGraph() {
    return new FilteredDependencyGraph(
        graph.build(), DependencyGraph.DATA | DependencyGraph.PROCESS, /* hasSnapshots= */ false);
  }

  private void addDependencies(int transaction) {
    Integer previous =
        isolation.order() == Isolation.Order.NONE
            ? null
            : lastTxnByProcess.put(transactions.process(transaction), transaction);
    if (previous != null) {
      previousInProcess[transaction] = previous;
      graph.addEdge(previous, transaction, DependencyGraph.PROCESS, /* key= */ 0);
    }
    for (int step = steps.firstStep(transaction); step < steps.endOfSteps(transaction); step++) {
      int key = steps.key(step);
      if (readSources.source(step) >= 0) {
        graph.addEdge(readSources.source(step), transaction, DependencyGraph.WR, key);
      } else if (transactions.hasListValues() && !steps.isRead(step)) {
        // An append follows the previous one. If nobody read it, it follows the last one read.
        int endOfKeyVersions = readSources.firstVersion(key + 1);
        int version = Math.min(readSources.version(step), endOfKeyVersions);
        if (version > readSources.firstVersion(key)) {
          graph.addEdge(readSources.appender(version - 1), transaction, DependencyGraph.WW, key);
        }
      }
    }
  }

  /**
   * Applies the visibility rules from weakest to strongest, and reports the first violated rule.
   */
  private IsolationResult applyRules(int[] order, BooleanSupplier isTimedOut) {
    markSourcesVisible(order);
    Optional<FoundAnomaly> violation =
        findViolation(
            AnomalyType.Kind.FRACTURED_READ,
            Isolation.Order.NONE,
            "although it read another write of that transaction");
    if (violation.isEmpty() && isolation.order() == Isolation.Order.SESSION) {
      markSessionVisible(order);
      violation =
          findViolation(
              AnomalyType.Kind.FRACTURED_READ,
              Isolation.Order.SESSION,
              "which ran earlier in the same process");
    }
    if (violation.isEmpty() && isolation.level() == Isolation.Level.CAUSAL) {
      return applyCausalRule(isTimedOut);
    }
    return violation.isPresent()
        ? new IsolationResult.Violated(List.of(violation.get()))
        : new IsolationResult.Valid();
  }

  /**
   * Applies the rule that a transaction sees all that its visible transactions saw. Each timeout
   * begins a new process, so all its constraints would take quadratic time. An order of commits can
   * only break those between nearby transactions, though. So each round sorts the transactions by
   * the known constraints and looks for these, until the order breaks none.
   */
  private IsolationResult applyCausalRule(BooleanSupplier isTimedOut) {
    for (int round = 0; ; round++) {
      boolean isComplete = round == SHORT_ROUNDS_MAX;
      CausalPast past =
          new CausalPast(
              transactions, readSources, sort(buildGraph()), previousInProcess, isComplete);
      isOrderBroken = false;
      for (int lastTxn : lastTxnByProcess.values()) {
        if (isTimedOut.getAsBoolean() && staleRead == NONE) {
          return new IsolationResult.Undecided(UniqueValueHistoryChecker.TIMEOUT_REASON);
        }
        past.visitProcess(
            lastTxn,
            (read, write) -> {
              isOrderBroken |= past.contradictsOrder(read, write);
              markVisible(read, write);
            });
      }
      Optional<FoundAnomaly> violation =
          findViolation(
              AnomalyType.Kind.CAUSALITY_VIOLATION,
              Isolation.Order.SESSION,
              "which it had seen through others");
      if (violation.isPresent()) {
        return new IsolationResult.Violated(List.of(violation.get()));
      }
      if (isComplete || !isOrderBroken) {
        return new IsolationResult.Valid();
      }
    }
  }

  /** Applies the rule that a transaction sees every transaction that it read from. */
  private void markSourcesVisible(int[] order) {
    int[] readByKey = new int[transactions.keyCount()];
    int[] lastReaderByWriter = new int[transactions.size()];
    Arrays.fill(readByKey, NONE);
    Arrays.fill(lastReaderByWriter, NONE);
    for (int reader : order) {
      int first = steps.firstStep(reader);
      int end = steps.endOfSteps(reader);
      int readKeyCount = 0;
      for (int step = first; step < end; step++) {
        if (readSources.source(step) != ReadSources.NO_SOURCE) {
          readByKey[steps.key(step)] = step;
          readKeyCount++;
        }
      }
      // The read-committed check already covers single-key readers.
      for (int step = first; step < end && readKeyCount > 1; step++) {
        if (readSources.source(step) < 0) {
          continue;
        }
        if (!transactions.hasListValues()) {
          markWritesVisible(readSources.source(step), reader, readByKey, lastReaderByWriter);
        } else {
          for (int version = readSources.firstVersion(steps.key(step));
              version < readSources.version(step);
              version++) {
            markWritesVisible(readSources.appender(version), reader, readByKey, lastReaderByWriter);
          }
        }
      }
    }
  }

  /**
   * Marks the writer's writes as visible to the reader's reads of the same keys.
   *
   * @param readByKey the latest read of each key, which may belong to an earlier reader
   * @param lastReaderByWriter for each writer, the last reader for which this was done
   */
  private void markWritesVisible(
      int writer, int reader, int[] readByKey, int[] lastReaderByWriter) {
    if (lastReaderByWriter[writer] == reader) {
      return;
    }
    lastReaderByWriter[writer] = reader;
    for (int step = steps.firstStep(writer); step < steps.endOfSteps(writer); step++) {
      int read = steps.isRead(step) ? NONE : readByKey[steps.key(step)];
      if (read != NONE && steps.transaction(read) == reader) {
        markVisible(read, step);
      }
    }
  }

  /** Applies the rule that a transaction sees the earlier transactions of its process. */
  private void markSessionVisible(int[] order) {
    DenseNumbering processKeyIds = new DenseNumbering();
    int[] lastWriteByProcessKey = new int[steps.size()];
    for (int transaction : order) {
      long processBits = (long) transactions.process(transaction) << 32;
      int end = steps.endOfSteps(transaction);
      for (int step = steps.firstStep(transaction); step < end; step++) {
        int processKeyId =
            readSources.source(step) == ReadSources.NO_SOURCE
                ? NONE
                : processKeyIds.find(processBits | steps.key(step));
        if (processKeyId >= 0) {
          markVisible(step, lastWriteByProcessKey[processKeyId]);
        }
      }
      for (int step = steps.firstStep(transaction); step < end; step++) {
        if (!steps.isRead(step)) {
          lastWriteByProcessKey[processKeyIds.intern(processBits | steps.key(step))] = step;
        }
      }
    }
  }

  /** Records that the reading transaction has seen this write to the same key. */
  private void markVisible(int read, int write) {
    int source = readSources.source(read);
    boolean isMissed =
        transactions.hasListValues()
            ? readSources.version(write) >= readSources.version(read)
            : source == ReadSources.INITIAL;
    if (isMissed && staleRead == NONE) {
      staleRead = read;
      missedWrite = write;
    } else if (!isMissed && !transactions.hasListValues() && steps.transaction(write) != source) {
      // The read returned another value, so the visible write must be the older one.
      graph.addEdge(steps.transaction(write), source, DependencyGraph.VISIBILITY, read);
      hasNewEdges = true;
    }
  }

  /**
   * Finds a stale read, or a cycle through the visibility edges added so far.
   *
   * @param howSeen a phrase that says why the missed write is visible to the reader
   */
  private Optional<FoundAnomaly> findViolation(
      AnomalyType.Kind kind, Isolation.Order order, String howSeen) {
    AnomalyText text = new AnomalyText(transactions);
    if (staleRead != NONE) {
      int reader = steps.transaction(staleRead);
      int writer = steps.transaction(missedWrite);
      List<Integer> involved =
          Stream.concat(visibilityChain(writer, reader).stream(), Stream.of(writer, reader))
              .distinct()
              .toList();
      return Optional.of(
          new FoundAnomaly(
              new AnomalyType(kind, order),
              involved,
              reader,
              text.explainMissedWrite(staleRead, writer, howSeen)));
    }
    List<Cycle> cycles =
        hasNewEdges
            ? new CycleSearch(buildGraph(), DependencyGraph.RW).findCycles(/* maxCycles= */ 1)
            : List.of();
    hasNewEdges = false;
    return cycles.stream()
        .findFirst()
        .map(cycle -> {
          // Only VISIBILITY edges have the RW bit here. Their key field holds the step of the read.
          List<Integer> readers =
              cycle.links().stream()
                  .filter(Cycle.Link::isRw)
                  .map(link -> steps.transaction(link.key()))
                  .toList();
          Isolation.Order requiredOrder =
              order == Isolation.Order.NONE ? cycle.anomalyType().order() : order;
          return new FoundAnomaly(
              new AnomalyType(kind, requiredOrder),
              Stream.concat(cycle.transactions().stream(), readers.stream()).distinct().toList(),
              transactions.lastToEnd(readers),
              text.explain(cycle));
        });
  }

  /**
   * The shortest chain of transactions that makes the writer visible to the reader; for reports.
   */
  private List<Integer> visibilityChain(int writer, int reader) {
    Map<Integer, Integer> seenBy = new HashMap<>(Map.of(reader, reader));
    Deque<Integer> queue = new ArrayDeque<>(List.of(reader));
    while (!queue.isEmpty() && !seenBy.containsKey(writer)) {
      int next = queue.remove();
      IntStream.concat(
              IntStream.of(previousInProcess[next]),
              IntStream.range(steps.firstStep(next), steps.endOfSteps(next))
                  .flatMap(this::writersSeenBy))
          .forEach(source -> {
            if (source >= 0 && !seenBy.containsKey(source)) {
              seenBy.put(source, next);
              queue.add(source);
            }
          });
    }
    List<Integer> chain =
        Stream.iterate(writer, txn -> txn != reader, txn -> seenBy.getOrDefault(txn, reader))
            .toList();
    // Shorten each run of transactions from one process to its first and last.
    return IntStream.range(0, chain.size())
        .filter(at -> {
          int txn = chain.get(at);
          int successor = at + 1 < chain.size() ? chain.get(at + 1) : reader;
          boolean startsRun = at == 0 || previousInProcess[txn] != chain.get(at - 1);
          boolean endsRun = previousInProcess[successor] != txn;
          return startsRun || endsRun;
        })
        .mapToObj(chain::get)
        .toList();
  }

  private IntStream writersSeenBy(int step) {
    return transactions.hasListValues() && readSources.source(step) >= 0
        ? IntStream.range(readSources.firstVersion(steps.key(step)), readSources.version(step))
            .map(readSources::appender)
        : IntStream.of(readSources.source(step));
  }
}

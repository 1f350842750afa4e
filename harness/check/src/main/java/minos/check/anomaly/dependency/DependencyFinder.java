package minos.check.anomaly.dependency;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import minos.check.anomaly.AnomalyType;
import minos.check.anomaly.FoundAnomaly;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.Isolation.Order;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.transaction.MicroOp;
import minos.check.anomaly.transaction.RecordedTransaction;
import minos.check.anomaly.transaction.TransactionKeyEffect;
import minos.check.anomaly.transaction.Transactions;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Finds the dependencies between transactions, and the non-cycle anomalies.
 *
 * <p>Every edge holds in all read-committed executions that could produce this history. There are
 * O(steps * log(writers per key)) edges, where a step is a read or write. A read is external if it
 * sees a value from before its transaction's own writes.
 */
public abstract class DependencyFinder {
  final Transactions transactions;
  final DependencyGraph.Builder graph;
  final List<FoundAnomaly> anomalies = new ArrayList<>();

  /**
   * The transactions of unknown outcome that certainly committed, since other transactions read
   * their writes.
   */
  final Set<Integer> observedWriters = new HashSet<>();

  /** The writes whose order the dependencies leave open, by key. */
  final List<UnorderedWrites> unorderedWrites = new ArrayList<>();

  /** For each transaction, its reads and writes by key. */
  final List<Collection<TransactionKeyEffect>> accesses;

  /** Under cursor stability, a read may be stale unless its transaction then writes the key. */
  private boolean isCursorStability;

  /** Under prefix consistency, two concurrent transactions may both write the same key. */
  boolean allowsWriteConflicts;

  DependencyFinder(Transactions transactions) {
    this.transactions = transactions;
    graph = new DependencyGraph.Builder(transactions.size());
    accesses =
        transactions.all().stream()
            .map(transaction ->
                TransactionKeyEffect.allOf(transaction, transactions.hasListValues()))
            .toList();
  }

  /**
   * The dependencies of a history.
   *
   * @param graph the graph of all transactions that may have committed
   * @param anomalies the non-cycle anomalies
   * @param unorderedWrites writes whose order the graph leaves open
   * @param observedWriters transactions of unknown outcome whose writes were read; without dirty
   *     reads, they committed
   */
  public record Result(
      DependencyGraph graph,
      List<FoundAnomaly> anomalies,
      List<UnorderedWrites> unorderedWrites,
      Set<Integer> observedWriters) {}

  public static Result find(Transactions transactions, Isolation isolation) {
    Order order = isolation.order();
    DependencyFinder finder =
        transactions.hasListValues()
            ? new ListDependencyFinder(transactions)
            : new RegisterDependencyFinder(transactions, order);
    finder.isCursorStability = isolation.level() == Isolation.Level.CURSOR_STABILITY;
    finder.allowsWriteConflicts = isolation.level() == Isolation.Level.PREFIX;
    finder.findInternalAnomalies();
    finder.findLostUpdates();
    finder.addDataEdges();
    if (order != Order.NONE) {
      finder.addProcessEdges();
    }
    if (order == Order.REALTIME) {
      finder.addRealTimeEdges();
    }
    return new Result(
        finder.graph.build(), finder.anomalies, finder.unorderedWrites, finder.observedWriters);
  }

  /** Adds the write-write, write-read and read-write (rw) edges. */
  abstract void addDataEdges();

  /** Whether to add rw edges from this read to later writers of the key. */
  boolean hasAntiDependencies(TransactionKeyEffect access) {
    return access.hasExternalRead() && (!isCursorStability || access.writes());
  }

  /** Whether the transaction certainly committed. */
  boolean certainlyCommitted(RecordedTransaction transaction) {
    return transaction.isCommitted() || observedWriters.contains(transaction.number());
  }

  /** Receives each read, and how often its transaction has already written the key. */
  interface ReadVisitor {
    void visit(MicroOp read, int ownWriteCount);
  }

  static void forEachRead(RecordedTransaction transaction, ReadVisitor visitor) {
    List<MicroOp> steps = transaction.steps();
    for (int at = 0; at < steps.size(); at++) {
      MicroOp read = steps.get(at);
      if (read.isRead()) {
        int ownWriteCount = 0;
        for (int before = 0; before < at; before++) {
          ownWriteCount += steps.get(before).writes(read.key()) ? 1 : 0;
        }
        visitor.visit(read, ownWriteCount);
      }
    }
  }

  String keyName(int key) {
    return String.valueOf(transactions.keyName(key));
  }

  Reason describe(int transaction) {
    return transactions.describe(transaction);
  }

  /**
   * Reports an anomalous read.
   *
   * @param why a string or {@link Reason} that completes "T read x as 1, ..."
   * @param others the other transactions involved
   */
  void report(
      AnomalyType.Kind kind,
      int reader,
      int key,
      @Nullable Object value,
      Object why,
      Integer... others) {
    Reason read =
        Reason.format(
            "%s read %s as %s, ", describe(reader), keyName(key), Objects.toString(value, "nil"));
    anomalies.add(FoundAnomaly.of(kind, Reason.of(read, why), reader, others));
  }

  private void findInternalAnomalies() {
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        if (access.contradictsItself()) {
          boolean violatesCursor = isCursorStability && access.writesAfterReadingTwoValues();
          anomalies.add(
              FoundAnomaly.of(
                  violatesCursor ? AnomalyType.Kind.G_CURSOR : AnomalyType.Kind.INTERNAL,
                  Reason.of(
                      describe(transaction.number()),
                      " ",
                      access.describeContradiction(keyName(access.key()))),
                  transaction.number()));
        }
      }
    }
  }

  private record Version(int key, @Nullable Object value) {}

  /**
   * Finds transactions that read the same version of a key and then wrote the key; at most one may
   * commit.
   */
  private void findLostUpdates() {
    Map<Version, List<Integer>> updates = new HashMap<>();
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        if (transaction.isCommitted() && access.hasExternalRead() && access.writes()) {
          Version version = new Version(access.key(), access.externalValue());
          updates.computeIfAbsent(version, none -> new ArrayList<>()).add(transaction.number());
        }
      }
    }
    updates.forEach((version, updaters) -> {
      if (updaters.size() > 1) {
        anomalies.add(lostUpdate(version, updaters));
      }
    });
  }

  private FoundAnomaly lostUpdate(Version version, List<Integer> updaters) {
    String more = updaters.size() == 2 ? "" : " (and %d more)".formatted(updaters.size() - 2);
    return FoundAnomaly.of(
        AnomalyType.Kind.LOST_UPDATE,
        Reason.format(
            "%s and %s%s all read %s as %s and then wrote a new value, so at least one of them"
                + " overwrote a write that it had not read",
            describe(updaters.get(0)),
            describe(updaters.get(1)),
            more,
            keyName(version.key()),
            version.value() == null ? "nil" : version.value()),
        updaters.get(1),
        updaters.get(0));
  }

  private void addProcessEdges() {
    Map<Integer, Integer> lastByProcess = new HashMap<>();
    for (RecordedTransaction transaction : transactions.all()) {
      if (!transaction.isAborted()) {
        Integer previous = lastByProcess.put(transaction.process(), transaction.number());
        if (previous != null) {
          graph.addEdge(previous, transaction.number(), DependencyGraph.PROCESS, /* key= */ 0);
        }
      }
    }
  }

  /**
   * Adds real-time edges through a chain of auxiliary nodes, one per completed transaction. This
   * avoids an edge for every pair of transactions.
   */
  private void addRealTimeEdges() {
    int[] completed = transactions.committedInCompletionOrder();
    int nextCompleted = 0;
    int chainTail = -1;
    for (RecordedTransaction transaction : transactions.all()) {
      while (nextCompleted < completed.length
          && transactions.get(completed[nextCompleted]).completedAt() < transaction.invokedAt()) {
        int auxiliaryNode = graph.addAuxiliaryNode();
        graph.addEdge(
            completed[nextCompleted++], auxiliaryNode, DependencyGraph.REALTIME, /* key= */ 0);
        if (chainTail >= 0) {
          graph.addEdgeFromAuxiliary(chainTail, auxiliaryNode);
        }
        chainTail = auxiliaryNode;
      }
      if (chainTail >= 0 && !transaction.isAborted()) {
        graph.addEdgeFromAuxiliary(chainTail, transaction.number());
      }
    }
  }

  static int[] sortedDistinct(Collection<Integer> numbers) {
    return numbers.stream().mapToInt(Integer::intValue).distinct().sorted().toArray();
  }

  /**
   * Writes to one key whose order is at least partly unknown.
   *
   * @param writers the writer of each version except the initial one
   * @param readers for each writer, the transactions that read its version
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record UnorderedWrites(int key, int[] writers, int[][] readers) {
    static UnorderedWrites withoutReaders(int key, int[] writers) {
      return new UnorderedWrites(key, writers, new int[writers.length][0]);
    }
  }
}

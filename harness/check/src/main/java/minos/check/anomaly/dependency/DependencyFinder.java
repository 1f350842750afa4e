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
 * Finds the dependencies between transactions, and the anomalies that are visible without a cycle
 * of dependencies.
 *
 * <p>Every edge holds in each execution that can have produced this history, unless the execution
 * violates read committed anyway. The number of edges is about the number of operations in
 * transactions, times the logarithm of the number of writers of a key.
 */
public abstract class DependencyFinder {
  final Transactions transactions;
  final DependencyGraph.Builder graph;
  final List<FoundAnomaly> found = new ArrayList<>();

  /**
   * The transactions of unknown outcome that certainly committed, since other transactions read
   * their writes.
   */
  final Set<Integer> seen = new HashSet<>();

  /** The versions of keys whose order does not follow from the dependencies. */
  final List<UnorderedWrites> unordered = new ArrayList<>();

  /** For each transaction, its reads and writes by key. */
  final List<Collection<TransactionKeyEffect>> accesses;

  /** Whether a read must be current only if its transaction then writes the key. */
  private boolean isOfCursors;

  /**
   * Whether a transaction may commit after one that its snapshot lacks and that wrote the same key.
   */
  boolean letsWritesOverlap;

  DependencyFinder(Transactions transactions) {
    this.transactions = transactions;
    graph = new DependencyGraph.Builder(transactions.size());
    accesses =
        transactions.all().stream()
            .map(transaction -> TransactionKeyEffect.of(transaction, transactions.areLists()))
            .toList();
  }

  /**
   * @param graph of all transactions that may have committed
   * @param found anomalies that need no cycle
   * @param unordered versions whose order does not follow from the graph
   * @param seen transactions of unknown outcome that committed, unless dirty reads are allowed
   */
  public record Result(
      DependencyGraph graph,
      List<FoundAnomaly> found,
      List<UnorderedWrites> unordered,
      Set<Integer> seen) {}

  public static Result of(Transactions transactions, Isolation isolation) {
    Order order = isolation.order();
    DependencyFinder dependencies =
        transactions.areLists()
            ? new ListDependencyFinder(transactions)
            : new RegisterDependencyFinder(transactions, order);
    dependencies.isOfCursors = isolation.level() == Isolation.Level.CURSOR_STABILITY;
    dependencies.letsWritesOverlap = isolation.level() == Isolation.Level.PREFIX;
    dependencies.contradictions();
    dependencies.lostUpdates();
    dependencies.ofData();
    if (order != Order.NONE) {
      dependencies.ofProcesses();
    }
    if (order == Order.REALTIME) {
      dependencies.ofRealTime();
    }
    return new Result(
        dependencies.graph.build(), dependencies.found, dependencies.unordered, dependencies.seen);
  }

  abstract void ofData();

  /** Whether a transaction must come before those that overwrote what it found. */
  boolean isBound(TransactionKeyEffect access) {
    return access.finds() && (!isOfCursors || access.writes());
  }

  /** Whether the transaction certainly committed. */
  boolean happened(RecordedTransaction transaction) {
    return transaction.isCommitted() || seen.contains(transaction.number());
  }

  /** Called for each read, with the number of earlier writes of the transaction to the same key. */
  interface ReadVisitor {
    void visit(MicroOp read, int own);
  }

  static void eachRead(RecordedTransaction transaction, ReadVisitor visitor) {
    List<MicroOp> steps = transaction.steps();
    for (int at = 0; at < steps.size(); at++) {
      MicroOp read = steps.get(at);
      if (read.reads()) {
        int own = 0;
        for (int before = 0; before < at; before++) {
          own += steps.get(before).writes(read.key()) ? 1 : 0;
        }
        visitor.visit(read, own);
      }
    }
  }

  String keyName(int key) {
    return String.valueOf(transactions.key(key));
  }

  Reason where(int transaction) {
    return transactions.describe(transaction);
  }

  /**
   * Reports an anomaly that a read shows.
   *
   * @param why the text or {@link Reason} that follows the value in the sentence
   * @param others further transactions that show it
   */
  void report(
      AnomalyType.Kind kind,
      int reader,
      int key,
      @Nullable Object value,
      Object why,
      Integer... others) {
    Reason read =
        Reason.of("%s read %s as %s, ")
            .formatted(where(reader), keyName(key), Objects.toString(value, "nil"));
    found.add(FoundAnomaly.of(kind, Reason.of(read, why), reader, others));
  }

  private void contradictions() {
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        if (access.contradictsItself()) {
          found.add(
              FoundAnomaly.of(
                  isOfCursors && access.updatesTwoVersions()
                      ? AnomalyType.Kind.G_CURSOR
                      : AnomalyType.Kind.INTERNAL,
                  Reason.of(
                      where(transaction.number()),
                      " ",
                      access.contradiction(keyName(access.key()))),
                  transaction.number()));
        }
      }
    }
  }

  private record Version(int key, @Nullable Object value) {}

  /**
   * Finds transactions that read the same version of a key and then wrote it: only one of them can
   * be right.
   */
  private void lostUpdates() {
    Map<Version, List<Integer>> updates = new HashMap<>();
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        if (transaction.isCommitted() && access.finds() && access.writes()) {
          Version version = new Version(access.key(), access.found());
          updates.computeIfAbsent(version, none -> new ArrayList<>()).add(transaction.number());
        }
      }
    }
    updates.forEach((version, updaters) -> {
      if (updaters.size() > 1) {
        found.add(lostUpdate(version, updaters));
      }
    });
  }

  private FoundAnomaly lostUpdate(Version version, List<Integer> updaters) {
    String more = updaters.size() == 2 ? "" : " (and %d more)".formatted(updaters.size() - 2);
    return FoundAnomaly.of(
        AnomalyType.Kind.LOST_UPDATE,
        Reason.of(
                "%s and %s%s all read %s as %s and then wrote a new value, so at least one of them"
                    + " overwrote a write that it had not read")
            .formatted(
                where(updaters.get(0)),
                where(updaters.get(1)),
                more,
                keyName(version.key()),
                version.value() == null ? "nil" : version.value()),
        updaters.get(1),
        updaters.get(0));
  }

  private void ofProcesses() {
    Map<Integer, Integer> latest = new HashMap<>();
    for (RecordedTransaction transaction : transactions.all()) {
      if (!transaction.isAborted()) {
        Integer before = latest.put(transaction.process(), transaction.number());
        if (before != null) {
          graph.edge(before, transaction.number(), DependencyGraph.PROCESS, 0);
        }
      }
    }
  }

  /**
   * Adds the dependencies of real time through a chain of auxiliary nodes, one for each completed
   * transaction.
   */
  private void ofRealTime() {
    int[] completed = transactions.byCompletion();
    int next = 0;
    int chain = -1;
    for (RecordedTransaction transaction : transactions.all()) {
      while (next < completed.length
          && transactions.get(completed[next]).completed() < transaction.invoked()) {
        int joint = graph.joint();
        graph.edge(completed[next++], joint, DependencyGraph.REALTIME, 0);
        if (chain >= 0) {
          graph.edge(chain, joint, 0, 0);
        }
        chain = joint;
      }
      if (chain >= 0 && !transaction.isAborted()) {
        graph.edge(chain, transaction.number(), 0, 0);
      }
    }
  }

  static int[] sorted(Collection<Integer> numbers) {
    return numbers.stream().mapToInt(Integer::intValue).distinct().sorted().toArray();
  }
}

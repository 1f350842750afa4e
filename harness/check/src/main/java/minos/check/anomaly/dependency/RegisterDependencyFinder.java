package minos.check.anomaly.dependency;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import minos.check.anomaly.AnomalyType.Kind;
import minos.check.anomaly.Isolation.Order;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.transaction.MicroOp;
import minos.check.anomaly.transaction.RecordedTransaction;
import minos.check.anomaly.transaction.TransactionKeyEffect;
import minos.check.anomaly.transaction.Transactions;
import minos.check.anomaly.transaction.Transactions.Write;
import minos.check.proof.Reason;

/**
 * Finds the dependencies between transactions on registers. Little is known of the order of
 * versions: the initial one comes first; a transaction's write comes after the version that it
 * read; and if the order of processes or real time counts, a write comes after all versions known
 * before it. The rest is left as {@link UnorderedWrites}.
 */
final class RegisterDependencyFinder extends DependencyFinder {
  private final Order order;

  RegisterDependencyFinder(Transactions transactions, Order order) {
    super(transactions);
    this.order = order;
  }

  /** Readers of one version of a key. */
  private static final class Version {
    private final List<Integer> readers = new ArrayList<>();

    /** Transactions that read this version and then wrote the key. */
    private final List<Integer> updaters = new ArrayList<>();
  }

  /** Versions of one key. */
  private static final class KeyVersions {
    private final Version initial = new Version();

    /** Versions by writer, in order of invocation, for writes that certainly happened. */
    private final TreeMap<Integer, Version> written = new TreeMap<>();
  }

  @Override
  void addDataEdges() {
    for (RecordedTransaction transaction : transactions.all()) {
      eachRead(transaction, (read, ownWrites) -> addWrEdge(transaction.number(), read, ownWrites));
    }
    Map<Integer, KeyVersions> keys = new HashMap<>();
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        KeyVersions key = keys.computeIfAbsent(access.key(), none -> new KeyVersions());
        if (access.writes() && tookEffect(transaction)) {
          key.written.put(transaction.number(), new Version());
        }
      }
    }
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        if (hasAntiDependencies(access)) {
          addReader(access, transaction.number(), Objects.requireNonNull(keys.get(access.key())));
        }
      }
    }
    keys.forEach(this::addKeyEdges);
  }

  /** Adds the dependency of a read on the transaction that wrote the value. */
  private void addWrEdge(int reader, MicroOp read, int ownWrites) {
    int key = read.key();
    Object value = read.value();
    Optional<Write> write = transactions.writer(key, value);
    if (transactions.isInitial(key, value)) {
      return;
    }
    if (write.isEmpty()) {
      report(Kind.GARBAGE_READ, reader, key, value, "but nobody ever wrote that");
      return;
    }
    int writer = write.get().transaction();
    if (writer == reader) {
      if (write.get().index() >= ownWrites) {
        report(Kind.FUTURE_READ, reader, key, value, "but wrote that itself only later");
      }
    } else if (transactions.get(writer).isAborted()) {
      Reason why =
          Reason.of(
              "but ", describe(writer), " wrote that", transactions.lateWriteHint(writer, reader));
      report(Kind.G1A, reader, key, value, why, writer);
    } else {
      observedWriters.add(writer);
      graph.addEdge(writer, reader, DependencyGraph.WR, key);
      if (!write.get().last()) {
        report(
            Kind.G1B,
            reader,
            key,
            value,
            Reason.of("but ", describe(writer), " wrote that and then overwrote it"),
            writer);
      }
    }
  }

  private void addReader(TransactionKeyEffect access, int reader, KeyVersions key) {
    Object value = access.externalValue();
    Version version = key.initial;
    if (!transactions.isInitial(access.key(), value)) {
      Optional<Write> write = transactions.writer(access.key(), value);
      version = write.map(known -> key.written.get(known.transaction())).orElse(null);
    }
    if (version != null) {
      version.readers.add(reader);
      if (access.writes()) {
        version.updaters.add(reader);
      }
    }
  }

  private void addKeyEdges(int keyId, KeyVersions key) {
    int[] writers = sorted(key.written.keySet());
    RangeEdgeBuilder toWriters = new RangeEdgeBuilder(graph, writers);
    key.initial.readers.forEach(reader -> toWriters.addEdges(reader, 0, DependencyGraph.RW, keyId));
    for (Version version : key.written.values()) {
      RangeEdgeBuilder updaters = new RangeEdgeBuilder(graph, sorted(version.updaters));
      version.readers.forEach(reader -> updaters.addEdges(reader, 0, DependencyGraph.RW, keyId));
    }
    if (order == Order.REALTIME) {
      orderByRealTime(keyId, key, writers, toWriters);
    }
    if (order != Order.NONE) {
      orderByProcess(keyId, key);
    }
    int[][] readers =
        key.written.values().stream().map(version -> sorted(version.readers)).toArray(int[][]::new);
    if (writers.length > 1) {
      unordered.add(new UnorderedWrites(keyId, writers, readers));
    }
  }

  private void orderByRealTime(
      int keyId, KeyVersions key, int[] writers, RangeEdgeBuilder toWriters) {
    int[] invocations = Arrays.stream(writers).map(transactions::invoked).toArray();
    key.written.forEach((writer, version) -> {
      int completed = transactions.get(writer).completed();
      toWriters.addEdges(
          writer,
          firstInvokedAfter(invocations, completed),
          DependencyGraph.WW | DependencyGraph.REALTIME,
          keyId);
      int visibleSince = completed;
      for (int reader : version.readers) {
        visibleSince = Math.min(visibleSince, transactions.get(reader).completed());
      }
      int later = firstInvokedAfter(invocations, visibleSince);
      for (int reader : version.readers) {
        toWriters.addEdges(reader, later, DependencyGraph.RW | DependencyGraph.REALTIME, keyId);
      }
    });
  }

  /** Index of the first writer that began after a completion. */
  private static int firstInvokedAfter(int[] invocations, int completed) {
    return -Arrays.binarySearch(invocations, completed) - 1;
  }

  /**
   * Adds the dependencies of process order: a version that a process writes follows the last
   * version that it read or wrote.
   */
  private void orderByProcess(int keyId, KeyVersions key) {
    Map<Integer, Integer> versionByTransaction = new TreeMap<>();
    key.written.forEach((writer, version) -> {
      versionByTransaction.put(writer, writer);
      version.readers.stream()
          .filter(reader -> !key.written.containsKey(reader))
          .forEach(reader -> versionByTransaction.put(reader, writer));
    });
    Map<Integer, Integer> latest = new HashMap<>();
    Map<Integer, Integer> auxiliaryNodes = new HashMap<>();
    versionByTransaction.forEach((transaction, writer) -> {
      Integer before = latest.put(transactions.get(transaction).process(), writer);
      if (before == null || !transaction.equals(writer) || before.equals(writer)) {
        return;
      }
      Version version = Objects.requireNonNull(key.written.get(before));
      if (!version.readers.isEmpty() && !version.readers.contains(writer)) {
        int auxiliaryNode =
            auxiliaryNodes.computeIfAbsent(before, none -> addNodeAfterReaders(keyId, version));
        graph.addEdge(auxiliaryNode, writer, 0, 0);
      }
    });
  }

  private int addNodeAfterReaders(int keyId, Version version) {
    int auxiliaryNode = graph.addAuxiliaryNode();
    version.readers.forEach(reader ->
        graph.addEdge(reader, auxiliaryNode, DependencyGraph.RW | DependencyGraph.PROCESS, keyId));
    return auxiliaryNode;
  }
}

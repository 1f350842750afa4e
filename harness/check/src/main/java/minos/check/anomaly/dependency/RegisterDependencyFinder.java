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
import minos.check.anomaly.dependency.DependencyFinder.UnorderedWrites;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.transaction.MicroOp;
import minos.check.anomaly.transaction.RecordedTransaction;
import minos.check.anomaly.transaction.TransactionKeyEffect;
import minos.check.anomaly.transaction.Transactions;
import minos.check.anomaly.transaction.Transactions.Write;
import minos.check.proof.Reason;

/**
 * Finds the dependencies between transactions on registers. The version order is only partly known:
 * the initial version comes first; a transaction's write follows the version that it read; and
 * under session or real-time order, a write follows all versions observed earlier. The writes whose
 * order remains open are returned as {@link UnorderedWrites}.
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
    private final TreeMap<Integer, Version> byWriter = new TreeMap<>();
  }

  @Override
  void addDataEdges() {
    for (RecordedTransaction transaction : transactions.all()) {
      forEachRead(
          transaction,
          (read, ownWriteCount) -> addWrEdge(transaction.number(), read, ownWriteCount));
    }
    Map<Integer, KeyVersions> versionsByKey = new HashMap<>();
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        KeyVersions versions =
            versionsByKey.computeIfAbsent(access.key(), none -> new KeyVersions());
        if (access.writes() && certainlyCommitted(transaction)) {
          versions.byWriter.put(transaction.number(), new Version());
        }
      }
    }
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        if (hasAntiDependencies(access)) {
          addReader(
              access,
              transaction.number(),
              Objects.requireNonNull(versionsByKey.get(access.key())));
        }
      }
    }
    versionsByKey.forEach(this::addKeyEdges);
  }

  private void addWrEdge(int reader, MicroOp read, int ownWriteCount) {
    int key = read.key();
    Object value = read.value();
    Optional<Write> write = transactions.findWrite(key, value);
    if (transactions.isInitial(key, value)) {
      return;
    }
    if (write.isEmpty()) {
      report(Kind.GARBAGE_READ, reader, key, value, "but nobody ever wrote that");
      return;
    }
    int writer = write.get().transaction();
    if (writer == reader) {
      if (write.get().index() >= ownWriteCount) {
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
      if (!write.get().isLast()) {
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

  private void addReader(TransactionKeyEffect access, int reader, KeyVersions versions) {
    Object value = access.externalValue();
    Version version = versions.initial;
    if (!transactions.isInitial(access.key(), value)) {
      Optional<Write> write = transactions.findWrite(access.key(), value);
      version = write.map(known -> versions.byWriter.get(known.transaction())).orElse(null);
    }
    if (version != null) {
      version.readers.add(reader);
      if (access.writes()) {
        version.updaters.add(reader);
      }
    }
  }

  private void addKeyEdges(int keyId, KeyVersions versions) {
    int[] writers = sortedDistinct(versions.byWriter.keySet());
    RangeEdgeBuilder edgesToWriters = new RangeEdgeBuilder(graph, writers);
    versions.initial.readers.forEach(
        reader -> edgesToWriters.addEdges(reader, /* fromIndex= */ 0, DependencyGraph.RW, keyId));
    for (Version version : versions.byWriter.values()) {
      RangeEdgeBuilder edgesToUpdaters =
          new RangeEdgeBuilder(graph, sortedDistinct(version.updaters));
      version.readers.forEach(reader ->
          edgesToUpdaters.addEdges(reader, /* fromIndex= */ 0, DependencyGraph.RW, keyId));
    }
    if (order == Order.REALTIME) {
      orderByRealTime(keyId, versions, writers, edgesToWriters);
    }
    if (order != Order.NONE) {
      orderByProcess(keyId, versions);
    }
    int[][] readers =
        versions.byWriter.values().stream()
            .map(version -> sortedDistinct(version.readers))
            .toArray(int[][]::new);
    if (writers.length > 1) {
      unorderedWrites.add(new UnorderedWrites(keyId, writers, readers));
    }
  }

  private void orderByRealTime(
      int keyId, KeyVersions versions, int[] writers, RangeEdgeBuilder edgesToWriters) {
    int[] invocations = Arrays.stream(writers).map(transactions::invokedAt).toArray();
    versions.byWriter.forEach((writer, version) -> {
      int completedAt = transactions.get(writer).completedAt();
      edgesToWriters.addEdges(
          writer,
          firstInvokedAfter(invocations, completedAt),
          DependencyGraph.WW | DependencyGraph.REALTIME,
          keyId);
      // The version exists once its writer or any reader has completed; later writers follow it.
      int visibleSince = completedAt;
      for (int reader : version.readers) {
        visibleSince = Math.min(visibleSince, transactions.get(reader).completedAt());
      }
      int firstLaterWriter = firstInvokedAfter(invocations, visibleSince);
      for (int reader : version.readers) {
        edgesToWriters.addEdges(
            reader, firstLaterWriter, DependencyGraph.RW | DependencyGraph.REALTIME, keyId);
      }
    });
  }

  /** Index of the first writer that began after a completion. */
  private static int firstInvokedAfter(int[] invocations, int completedAt) {
    // A completion is never among the invocations, so the search returns -insertionPoint - 1.
    return -Arrays.binarySearch(invocations, completedAt) - 1;
  }

  /**
   * Adds process-order edges: a process's write follows the last version that the process read or
   * wrote.
   */
  private void orderByProcess(int keyId, KeyVersions versions) {
    // For each transaction, the version that it wrote or, if it wrote none, the one that it read.
    // A version is identified by its writer.
    Map<Integer, Integer> versionWriterByTransaction = new TreeMap<>();
    versions.byWriter.forEach((writer, version) -> {
      versionWriterByTransaction.put(writer, writer);
      version.readers.stream()
          .filter(reader -> !versions.byWriter.containsKey(reader))
          .forEach(reader -> versionWriterByTransaction.put(reader, writer));
    });
    Map<Integer, Integer> lastVersionWriterByProcess = new HashMap<>();
    Map<Integer, Integer> nodeAfterReadersByWriter = new HashMap<>();
    versionWriterByTransaction.forEach((transaction, writer) -> {
      Integer previousVersionWriter =
          lastVersionWriterByProcess.put(transactions.get(transaction).process(), writer);
      boolean onlyReads = !transaction.equals(writer);
      if (previousVersionWriter == null || onlyReads || previousVersionWriter.equals(writer)) {
        return;
      }
      Version version = Objects.requireNonNull(versions.byWriter.get(previousVersionWriter));
      if (!version.readers.isEmpty() && !version.readers.contains(writer)) {
        int auxiliaryNode =
            nodeAfterReadersByWriter.computeIfAbsent(
                previousVersionWriter, none -> addNodeAfterReaders(keyId, version));
        graph.addEdgeFromAuxiliary(auxiliaryNode, writer);
      }
    });
  }

  /** Adds a node that follows all readers, so that a later writer needs only one edge from it. */
  private int addNodeAfterReaders(int keyId, Version version) {
    int auxiliaryNode = graph.addAuxiliaryNode();
    version.readers.forEach(reader ->
        graph.addEdge(reader, auxiliaryNode, DependencyGraph.RW | DependencyGraph.PROCESS, keyId));
    return auxiliaryNode;
  }
}

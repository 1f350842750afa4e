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

    /** Transactions that read it and then wrote the key. */
    private final List<Integer> updaters = new ArrayList<>();
  }

  /** Versions of one key. */
  private static final class Key {
    private final Version initial = new Version();

    /** Versions by writer, in order of invocation, for writes that certainly happened. */
    private final TreeMap<Integer, Version> written = new TreeMap<>();
  }

  @Override
  void ofData() {
    for (RecordedTransaction transaction : transactions.all()) {
      eachRead(transaction, (read, own) -> sees(transaction.number(), read, own));
    }
    Map<Integer, Key> keys = new HashMap<>();
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        Key key = keys.computeIfAbsent(access.key(), none -> new Key());
        if (access.writes() && happened(transaction)) {
          key.written.put(transaction.number(), new Version());
        }
      }
    }
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        if (isBound(access)) {
          finds(access, transaction.number(), Objects.requireNonNull(keys.get(access.key())));
        }
      }
    }
    keys.forEach(this::ofKey);
  }

  /** Adds the dependency of a read on the transaction that wrote the value. */
  private void sees(int reader, MicroOp read, int own) {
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
      if (write.get().place() >= own) {
        report(Kind.FUTURE_READ, reader, key, value, "but wrote that itself only later");
      }
    } else if (transactions.get(writer).isAborted()) {
      Reason why =
          Reason.of("but ", where(writer), " wrote that", transactions.noteIfLater(writer, reader));
      report(Kind.G1A, reader, key, value, why, writer);
    } else {
      seen.add(writer);
      graph.edge(writer, reader, DependencyGraph.WR, key);
      if (!write.get().last()) {
        report(
            Kind.G1B,
            reader,
            key,
            value,
            Reason.of("but ", where(writer), " wrote that and then overwrote it"),
            writer);
      }
    }
  }

  private void finds(TransactionKeyEffect access, int reader, Key key) {
    Object value = access.found();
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

  private void ofKey(int number, Key key) {
    int[] writers = sorted(key.written.keySet());
    RangeEdgeBuilder all = new RangeEdgeBuilder(graph, writers);
    key.initial.readers.forEach(reader -> all.edges(reader, 0, DependencyGraph.RW, number));
    for (Version version : key.written.values()) {
      RangeEdgeBuilder updaters = new RangeEdgeBuilder(graph, sorted(version.updaters));
      version.readers.forEach(reader -> updaters.edges(reader, 0, DependencyGraph.RW, number));
    }
    if (order == Order.REALTIME) {
      byTime(number, key, writers, all);
    }
    if (order != Order.NONE) {
      byProcess(number, key);
    }
    int[][] readers =
        key.written.values().stream().map(version -> sorted(version.readers)).toArray(int[][]::new);
    if (writers.length > 1) {
      unordered.add(new UnorderedWrites(number, writers, readers));
    }
  }

  private void byTime(int number, Key key, int[] writers, RangeEdgeBuilder all) {
    int[] begins = Arrays.stream(writers).map(transactions::invoked).toArray();
    key.written.forEach((writer, version) -> {
      int completed = transactions.get(writer).completed();
      all.edges(
          writer, after(begins, completed), DependencyGraph.WW | DependencyGraph.REALTIME, number);
      int known = completed;
      for (int reader : version.readers) {
        known = Math.min(known, transactions.get(reader).completed());
      }
      int later = after(begins, known);
      for (int reader : version.readers) {
        all.edges(reader, later, DependencyGraph.RW | DependencyGraph.REALTIME, number);
      }
    });
  }

  /** Index of the first writer that began after a completion. */
  private static int after(int[] begins, int completed) {
    return -Arrays.binarySearch(begins, completed) - 1;
  }

  /**
   * Adds dependencies, since each version that a process writes comes after the last one that it
   * read or wrote.
   */
  private void byProcess(int number, Key key) {
    Map<Integer, Integer> finders = new TreeMap<>();
    key.written.forEach((writer, version) -> {
      finders.put(writer, writer);
      version.readers.stream()
          .filter(reader -> !key.written.containsKey(reader))
          .forEach(reader -> finders.put(reader, writer));
    });
    Map<Integer, Integer> latest = new HashMap<>();
    Map<Integer, Integer> joints = new HashMap<>();
    finders.forEach((transaction, writer) -> {
      Integer before = latest.put(transactions.get(transaction).process(), writer);
      if (before == null || !transaction.equals(writer) || before.equals(writer)) {
        return;
      }
      Version version = Objects.requireNonNull(key.written.get(before));
      if (!version.readers.isEmpty() && !version.readers.contains(writer)) {
        int joint = joints.computeIfAbsent(before, none -> joint(number, version));
        graph.edge(joint, writer, 0, 0);
      }
    });
  }

  private int joint(int number, Version version) {
    int joint = graph.joint();
    version.readers.forEach(
        reader -> graph.edge(reader, joint, DependencyGraph.RW | DependencyGraph.PROCESS, number));
    return joint;
  }
}

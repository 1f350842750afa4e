package minos.check.anomaly.dependency;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.check.anomaly.AnomalyType.Kind;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.transaction.RecordedTransaction;
import minos.check.anomaly.transaction.TransactionKeyEffect;
import minos.check.anomaly.transaction.Transactions;
import minos.check.anomaly.transaction.Transactions.Write;
import minos.check.proof.Reason;

/**
 * Finds the dependencies between transactions that append to lists. The longest read of a list
 * shows the order of its appends. Every other read must be a prefix of it, and committed appends
 * that it lacks came later.
 *
 * <p>A transaction of unknown outcome counts as committed if others read its appends, except at
 * read uncommitted, where it may have aborted. So lists with such transactions are processed twice:
 * without their elements, and with them.
 */
final class ListDependencyFinder extends DependencyFinder {

  /** An order of appends that only holds if nobody reads uncommitted writes. */
  private static final int WW_IN_DOUBT = DependencyGraph.WW | DependencyGraph.WR;

  private final ListReadCheck check = new ListReadCheck(this);

  ListDependencyFinder(Transactions transactions) {
    super(transactions);
  }

  /** The length of a list that a committed transaction found, before its own appends. */
  private record ExternalRead(int transaction, int size) {}

  /** The reads and appends of one key. */
  private static final class KeyAccesses {
    private final List<ListRead> reads = new ArrayList<>();
    private final List<ExternalRead> externalReads = new ArrayList<>();

    /** Transactions that certainly committed and appended to the key. */
    private final Set<Integer> appenders = new HashSet<>();
  }

  @Override
  void addDataEdges() {
    Map<Integer, KeyAccesses> keys = new HashMap<>();
    transactions.all().stream()
        .filter(RecordedTransaction::isCommitted)
        .forEach(transaction -> collectReads(transaction, keys));
    keys.forEach((keyId, key) -> markWritersObserved(keyId, ListRead.longest(key.reads)));
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        if (access.writes() && tookEffect(transaction)) {
          of(keys, access.key()).appenders.add(transaction.number());
        }
      }
    }
    keys.forEach(this::addKeyEdges);
  }

  private static KeyAccesses of(Map<Integer, KeyAccesses> keys, int keyId) {
    return keys.computeIfAbsent(keyId, none -> new KeyAccesses());
  }

  private void collectReads(RecordedTransaction transaction, Map<Integer, KeyAccesses> keys) {
    eachRead(
        transaction,
        (step, own) ->
            of(keys, step.key()).reads.add(new ListRead(transaction.number(), step.list(), own)));
    for (TransactionKeyEffect access : accesses.get(transaction.number())) {
      if (hasAntiDependencies(access)) {
        ExternalRead externalRead =
            new ExternalRead(transaction.number(), access.externalList().size());
        of(keys, access.key()).externalReads.add(externalRead);
      }
    }
  }

  private void markWritersObserved(int keyId, ListRead longest) {
    for (Object element : longest.list()) {
      int writer = check.writer(keyId, element);
      if (writer != ListReadCheck.NOBODY && !transactions.get(writer).isAborted()) {
        observedWriters.add(writer);
      }
    }
  }

  private void addKeyEdges(int keyId, KeyAccesses key) {
    ListRead longest = ListRead.longest(key.reads);
    // The longest read, and all reads that are not prefixes of it.
    List<ListRead> decisiveReads = new ArrayList<>(List.of(longest));
    key.reads.stream().filter(read -> !read.isPrefixOf(longest)).forEach(decisiveReads::add);
    if (decisiveReads.stream().anyMatch(read -> check.reportIfImpossible(keyId, read))) {
      return;
    }
    List<ListRead> committed =
        decisiveReads.stream().map(read -> onlyCommitted(keyId, read)).toList();
    Set<Integer> appenders = new HashSet<>(key.appenders);
    boolean allCommitted = !appenders.removeIf(appender -> !transactions.isCommitted(appender));
    for (int at = 0; at < decisiveReads.size(); at++) {
      allCommitted &= decisiveReads.get(at).list().size() == committed.get(at).list().size();
    }
    if (!check.checkPrefixes(keyId, committed, Kind.INCOMPATIBLE_ORDER)) {
      return;
    }
    Optional<Appends> appends =
        Appends.of(this, keyId, ListRead.longest(committed), appenders, DependencyGraph.WW);
    if (!allCommitted && appends.isPresent()) {
      if (check.reportAbortedRead(keyId, decisiveReads)
          || !check.checkPrefixes(keyId, decisiveReads, Kind.INCOMPATIBLE_ORDER_IN_DOUBT)) {
        return;
      }
      appends = Appends.of(this, keyId, longest, key.appenders, WW_IN_DOUBT);
    }
    appends.ifPresent(order -> addReadEdges(key, order));
  }

  /** Returns a read without the elements whose transactions may have aborted. */
  private ListRead onlyCommitted(int keyId, ListRead read) {
    if (read.list().stream()
        .allMatch(element -> transactions.isCommitted(check.writer(keyId, element)))) {
      return read;
    }
    List<?> committed =
        read.list().stream()
            .filter(element -> transactions.isCommitted(check.writer(keyId, element)))
            .toList();
    return new ListRead(read.transaction(), committed, read.ownAppends());
  }

  private void addReadEdges(KeyAccesses key, Appends order) {
    key.reads.forEach(read -> addWrEdge(order, read));
    for (ExternalRead externalRead : key.externalReads) {
      if (allowsWriteConflicts && externalRead.size() > 0) {
        // A read that ends with own appends has no other edge to the snapshot.
        graph.addEdge(
            order.at(externalRead.size() - 1).transaction(),
            externalRead.transaction(),
            DependencyGraph.WR,
            order.key);
      }
      if (externalRead.size() < order.size()) {
        graph.addEdge(
            externalRead.transaction(),
            order.at(externalRead.size()).transaction(),
            DependencyGraph.RW,
            order.key);
      } else {
        order.unread.addEdges(externalRead.transaction(), 0, DependencyGraph.RW, order.key);
      }
    }
    if (order.unreadAppenders.length > 1) {
      unordered.add(UnorderedWrites.unread(order.key, order.unreadAppenders));
    }
  }

  /**
   * Adds the dependency of a read on the writer of the last element that it found, or reports an
   * anomaly.
   */
  private void addWrEdge(Appends order, ListRead read) {
    if (read.list().isEmpty()) {
      return;
    }
    Write write = order.at(read.list().size() - 1);
    int reader = read.transaction();
    int writer = write.transaction();
    if (writer == reader && write.index() >= read.ownAppends()) {
      String why = "but appended %s itself only later".formatted(read.list().getLast());
      report(Kind.FUTURE_READ, reader, order.key, read.list(), why);
    } else if (writer != reader && !write.last()) {
      Reason why = Reason.of("in the middle of what %s appended").formatted(describe(writer));
      report(Kind.G1B, reader, order.key, read.list(), why, writer);
    } else {
      graph.addEdge(writer, reader, DependencyGraph.WR, order.key);
    }
  }

  /**
   * The order of appends to one key.
   *
   * @param writes writes of the elements that were read
   * @param unreadAppenders transactions whose appends nobody read; they came after all that were
   *     read, in any order
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Appends(int key, Write[] writes, int[] unreadAppenders, RangeEdgeBuilder unread) {
    /**
     * Derives the order of the appends to one key from its longest read; empty if that read shows
     * the appends of a transaction with a gap or in the wrong order.
     */
    static Optional<Appends> of(
        ListDependencyFinder finder, int key, ListRead longest, Set<Integer> appenders, int kinds) {
      Write[] writes =
          longest.list().stream()
              .map(element -> finder.transactions.writer(key, element).orElseThrow())
              .toArray(Write[]::new);
      Set<Integer> unread = new HashSet<>(appenders);
      Map<Integer, Integer> unfinished = new HashMap<>();
      for (int at = 0; at < writes.length; at++) {
        int writer = writes[at].transaction();
        int expected = unfinished.getOrDefault(writer, 0);
        if (writes[at].index() != expected) {
          finder.check.reportTornWrite(key, writer, longest);
          return Optional.empty();
        }
        unread.remove(writer);
        if (!writes[at].last()) {
          unfinished.put(writer, expected + 1);
        } else if (expected > 0) {
          unfinished.remove(writer);
        }
        if (at > 0) {
          finder.graph.addEdge(writes[at - 1].transaction(), writer, kinds, key);
        }
      }
      int[] later = sorted(unread);
      RangeEdgeBuilder rangeEdges = new RangeEdgeBuilder(finder.graph, later);
      if (writes.length > 0) {
        int last = writes[writes.length - 1].transaction();
        unfinished.keySet().forEach(writer -> finder.graph.addEdge(last, writer, kinds, key));
        rangeEdges.addEdges(last, 0, kinds, key);
      }
      return Optional.of(new Appends(key, writes, later, rangeEdges));
    }

    int size() {
      return writes.length;
    }

    Write at(int place) {
      return writes[place];
    }
  }
}

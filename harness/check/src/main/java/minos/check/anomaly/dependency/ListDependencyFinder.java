package minos.check.anomaly.dependency;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.check.anomaly.AnomalyType.Kind;
import minos.check.anomaly.FoundAnomaly;
import minos.check.anomaly.dependency.DependencyFinder.UnorderedWrites;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.transaction.RecordedTransaction;
import minos.check.anomaly.transaction.TransactionKeyEffect;
import minos.check.anomaly.transaction.Transactions;
import minos.check.anomaly.transaction.Transactions.Write;
import minos.check.proof.Reason;

/**
 * Finds the dependencies between transactions that append to lists. The longest read of a list
 * gives the append order. Every other read must be a prefix of that read. Committed appends missing
 * from it came later.
 *
 * <p>If an append of unknown outcome was read, its transaction counts as committed. Under read
 * uncommitted, it may still have aborted. Such lists are therefore processed twice: first without
 * the uncertain elements, then with them.
 */
final class ListDependencyFinder extends DependencyFinder {

  /**
   * A ww edge that holds only if there are no dirty reads. It also has the WR flag, because the
   * check for read uncommitted ignores every edge with that flag.
   */
  private static final int WW_IN_DOUBT = DependencyGraph.WW | DependencyGraph.WR;

  private static final int NO_TRANSACTION = -1;

  ListDependencyFinder(Transactions transactions) {
    super(transactions);
  }

  /**
   * A list that a committed transaction read.
   *
   * @param ownAppendCount the number of the transaction's earlier appends to this list
   */
  private record ListRead(int transaction, List<?> list, int ownAppendCount) {
    boolean isPrefixOf(ListRead longer) {
      return list.equals(longer.list.subList(0, list.size()));
    }

    /** The longest of the reads; if there is none, an empty read without a transaction. */
    static ListRead longest(List<ListRead> reads) {
      return reads.stream()
          .reduce((a, b) -> b.list().size() > a.list().size() ? b : a)
          .orElse(new ListRead(NO_TRANSACTION, List.of(), /* ownAppendCount= */ 0));
    }
  }

  /** A committed transaction's read; the size excludes its own appends. */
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
    Map<Integer, KeyAccesses> accessesByKey = new HashMap<>();
    transactions.all().stream()
        .filter(RecordedTransaction::isCommitted)
        .forEach(transaction -> collectReads(transaction, accessesByKey));
    accessesByKey.forEach(
        (keyId, keyAccesses) -> markWritersObserved(keyId, ListRead.longest(keyAccesses.reads)));
    for (RecordedTransaction transaction : transactions.all()) {
      for (TransactionKeyEffect access : accesses.get(transaction.number())) {
        if (access.writes() && certainlyCommitted(transaction)) {
          accessesOf(accessesByKey, access.key()).appenders.add(transaction.number());
        }
      }
    }
    accessesByKey.forEach(this::addKeyEdges);
  }

  private static KeyAccesses accessesOf(Map<Integer, KeyAccesses> accessesByKey, int keyId) {
    return accessesByKey.computeIfAbsent(keyId, none -> new KeyAccesses());
  }

  private void collectReads(
      RecordedTransaction transaction, Map<Integer, KeyAccesses> accessesByKey) {
    forEachRead(
        transaction,
        (step, ownAppends) ->
            accessesOf(accessesByKey, step.key())
                .reads
                .add(new ListRead(transaction.number(), step.listValue(), ownAppends)));
    for (TransactionKeyEffect access : accesses.get(transaction.number())) {
      if (hasAntiDependencies(access)) {
        ExternalRead externalRead =
            new ExternalRead(transaction.number(), access.externalList().size());
        accessesOf(accessesByKey, access.key()).externalReads.add(externalRead);
      }
    }
  }

  private void markWritersObserved(int keyId, ListRead longest) {
    for (Object element : longest.list()) {
      int writer = writer(keyId, element);
      if (writer != NO_TRANSACTION && !transactions.get(writer).isAborted()) {
        observedWriters.add(writer);
      }
    }
  }

  private void addKeyEdges(int keyId, KeyAccesses keyAccesses) {
    ListRead longest = ListRead.longest(keyAccesses.reads);
    // A read diverges if it is not a prefix of the longest one.
    List<ListRead> longestAndDivergentReads = new ArrayList<>(List.of(longest));
    keyAccesses.reads.stream()
        .filter(read -> !read.isPrefixOf(longest))
        .forEach(longestAndDivergentReads::add);
    for (ListRead read : longestAndDivergentReads) {
      if (reportIfImpossible(keyId, read)) {
        return;
      }
    }
    // First pass: only the appends of acknowledged transactions.
    List<ListRead> committedReads =
        longestAndDivergentReads.stream().map(read -> onlyCommitted(keyId, read)).toList();
    Set<Integer> committedAppenders = new HashSet<>(keyAccesses.appenders);
    committedAppenders.removeIf(appender -> !transactions.isCommitted(appender));
    boolean allCommitted = committedAppenders.size() == keyAccesses.appenders.size();
    for (int at = 0; at < longestAndDivergentReads.size(); at++) {
      allCommitted &=
          longestAndDivergentReads.get(at).list().size() == committedReads.get(at).list().size();
    }
    if (!checkPrefixes(keyId, committedReads, Kind.INCOMPATIBLE_ORDER)) {
      return;
    }
    Optional<AppendOrder> appendOrder =
        AppendOrder.derive(
            this, keyId, ListRead.longest(committedReads), committedAppenders, DependencyGraph.WW);
    if (!allCommitted && appendOrder.isPresent()) {
      // Second pass: all appends.
      boolean hasAbortedRead = reportAbortedRead(keyId, longestAndDivergentReads);
      if (hasAbortedRead
          || !checkPrefixes(keyId, longestAndDivergentReads, Kind.INCOMPATIBLE_ORDER_IN_DOUBT)) {
        return;
      }
      appendOrder = AppendOrder.derive(this, keyId, longest, keyAccesses.appenders, WW_IN_DOUBT);
    }
    appendOrder.ifPresent(order -> addReadEdges(keyAccesses, order));
  }

  /** Returns a read without the elements whose transactions may have aborted. */
  private ListRead onlyCommitted(int keyId, ListRead read) {
    if (read.list().stream()
        .allMatch(element -> transactions.isCommitted(writer(keyId, element)))) {
      return read;
    }
    List<?> committed =
        read.list().stream()
            .filter(element -> transactions.isCommitted(writer(keyId, element)))
            .toList();
    return new ListRead(read.transaction(), committed, read.ownAppendCount());
  }

  private void addReadEdges(KeyAccesses keyAccesses, AppendOrder order) {
    keyAccesses.reads.forEach(read -> addWrEdge(order, read));
    for (ExternalRead externalRead : keyAccesses.externalReads) {
      if (allowsWriteConflicts && externalRead.size() > 0) {
        // If the list ends with the reader's own appends, addWrEdge did not add this edge.
        graph.addEdge(
            order.writeAt(externalRead.size() - 1).transaction(),
            externalRead.transaction(),
            DependencyGraph.WR,
            order.key);
      }
      if (externalRead.size() < order.size()) {
        graph.addEdge(
            externalRead.transaction(),
            order.writeAt(externalRead.size()).transaction(),
            DependencyGraph.RW,
            order.key);
      } else {
        order.edgesToUnread.addEdges(
            externalRead.transaction(), /* fromIndex= */ 0, DependencyGraph.RW, order.key);
      }
    }
    if (order.unreadAppenders.length > 1) {
      unorderedWrites.add(UnorderedWrites.withoutReaders(order.key, order.unreadAppenders));
    }
  }

  /** Adds the wr edge from the writer of the read's last element, or reports an anomaly. */
  private void addWrEdge(AppendOrder order, ListRead read) {
    if (read.list().isEmpty()) {
      return;
    }
    Write write = order.writeAt(read.list().size() - 1);
    int reader = read.transaction();
    int writer = write.transaction();
    if (writer == reader && write.index() >= read.ownAppendCount()) {
      String why = "but appended %s itself only later".formatted(read.list().getLast());
      report(Kind.FUTURE_READ, reader, order.key, read.list(), why);
    } else if (writer != reader && !write.isLast()) {
      Reason why = Reason.format("in the middle of what %s appended", describe(writer));
      report(Kind.G1B, reader, order.key, read.list(), why, writer);
    } else {
      graph.addEdge(writer, reader, DependencyGraph.WR, order.key);
    }
  }

  /**
   * The order of appends to one key.
   *
   * @param writes the writes of the observed elements
   * @param unreadAppenders transactions with unobserved appends; these follow all observed appends,
   *     in any order
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record AppendOrder(
      int key, Write[] writes, int[] unreadAppenders, RangeEdgeBuilder edgesToUnread) {
    /**
     * Derives a key's append order from its longest read, and adds ww edges of the given kinds.
     * Returns empty on a torn write: a transaction's appends are skipped or reordered.
     */
    static Optional<AppendOrder> derive(
        ListDependencyFinder finder,
        int key,
        ListRead longest,
        Set<Integer> appenders,
        int edgeKinds) {
      Write[] writes =
          longest.list().stream()
              .map(element -> finder.transactions.findWrite(key, element).orElseThrow())
              .toArray(Write[]::new);
      Set<Integer> unread = new HashSet<>(appenders);
      Map<Integer, Integer> nextAppendByWriter = new HashMap<>();
      for (int at = 0; at < writes.length; at++) {
        int writer = writes[at].transaction();
        int expectedIndex = nextAppendByWriter.getOrDefault(writer, 0);
        if (writes[at].index() != expectedIndex) {
          finder.reportTornWrite(key, writer, longest);
          return Optional.empty();
        }
        unread.remove(writer);
        if (!writes[at].isLast()) {
          nextAppendByWriter.put(writer, expectedIndex + 1);
        } else if (expectedIndex > 0) {
          nextAppendByWriter.remove(writer);
        }
        if (at > 0) {
          finder.graph.addEdge(writes[at - 1].transaction(), writer, edgeKinds, key);
        }
      }
      int[] sortedUnread = sortedDistinct(unread);
      RangeEdgeBuilder rangeEdges = new RangeEdgeBuilder(finder.graph, sortedUnread);
      if (writes.length > 0) {
        int lastWriter = writes[writes.length - 1].transaction();
        // The remaining appends of partly observed transactions follow the last observed one.
        nextAppendByWriter
            .keySet()
            .forEach(writer -> finder.graph.addEdge(lastWriter, writer, edgeKinds, key));
        rangeEdges.addEdges(lastWriter, /* fromIndex= */ 0, edgeKinds, key);
      }
      return Optional.of(new AppendOrder(key, writes, sortedUnread, rangeEdges));
    }

    int size() {
      return writes.length;
    }

    Write writeAt(int position) {
      return writes[position];
    }
  }

  /** The transaction that appended an element, or {@link #NO_TRANSACTION}. */
  private int writer(int key, Object element) {
    return transactions.findWrite(key, element).map(Write::transaction).orElse(NO_TRANSACTION);
  }

  /** Reports a duplicate or never-appended element; returns true if it found any. */
  private boolean reportIfImpossible(int key, ListRead read) {
    Set<Object> seenElements = new HashSet<>();
    for (Object element : read.list()) {
      if (writer(key, element) == NO_TRANSACTION) {
        reportRead(Kind.GARBAGE_READ, key, read, "but nobody ever appended " + element);
        return true;
      }
      if (!seenElements.add(element)) {
        String why = "with %s more often than it was appended".formatted(element);
        reportRead(Kind.DUPLICATE_ELEMENTS, key, read, why);
        return true;
      }
    }
    return false;
  }

  /** Returns whether all reads are prefixes of the longest read, and reports an anomaly if not. */
  private boolean checkPrefixes(int key, List<ListRead> reads, Kind anomalyKind) {
    ListRead longest = ListRead.longest(reads);
    Optional<ListRead> divergent =
        reads.stream().filter(read -> !read.isPrefixOf(longest)).findFirst();
    if (divergent.isPresent()) {
      Reason why =
          Reason.format(
              "and %s as %s: neither is a prefix of the other",
              describe(longest.transaction()), longest.list());
      reportRead(anomalyKind, key, divergent.get(), why, longest.transaction());
    }
    return divergent.isEmpty();
  }

  /** Reports the first read of an aborted append; returns whether there is one. */
  private boolean reportAbortedRead(int key, List<ListRead> reads) {
    for (ListRead read : reads) {
      for (int at = 0; at < read.list().size(); at++) {
        Object element = read.list().get(at);
        int abortedWriter = writer(key, element);
        if (transactions.get(abortedWriter).isAborted()) {
          Reason why =
              Reason.format(
                  "with %s, which %s appended%s",
                  element,
                  describe(abortedWriter),
                  transactions.lateWriteHint(abortedWriter, read.transaction()));
          reportRead(Kind.G1A, key, read, why, abortedWriter);
          reportDirtyUpdate(
              key, read.list().subList(at + 1, read.list().size()), element, abortedWriter);
          return true;
        }
      }
    }
    return false;
  }

  /** Reports a committed append that follows an aborted one. */
  private void reportDirtyUpdate(
      int key, List<?> laterElements, Object abortedElement, int abortedWriter) {
    for (Object laterElement : laterElements) {
      int writer = writer(key, laterElement);
      if (transactions.isCommitted(writer)) {
        Reason description =
            Reason.format(
                "%s appended %s to %s after %s, which %s had appended",
                describe(writer),
                laterElement,
                keyName(key),
                abortedElement,
                describe(abortedWriter));
        anomalies.add(FoundAnomaly.of(Kind.DIRTY_UPDATE, description, writer, abortedWriter));
        return;
      }
    }
  }

  private void reportRead(
      Kind kind, int key, ListRead read, Object why, Integer... otherTransactions) {
    report(kind, read.transaction(), key, read.list(), why, otherTransactions);
  }

  /** Reports a read that skips or reorders some of one transaction's appends. */
  private void reportTornWrite(int key, int writer, ListRead read) {
    anomalies.add(
        FoundAnomaly.of(
            transactions.isCommitted(writer) ? Kind.TORN_WRITE : Kind.TORN_WRITE_IN_DOUBT,
            Reason.format(
                "%s appended %s to %s, but %s read %s",
                describe(writer),
                transactions.effect(writer, key).writtenValues(),
                keyName(key),
                describe(read.transaction()),
                read.list()),
            read.transaction(),
            writer));
  }
}

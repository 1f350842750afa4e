package minos.check.anomaly.dependency;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import minos.check.anomaly.AnomalyType.Kind;
import minos.check.anomaly.FoundAnomaly;
import minos.check.anomaly.transaction.Transactions;
import minos.check.anomaly.transaction.Transactions.Write;
import minos.check.proof.Reason;

/** Reports list reads that are impossible under any append order. */
final class ListReadCheck {
  static final int NO_TRANSACTION = -1;

  private final DependencyFinder finder;
  private final Transactions transactions;

  /** Creates a check that adds its anomalies to the finder. */
  ListReadCheck(DependencyFinder finder) {
    this.finder = finder;
    transactions = finder.transactions;
  }

  /** The transaction that appended an element, or {@link #NO_TRANSACTION}. */
  int writer(int key, Object element) {
    return transactions.findWrite(key, element).map(Write::transaction).orElse(NO_TRANSACTION);
  }

  /** Reports a duplicate or never-appended element; returns true if it found any. */
  boolean reportIfImpossible(int key, ListRead read) {
    Set<Object> seenElements = new HashSet<>();
    for (Object element : read.list()) {
      if (writer(key, element) == NO_TRANSACTION) {
        report(Kind.GARBAGE_READ, key, read, "but nobody ever appended " + element);
        return true;
      }
      if (!seenElements.add(element)) {
        String why = "with %s more often than it was appended".formatted(element);
        report(Kind.DUPLICATE_ELEMENTS, key, read, why);
        return true;
      }
    }
    return false;
  }

  /** Returns whether all reads are prefixes of the longest read, and reports an anomaly if not. */
  boolean checkPrefixes(int key, List<ListRead> reads, Kind anomalyKind) {
    ListRead longest = ListRead.longest(reads);
    Optional<ListRead> divergent =
        reads.stream().filter(read -> !read.isPrefixOf(longest)).findFirst();
    if (divergent.isPresent()) {
      Reason why =
          Reason.format(
              "and %s as %s: neither is a prefix of the other",
              finder.describe(longest.transaction()), longest.list());
      report(anomalyKind, key, divergent.get(), why, longest.transaction());
    }
    return divergent.isEmpty();
  }

  /** Reports the first read of an aborted append; returns whether there is one. */
  boolean reportAbortedRead(int key, List<ListRead> reads) {
    for (ListRead read : reads) {
      for (int at = 0; at < read.list().size(); at++) {
        Object element = read.list().get(at);
        int abortedWriter = writer(key, element);
        if (transactions.get(abortedWriter).isAborted()) {
          Reason why =
              Reason.format(
                  "with %s, which %s appended%s",
                  element,
                  finder.describe(abortedWriter),
                  transactions.lateWriteHint(abortedWriter, read.transaction()));
          report(Kind.G1A, key, read, why, abortedWriter);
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
                finder.describe(writer),
                laterElement,
                finder.keyName(key),
                abortedElement,
                finder.describe(abortedWriter));
        finder.anomalies.add(
            FoundAnomaly.of(Kind.DIRTY_UPDATE, description, writer, abortedWriter));
        return;
      }
    }
  }

  private void report(Kind kind, int key, ListRead read, Object why, Integer... otherTransactions) {
    finder.report(kind, read.transaction(), key, read.list(), why, otherTransactions);
  }

  /** Reports a read that skips or reorders some of one transaction's appends. */
  void reportTornWrite(int key, int writer, ListRead read) {
    finder.anomalies.add(
        FoundAnomaly.of(
            transactions.isCommitted(writer) ? Kind.TORN_WRITE : Kind.TORN_WRITE_IN_DOUBT,
            Reason.format(
                "%s appended %s to %s, but %s read %s",
                finder.describe(writer),
                transactions.effect(writer, key).writtenValues(),
                finder.keyName(key),
                finder.describe(read.transaction()),
                read.list()),
            read.transaction(),
            writer));
  }
}

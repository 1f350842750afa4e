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

/** Reports the reads of a list that no order of its appends explains. */
final class ListReadCheck {
  static final int NOBODY = -1;

  private final DependencyFinder finder;
  private final Transactions transactions;

  /**
   * @param finder receives the anomalies
   */
  ListReadCheck(DependencyFinder finder) {
    this.finder = finder;
    transactions = finder.transactions;
  }

  /** The transaction that appended an element, or {@link #NOBODY}. */
  int writer(int key, Object element) {
    return transactions.writer(key, element).map(Write::transaction).orElse(NOBODY);
  }

  /** Whether a list has an element that was never appended, or one twice. */
  boolean isImpossible(int number, ListRead read) {
    Set<Object> once = new HashSet<>();
    for (Object element : read.list()) {
      if (writer(number, element) == NOBODY) {
        report(Kind.GARBAGE_READ, number, read, "but nobody ever appended " + element);
        return true;
      }
      if (!once.add(element)) {
        String why = "with %s more often than it was appended".formatted(element);
        report(Kind.DUPLICATE_ELEMENTS, number, read, why);
        return true;
      }
    }
    return false;
  }

  /** Whether all reads are prefixes of the longest one. */
  boolean areOneOrder(int number, List<ListRead> reads, Kind otherwise) {
    ListRead longest = ListRead.longest(reads);
    Optional<ListRead> odd =
        reads.stream().filter(read -> !read.isBeginningOf(longest)).findFirst();
    if (odd.isPresent()) {
      Reason why =
          Reason.of("and %s as %s: neither is a prefix of the other")
              .formatted(finder.where(longest.transaction()), longest.list());
      report(otherwise, number, odd.get(), why, longest.transaction());
    }
    return odd.isEmpty();
  }

  /** Whether a transaction read an aborted append. */
  boolean aborted(int number, List<ListRead> reads) {
    for (ListRead read : reads) {
      for (int at = 0; at < read.list().size(); at++) {
        Object element = read.list().get(at);
        int abortedWriter = writer(number, element);
        if (transactions.get(abortedWriter).isAborted()) {
          Reason why =
              Reason.of("with %s, which %s appended%s")
                  .formatted(
                      element,
                      finder.where(abortedWriter),
                      transactions.noteIfLater(abortedWriter, read.transaction()));
          report(Kind.G1A, number, read, why, abortedWriter);
          updated(number, read.list().subList(at + 1, read.list().size()), element, abortedWriter);
          return true;
        }
      }
    }
    return false;
  }

  /** Reports a committed append that follows an aborted one. */
  private void updated(int number, List<?> later, Object element, int abortedWriter) {
    for (Object above : later) {
      int writer = writer(number, above);
      if (transactions.isCommitted(writer)) {
        Reason words =
            Reason.of("%s appended %s to %s after %s, which %s had appended")
                .formatted(
                    finder.where(writer),
                    above,
                    finder.keyName(number),
                    element,
                    finder.where(abortedWriter));
        finder.found.add(FoundAnomaly.of(Kind.DIRTY_UPDATE, words, writer, abortedWriter));
        return;
      }
    }
  }

  private void report(Kind kind, int key, ListRead read, Object why, Integer... others) {
    finder.report(kind, read.transaction(), key, read.list(), why, others);
  }

  void torn(int key, int writer, ListRead read) {
    finder.found.add(
        FoundAnomaly.of(
            transactions.isCommitted(writer) ? Kind.TORN_WRITE : Kind.TORN_WRITE_IN_DOUBT,
            Reason.of("%s appended %s to %s, but %s read %s")
                .formatted(
                    finder.where(writer),
                    transactions.effect(writer, key).written(),
                    finder.keyName(key),
                    finder.where(read.transaction()),
                    read.list()),
            read.transaction(),
            writer));
  }
}

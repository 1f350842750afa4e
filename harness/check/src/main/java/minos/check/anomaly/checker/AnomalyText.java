package minos.check.anomaly.checker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.anomaly.graph.Cycle;
import minos.check.anomaly.graph.DependencyGraph;
import minos.check.anomaly.order.OrderSearch;
import minos.check.anomaly.transaction.MicroOp;
import minos.check.anomaly.transaction.StepColumns;
import minos.check.anomaly.transaction.TransactionKeyEffect;
import minos.check.anomaly.transaction.Transactions;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/** Explains an anomaly in sentences: why each transaction of a cycle must come before the next. */
record AnomalyText(Transactions transactions) {

  /**
   * Explains a cycle: {@code T1 < T2, because T2 read x as [1], with 1 that T1 appended; ...},
   * followed by the transactions. Ends without a full stop.
   */
  Reason explain(Cycle cycle) {
    List<Cycle.Link> links = cycle.links();
    int size = links.size();
    List<Reason> clauses =
        IntStream.range(0, size)
            .mapToObj(at -> {
              String fromName = "T" + (at + 1);
              int nextAt = (at + 1) % size;
              String toName = "T" + (nextAt + 1);
              int nextTxn = links.get(nextAt).transaction();
              return Reason.format(
                  "%s%s < %s, because %s",
                  at == size - 1 ? "but " : "",
                  fromName,
                  toName,
                  explainLink(links.get(at), nextTxn, fromName, toName));
            })
            .toList();
    List<Reason> nameDefinitions =
        IntStream.range(0, size)
            .mapToObj(at ->
                Reason.format(
                    "T%d is %s", at + 1, transactions.describe(links.get(at).transaction())))
            .toList();
    return Reason.of(Reason.join("; ", clauses), ". ", Reason.join(", ", nameDefinitions));
  }

  /** Explains why no version order of a key is valid. Ends without a full stop. */
  Reason explain(OrderSearch.Contradiction contradiction) {
    OrderSearch.OrderConflict conflict = contradiction.conflict();
    String key = String.valueOf(transactions.keyName(conflict.key()));
    Reason writer = transactions.describe(conflict.writer());
    Reason otherWriter = transactions.describe(conflict.otherWriter());
    boolean isWriteWriteConflict = conflict.reader() < 0;
    Reason description =
        isWriteWriteConflict
            ? Reason.format(
                "%s and %s both wrote %s, so one of them must have committed before the other"
                    + " began, but the reads rule out both orders",
                writer, otherWriter, key)
            : Reason.format(
                "%s read %s as %s wrote it; %s also wrote %s, but the reads rule out that it"
                    + " did so before that write or after that read",
                transactions.describe(conflict.reader()), key, writer, otherWriter, key);
    List<Integer> otherTransactions = new ArrayList<>(contradiction.transactions());
    otherTransactions.removeAll(
        List.of(conflict.writer(), conflict.otherWriter(), conflict.reader()));
    return otherTransactions.isEmpty()
        ? description
        : Reason.of(
            description,
            ", as these show: ",
            Reason.join(", ", otherTransactions.stream().map(transactions::describe).toList()));
  }

  /** Explains that a read misses a visible transaction's write. Ends without a full stop. */
  Reason explainMissedWrite(int read, int seenWriter, String howSeen) {
    StepColumns steps = transactions.steps();
    return Reason.format(
        "%s read %s as %s, without the write of %s, %s",
        transactions.describe(steps.transaction(read)),
        transactions.keyName(steps.key(read)),
        format(transactions.values().get(steps.value(read))),
        transactions.describe(seenWriter),
        howSeen);
  }

  private Reason explainLink(Cycle.Link link, int nextTxn, String fromName, String toName) {
    if (link.kinds() == DependencyGraph.VISIBILITY) {
      StepColumns steps = transactions.steps();
      int read = link.key(); // For this kind of link, key() holds the read's index in steps.
      return Reason.format(
          "%s had seen %s, but read %s as %s, which %s wrote, although both wrote that key",
          transactions.describe(steps.transaction(read)),
          fromName,
          transactions.keyName(steps.key(read)),
          format(transactions.values().get(steps.value(read))),
          toName);
    }
    return Reason.of(explainDependency(link, nextTxn, fromName, toName));
  }

  private String explainDependency(Cycle.Link link, int nextTxn, String fromName, String toName) {
    boolean isFromRealTime = hasKind(link, DependencyGraph.REALTIME);
    if (!hasKind(link, DependencyGraph.DATA)) {
      return isFromRealTime
          ? "%s had completed before %s began".formatted(fromName, toName)
          : "%s was before %s in process %d"
              .formatted(fromName, toName, transactions.get(nextTxn).process());
    }
    TransactionKeyEffect first = transactions.effect(link.transaction(), link.key());
    TransactionKeyEffect second = transactions.effect(nextTxn, link.key());
    String key = String.valueOf(transactions.keyName(link.key()));
    if (hasKind(link, DependencyGraph.WR) && !hasKind(link, DependencyGraph.WW)) {
      return explainWr(link, nextTxn, fromName, toName);
    }
    return hasKind(link, DependencyGraph.RW)
        ? explainRw(key, first, second, fromName, toName)
        : explainWw(key, first, second, fromName, toName, isFromRealTime);
  }

  private static boolean hasKind(Cycle.Link link, int anyOfKinds) {
    return (link.kinds() & anyOfKinds) != 0;
  }

  private String explainWr(Cycle.Link link, int reader, String fromName, String toName) {
    String key = String.valueOf(transactions.keyName(link.key()));
    for (MicroOp step : transactions.get(reader).steps()) {
      if (!step.isRead() || step.key() != link.key()) {
        continue;
      }
      List<?> valuesRead =
          transactions.hasListValues() ? step.listValue() : Collections.singletonList(step.value());
      for (Object value : valuesRead.reversed()) {
        Optional<Transactions.Write> write = transactions.findWrite(link.key(), value);
        if (write.isPresent() && write.get().transaction() == link.transaction()) {
          return transactions.hasListValues()
              ? "%s read %s as %s, with %s, which %s appended"
                  .formatted(toName, key, valuesRead, value, fromName)
              : "%s read %s as %s, which %s wrote".formatted(toName, key, format(value), fromName);
        }
      }
    }
    throw new IllegalStateException("a dependency without its read");
  }

  private String explainRw(
      String key,
      TransactionKeyEffect reader,
      TransactionKeyEffect writer,
      String fromName,
      String toName) {
    if (!transactions.hasListValues()) {
      return "%s read %s as %s, before %s wrote %s"
          .formatted(
              fromName,
              key,
              format(reader.externalValue()),
              toName,
              format(writer.writtenValues().getLast()));
    }
    Object missing =
        writer.writtenValues().stream()
            .filter(element -> !reader.externalList().contains(element))
            .findFirst()
            .orElse(writer.writtenValues().getFirst());
    return "%s read %s as %s, without %s, which %s appended"
        .formatted(fromName, key, reader.externalList(), missing, toName);
  }

  private String explainWw(
      String key,
      TransactionKeyEffect first,
      TransactionKeyEffect second,
      String fromName,
      String toName,
      boolean isFromRealTime) {
    if (isFromRealTime) {
      return "%s wrote %s to %s and completed before %s began and wrote %s"
          .formatted(
              fromName,
              first.writtenValues().getLast(),
              key,
              toName,
              second.writtenValues().getLast());
    }
    return "%s appended %s to %s before %s, which %s appended"
        .formatted(
            fromName,
            first.writtenValues().getLast(),
            key,
            second.writtenValues().getFirst(),
            toName);
  }

  private static String format(@Nullable Object value) {
    return value == null ? "nil" : value.toString();
  }
}

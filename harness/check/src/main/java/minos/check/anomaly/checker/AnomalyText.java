package minos.check.anomaly.checker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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
  Reason of(Cycle cycle) {
    List<Cycle.Link> links = cycle.links();
    int size = links.size();
    List<Reason> order =
        IntStream.range(0, size)
            .mapToObj(at -> {
              String one = "T" + (at + 1);
              String other = "T" + ((at + 1) % size + 1);
              int next = links.get((at + 1) % size).transaction();
              return Reason.of("%s%s < %s, because %s")
                  .formatted(
                      at == size - 1 ? "but " : "",
                      one,
                      other,
                      explainLink(links.get(at), next, one, other));
            })
            .toList();
    List<Reason> names =
        IntStream.range(0, size)
            .mapToObj(at ->
                Reason.of("T%d is %s")
                    .formatted(at + 1, transactions.describe(links.get(at).transaction())))
            .toList();
    return Reason.of(Reason.join("; ", order), ". ", Reason.join(", ", names));
  }

  /** Explains why the versions of a key have no order. Ends without a full stop. */
  Reason of(OrderSearch.Contradiction contradiction) {
    OrderSearch.OrderConflict conflict = contradiction.conflict();
    String key = String.valueOf(transactions.key(conflict.key()));
    Reason writer = transactions.describe(conflict.writer());
    Reason other = transactions.describe(conflict.other());
    Reason description =
        conflict.reader() < 0
            ? Reason.of(
                    "%s and %s both wrote %s, so one of them must have committed before the other"
                        + " began, but the reads rule out both orders")
                .formatted(writer, other, key)
            : Reason.of(
                    "%s read %s as %s wrote it; %s also wrote %s, but the reads rule out that it"
                        + " did so before that write or after that read")
                .formatted(transactions.describe(conflict.reader()), key, writer, other, key);
    List<Integer> otherTransactions = new ArrayList<>(contradiction.transactions());
    otherTransactions.removeAll(List.of(conflict.writer(), conflict.other(), conflict.reader()));
    return otherTransactions.isEmpty()
        ? description
        : Reason.of(
            description,
            ", as these show: ",
            Reason.join(", ", otherTransactions.stream().map(transactions::describe).toList()));
  }

  /**
   * Explains that a read lacks the write of a transaction that it had seen. Ends without a full
   * stop.
   */
  Reason ofMissedWrite(int read, int seenWriter, String howSeen) {
    StepColumns steps = transactions.steps();
    return Reason.of("%s read %s as %s, without the write of %s, %s")
        .formatted(
            transactions.describe(steps.transaction(read)),
            transactions.key(steps.key(read)),
            value(transactions.values().get(steps.value(read))),
            transactions.describe(seenWriter),
            howSeen);
  }

  private Reason explainLink(Cycle.Link link, int next, String one, String other) {
    if (link.kinds() == DependencyGraph.SEEN) {
      StepColumns steps = transactions.steps();
      return Reason.of(
              "%s had seen %s, but read %s as %s, which %s wrote, although both wrote that key")
          .formatted(
              transactions.describe(steps.transaction(link.key())),
              one,
              transactions.key(steps.key(link.key())),
              value(transactions.values().get(steps.value(link.key()))),
              other);
    }
    return Reason.of(explainDependency(link, next, one, other));
  }

  private String explainDependency(Cycle.Link link, int next, String one, String other) {
    if ((link.kinds() & (DependencyGraph.WW | DependencyGraph.WR | DependencyGraph.RW)) == 0) {
      return (link.kinds() & DependencyGraph.REALTIME) != 0
          ? "%s had completed before %s began".formatted(one, other)
          : "%s was before %s in process %d"
              .formatted(one, other, transactions.get(next).process());
    }
    TransactionKeyEffect first = transactions.effect(link.transaction(), link.key());
    TransactionKeyEffect second = transactions.effect(next, link.key());
    String key = String.valueOf(transactions.key(link.key()));
    if ((link.kinds() & DependencyGraph.WW) == 0 && (link.kinds() & DependencyGraph.WR) != 0) {
      return wr(link, next, one, other);
    }
    return (link.kinds() & DependencyGraph.RW) != 0
        ? rw(key, first, second, one, other)
        : ww(key, first, second, one, other, (link.kinds() & DependencyGraph.REALTIME) != 0);
  }

  private String wr(Cycle.Link link, int reader, String one, String other) {
    String key = String.valueOf(transactions.key(link.key()));
    for (MicroOp step : transactions.get(reader).steps()) {
      boolean isRead = step.reads() && step.key() == link.key();
      List<?> found =
          transactions.areLists() ? step.list() : Collections.singletonList(step.value());
      for (Object value : isRead ? found.reversed() : List.of()) {
        if (transactions
            .writer(link.key(), value)
            .filter(write -> write.transaction() == link.transaction())
            .isPresent()) {
          return transactions.areLists()
              ? "%s read %s as %s, with %s, which %s appended"
                  .formatted(other, key, found, value, one)
              : "%s read %s as %s, which %s wrote".formatted(other, key, value(value), one);
        }
      }
    }
    throw new IllegalStateException("a dependency without its read");
  }

  private String rw(
      String key,
      TransactionKeyEffect reader,
      TransactionKeyEffect writer,
      String one,
      String other) {
    if (!transactions.areLists()) {
      return "%s read %s as %s, before %s wrote %s"
          .formatted(
              one, key, value(reader.externalValue()), other, value(writer.written().getLast()));
    }
    Object missing =
        writer.written().stream()
            .filter(element -> !reader.externalList().contains(element))
            .findFirst()
            .orElse(writer.written().getFirst());
    return "%s read %s as %s, without %s, which %s appended"
        .formatted(one, key, reader.externalList(), missing, other);
  }

  private String ww(
      String key,
      TransactionKeyEffect first,
      TransactionKeyEffect second,
      String one,
      String other,
      boolean byTime) {
    if (byTime) {
      return "%s wrote %s to %s and completed before %s began and wrote %s"
          .formatted(one, first.written().getLast(), key, other, second.written().getLast());
    }
    return "%s appended %s to %s before %s, which %s appended"
        .formatted(one, first.written().getLast(), key, second.written().getFirst(), other);
  }

  private static String value(@Nullable Object value) {
    return value == null ? "nil" : value.toString();
  }
}

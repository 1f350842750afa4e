package minos.check.anomaly.checker;

import static java.util.Collections.singletonList;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.Isolation.Level;
import minos.check.anomaly.Isolation.Order;
import minos.check.anomaly.transaction.MicroOp;
import minos.check.anomaly.transaction.RecordedTransaction;
import minos.check.anomaly.transaction.Transactions;
import minos.check.anomaly.transaction.Transactions.Write;
import minos.check.proof.Reason;
import org.jspecify.annotations.Nullable;

/** Numbers the writes of repeated values, and finds the writes that a read may have seen. */
final class RepeatedValueNumbering {
  private final Transactions transactions;
  private final Isolation isolation;

  /** Writes by key and value. */
  private final List<Map<@Nullable Object, List<Source>>> sources = new ArrayList<>();

  private final List<List<MicroOp>> steps = new ArrayList<>();
  private int nextNumber;

  /** The same transactions with numbered writes. */
  private final Transactions numbered;

  /**
   * One write of a repeated value.
   *
   * @param last whether it is the transaction's last write to the key
   */
  private record Source(NumberedValue numberedValue, RecordedTransaction writer, boolean last) {}

  RepeatedValueNumbering(Transactions transactions, Isolation isolation) {
    this.transactions = transactions;
    this.isolation = isolation;
    for (int key = 0; key < transactions.keys(); key++) {
      sources.add(new HashMap<>());
    }
    transactions.all().forEach(this::numberWrites);
    numbered = transactions.withSteps(steps);
  }

  private void numberWrites(RecordedTransaction transaction) {
    List<MicroOp> numbered = new ArrayList<>(transaction.steps());
    for (int at = 0; at < numbered.size(); at++) {
      MicroOp step = numbered.get(at);
      if (!step.reads() && transactions.isRepeated(step.key(), step.value())) {
        NumberedValue name = new NumberedValue(step.value(), nextNumber++);
        boolean last =
            numbered.subList(at + 1, numbered.size()).stream()
                .noneMatch(one -> one.writes(step.key()));
        sources
            .get(step.key())
            .computeIfAbsent(step.value(), none -> new ArrayList<>())
            .add(new Source(name, transaction, last));
        numbered.set(at, step.withValue(name));
      }
    }
    steps.add(numbered);
  }

  /** Copies all transactions with numbers for the written values; reads are unchanged. */
  List<List<MicroOp>> steps() {
    return steps.stream().<List<MicroOp>>map(ArrayList::new).toList();
  }

  /** The writes that an element of a list may come from, in the order of their commits. */
  List<@Nullable Object> candidateWrites(int key, Object element) {
    List<Source> all = sources.get(key).getOrDefault(element, List.of());
    return all.stream()
        .sorted(Comparator.comparingInt(source -> source.writer().completed()))
        .<@Nullable Object>map(Source::numberedValue)
        .toList();
  }

  /**
   * Whether one element may directly follow another one in a list: the appends of a transaction are
   * adjacent and in order.
   *
   * @param before null at the beginning
   */
  boolean mayFollow(int key, @Nullable Object before, @Nullable Object element) {
    Write write = numbered.writer(key, element).orElseThrow();
    Optional<Write> previous = before == null ? Optional.empty() : numbered.writer(key, before);
    if (previous.isEmpty() || previous.get().last()) {
      return write.index() == 0;
    }
    return write.transaction() == previous.get().transaction()
        && write.index() == previous.get().index() + 1;
  }

  /**
   * The writes that a read of a register may have seen, the most likely first; if there is none,
   * one impossible write. An unnumbered value represents the initial value.
   */
  List<@Nullable Object> candidateWrites(RecordedTransaction reader, int at) {
    MicroOp read = reader.steps().get(at);
    List<Source> all = sources.get(read.key()).getOrDefault(read.value(), List.of());
    boolean isInitial = transactions.isInitial(read.key(), read.value());
    Object fallback = isInitial || all.isEmpty() ? read.value() : all.getFirst().numberedValue();
    if (isolation.level() == Level.READ_UNCOMMITTED) {
      return singletonList(fallback);
    }
    List<@Nullable Object> ownWrites =
        steps.get(reader.number()).subList(0, at).stream()
            .filter(step -> step.writes(read.key()))
            .<@Nullable Object>map(MicroOp::value)
            .toList();
    boolean isCursor =
        isolation.level() == Level.CURSOR_STABILITY
            && ownWrites.isEmpty()
            && reader.steps().stream().anyMatch(step -> step.writes(read.key()));
    if (isolation.level().readsAnyVersion() && !isCursor) {
      for (Object name : ownWrites) {
        if (name instanceof NumberedValue numbered
            && Objects.equals(numbered.value(), read.value())) {
          return singletonList(name);
        }
      }
      if (isInitial) {
        return singletonList(read.value());
      }
    } else if (!ownWrites.isEmpty()) {
      boolean isLast =
          ownWrites.getLast() instanceof NumberedValue numbered
              && Objects.equals(numbered.value(), read.value());
      return singletonList(isLast ? ownWrites.getLast() : fallback);
    }
    List<@Nullable Object> possible = new ArrayList<>();
    all.stream()
        .filter(source -> source.last() && isPossible(source.writer(), reader))
        .sorted(Comparator.comparingInt(source -> age(source.writer(), reader)))
        .forEach(source -> possible.add(source.numberedValue()));
    if (isInitial) {
      possible.add(read.value());
    }
    return possible.isEmpty() ? singletonList(fallback) : possible;
  }

  private boolean isPossible(RecordedTransaction writer, RecordedTransaction reader) {
    return writer.number() != reader.number()
        && !writer.isAborted()
        && (isolation.order() != Order.REALTIME || writer.invoked() < reader.completed());
  }

  /**
   * Returns a sort key for writers: those that began shortly before the reader ended come first,
   * and those that began after that come last.
   */
  private static int age(RecordedTransaction writer, RecordedTransaction reader) {
    int age = reader.completed() - writer.invoked();
    return age >= 0 ? age : Integer.MAX_VALUE / 2 - age;
  }

  Reason doubt(int key, @Nullable Object value) {
    List<Source> all = sources.get(key).getOrDefault(value, List.of());
    Reason by =
        all.size() == 1
            ? Reason.of(
                "was the initial value and was written again by ", describeWriter(all.getFirst()))
            : Reason.of("was written twice, by %s and by %s")
                .formatted(describeWriter(all.get(0)), describeWriter(all.get(1)));
    return Reason.of(
            "Not everything could be checked: %s of key %s %s, so it is unknown which write a read"
                + " saw. Write each value only once.")
        .formatted(value == null ? "nil" : value, transactions.key(key), by);
  }

  private Reason describeWriter(Source source) {
    return transactions.describe(source.writer().number());
  }
}

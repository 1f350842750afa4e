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
  private int names;

  /** The same transactions with numbered writes. */
  private final Transactions named;

  /**
   * @param last whether the transaction did not write the key again
   */
  private record Source(NumberedValue name, RecordedTransaction writer, boolean last) {}

  RepeatedValueNumbering(Transactions transactions, Isolation isolation) {
    this.transactions = transactions;
    this.isolation = isolation;
    for (int key = 0; key < transactions.keys(); key++) {
      sources.add(new HashMap<>());
    }
    transactions.all().forEach(this::name);
    named = transactions.with(steps);
  }

  private void name(RecordedTransaction transaction) {
    List<MicroOp> named = new ArrayList<>(transaction.steps());
    for (int at = 0; at < named.size(); at++) {
      MicroOp step = named.get(at);
      if (!step.reads() && transactions.isRepeated(step.key(), step.value())) {
        NumberedValue name = new NumberedValue(step.value(), names++);
        boolean last =
            named.subList(at + 1, named.size()).stream().noneMatch(one -> one.writes(step.key()));
        sources
            .get(step.key())
            .computeIfAbsent(step.value(), none -> new ArrayList<>())
            .add(new Source(name, transaction, last));
        named.set(at, step.with(name));
      }
    }
    steps.add(named);
  }

  /** Copies all transactions with numbers for the written values; reads are unchanged. */
  List<List<MicroOp>> steps() {
    return steps.stream().<List<MicroOp>>map(ArrayList::new).toList();
  }

  /** The writes that an element of a list may come from, in the order of their commits. */
  List<@Nullable Object> names(int key, Object element) {
    List<Source> all = sources.get(key).getOrDefault(element, List.of());
    return all.stream()
        .sorted(Comparator.comparingInt(source -> source.writer().completed()))
        .<@Nullable Object>map(Source::name)
        .toList();
  }

  /**
   * Whether one element may directly follow another one in a list: the appends of a transaction are
   * adjacent and in order.
   *
   * @param before null at the beginning
   */
  boolean follow(int key, @Nullable Object before, @Nullable Object element) {
    Write write = named.writer(key, element).orElseThrow();
    Optional<Write> previous = before == null ? Optional.empty() : named.writer(key, before);
    if (previous.isEmpty() || previous.get().last()) {
      return write.place() == 0;
    }
    return write.transaction() == previous.get().transaction()
        && write.place() == previous.get().place() + 1;
  }

  /**
   * The writes that a read of a register may have seen, the most likely first; if none is possible,
   * a wrong one. The plain value stands for the initial value.
   */
  List<@Nullable Object> names(RecordedTransaction reader, int at) {
    MicroOp read = reader.steps().get(at);
    List<Source> all = sources.get(read.key()).getOrDefault(read.value(), List.of());
    boolean wasFirst = transactions.isInitial(read.key(), read.value());
    Object any = wasFirst || all.isEmpty() ? read.value() : all.getFirst().name();
    if (isolation.level() == Level.READ_UNCOMMITTED) {
      return singletonList(any);
    }
    List<@Nullable Object> own =
        steps.get(reader.number()).subList(0, at).stream()
            .filter(step -> step.writes(read.key()))
            .<@Nullable Object>map(MicroOp::value)
            .toList();
    boolean isCursor =
        isolation.level() == Level.CURSOR_STABILITY
            && own.isEmpty()
            && reader.steps().stream().anyMatch(step -> step.writes(read.key()));
    if (isolation.level().readsAnyVersion() && !isCursor) {
      for (Object name : own) {
        if (name instanceof NumberedValue named && Objects.equals(named.value(), read.value())) {
          return singletonList(name);
        }
      }
      if (wasFirst) {
        return singletonList(read.value());
      }
    } else if (!own.isEmpty()) {
      boolean isLast =
          own.getLast() instanceof NumberedValue named
              && Objects.equals(named.value(), read.value());
      return singletonList(isLast ? own.getLast() : any);
    }
    List<@Nullable Object> possible = new ArrayList<>();
    all.stream()
        .filter(source -> source.last() && isPossible(source.writer(), reader))
        .sorted(Comparator.comparingInt(source -> age(source.writer(), reader)))
        .forEach(source -> possible.add(source.name()));
    if (wasFirst) {
      possible.add(read.value());
    }
    return possible.isEmpty() ? singletonList(any) : possible;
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
            ? Reason.of("was the initial value and was written again by ", where(all.getFirst()))
            : Reason.of("was written twice, by %s and by %s")
                .formatted(where(all.get(0)), where(all.get(1)));
    return Reason.of(
            "Not everything could be checked: %s of key %s %s, so it is unknown which write a read"
                + " saw. Write each value only once.")
        .formatted(value == null ? "nil" : value, transactions.key(key), by);
  }

  private Reason where(Source source) {
    return transactions.describe(source.writer().number());
  }
}

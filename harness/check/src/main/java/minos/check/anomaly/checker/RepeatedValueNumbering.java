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

/**
 * Makes values that are written to a key more than once unique, by giving each write a serial
 * number. Finds the writes that a read may have seen.
 */
final class RepeatedValueNumbering {
  private final Transactions transactions;
  private final Isolation isolation;

  /** Writes by key and value. */
  private final List<Map<@Nullable Object, List<NumberedWrite>>> writesByKey = new ArrayList<>();

  private final List<List<MicroOp>> stepsByTransaction = new ArrayList<>();
  private final Map<MicroOp, List<NumberedWrite>> oldestFirstByRead = new HashMap<>();
  private final Map<MicroOp, List<@Nullable Object>> valuesByRead = new HashMap<>();
  private int nextNumber;

  /** The same transactions with numbered writes. */
  private final Transactions numbered;

  /**
   * One write of a repeated value.
   *
   * @param isLastWrite whether it is the transaction's last write to the key
   */
  private record NumberedWrite(
      NumberedValue numberedValue, RecordedTransaction writer, boolean isLastWrite) {}

  RepeatedValueNumbering(Transactions transactions, Isolation isolation) {
    this.transactions = transactions;
    this.isolation = isolation;
    for (int key = 0; key < transactions.keyCount(); key++) {
      writesByKey.add(new HashMap<>());
    }
    transactions.all().forEach(this::numberWrites);
    numbered = transactions.withSteps(stepsByTransaction);
  }

  private void numberWrites(RecordedTransaction transaction) {
    List<MicroOp> numberedSteps = new ArrayList<>(transaction.steps());
    for (int stepIndex = 0; stepIndex < numberedSteps.size(); stepIndex++) {
      MicroOp step = numberedSteps.get(stepIndex);
      if (!step.isRead() && transactions.isRepeated(step.key(), step.value())) {
        NumberedValue numberedValue = new NumberedValue(step.value(), nextNumber++);
        boolean isLastWrite =
            numberedSteps.subList(stepIndex + 1, numberedSteps.size()).stream()
                .noneMatch(laterStep -> laterStep.writes(step.key()));
        writesByKey
            .get(step.key())
            .computeIfAbsent(step.value(), none -> new ArrayList<>())
            .add(new NumberedWrite(numberedValue, transaction, isLastWrite));
        numberedSteps.set(stepIndex, step.withValue(numberedValue));
      }
    }
    stepsByTransaction.add(numberedSteps);
  }

  /** Copies the steps of all transactions. Repeated writes are numbered; reads are unchanged. */
  List<List<MicroOp>> copySteps() {
    return stepsByTransaction.stream().<List<MicroOp>>map(ArrayList::new).toList();
  }

  /** The writes that an element of a list may come from, in the order of their commits. */
  List<@Nullable Object> candidateWrites(int key, Object element) {
    List<NumberedWrite> writes = writesByKey.get(key).getOrDefault(element, List.of());
    return writes.stream()
        .sorted(Comparator.comparingInt(write -> write.writer().completedAt()))
        .<@Nullable Object>map(NumberedWrite::numberedValue)
        .toList();
  }

  /**
   * Whether {@code element} may directly follow {@code previousElement} in a list. A transaction's
   * appends must be adjacent and in order.
   *
   * @param previousElement null at the start of the list
   */
  boolean mayFollow(int key, @Nullable Object previousElement, @Nullable Object element) {
    Write write = numbered.findWrite(key, element).orElseThrow();
    Optional<Write> previous =
        previousElement == null ? Optional.empty() : numbered.findWrite(key, previousElement);
    // A write's index and isLast refer to the appends of its transaction to this key.
    if (previous.isEmpty() || previous.get().isLast()) {
      return write.index() == 0;
    }
    return write.transaction() == previous.get().transaction()
        && write.index() == previous.get().index() + 1;
  }

  /**
   * The writes that a register read may have seen, most likely first. If none fits, returns an
   * arbitrary one, so that the checker reports the anomaly. The initial value is returned as it is,
   * without a number.
   */
  List<@Nullable Object> candidateWrites(RecordedTransaction reader, int stepIndex) {
    MicroOp read = reader.steps().get(stepIndex);
    List<NumberedWrite> writes = writesByKey.get(read.key()).getOrDefault(read.value(), List.of());
    boolean isInitial = transactions.isInitial(read.key(), read.value());
    Object fallback =
        isInitial || writes.isEmpty() ? read.value() : writes.getFirst().numberedValue();
    if (isolation.level() == Level.READ_UNCOMMITTED) {
      return singletonList(fallback);
    }
    List<@Nullable Object> ownWrites =
        stepsByTransaction.get(reader.number()).subList(0, stepIndex).stream()
            .filter(step -> step.writes(read.key()))
            .<@Nullable Object>map(MicroOp::value)
            .toList();
    // Cursor stability restricts only the reads of a key that the transaction writes afterward.
    boolean isCursorRead =
        isolation.level() == Level.CURSOR_STABILITY
            && ownWrites.isEmpty()
            && reader.steps().stream().anyMatch(step -> step.writes(read.key()));
    boolean readsAnyVersion = isolation.level().readsAnyVersion() && !isCursorRead;
    if (readsAnyVersion) {
      for (Object ownValue : ownWrites) {
        if (isNumberedWriteOf(ownValue, read)) {
          return singletonList(ownValue);
        }
      }
      if (isInitial) {
        return singletonList(read.value());
      }
      // Writes that the reader cannot have seen only cost a try, so most reads share one list.
      List<NumberedWrite> oldestFirst =
          oldestFirstByRead.computeIfAbsent(read, unused -> oldestFirst(writes));
      if (oldestFirst.stream().limit(2).filter(it -> mayBeVisibleTo(it.writer(), reader)).count()
          == 2) {
        return valuesByRead.computeIfAbsent(
            read,
            unused ->
                oldestFirst.stream().<@Nullable Object>map(NumberedWrite::numberedValue).toList());
      }
    } else if (!ownWrites.isEmpty()) {
      // This level requires that a transaction reads its own last write.
      Object lastOwnWrite = ownWrites.getLast();
      return singletonList(isNumberedWriteOf(lastOwnWrite, read) ? lastOwnWrite : fallback);
    }
    List<@Nullable Object> candidates = new ArrayList<>();
    writes.stream()
        .filter(write -> write.isLastWrite() && mayBeVisibleTo(write.writer(), reader))
        .sorted(
            Comparator.comparingInt(write ->
                readsAnyVersion ? write.writer().completedAt() : age(write.writer(), reader)))
        .forEach(write -> candidates.add(write.numberedValue()));
    if (isInitial) {
      candidates.add(read.value());
    }
    return candidates.isEmpty() ? singletonList(fallback) : candidates;
  }

  /** If any version will do, the oldest one is the least likely to depend on its reader. */
  private static List<NumberedWrite> oldestFirst(List<NumberedWrite> writes) {
    return writes.stream()
        .filter(write -> write.isLastWrite() && !write.writer().isAborted())
        .sorted(Comparator.comparingInt(write -> write.writer().completedAt()))
        .toList();
  }

  private static boolean isNumberedWriteOf(@Nullable Object written, MicroOp read) {
    return written instanceof NumberedValue numberedValue
        && Objects.equals(numberedValue.value(), read.value());
  }

  private boolean mayBeVisibleTo(RecordedTransaction writer, RecordedTransaction reader) {
    return writer.number() != reader.number()
        && !writer.isAborted()
        && (isolation.order() != Order.REALTIME || writer.invokedAt() < reader.completedAt());
  }

  /**
   * A sort key: the time from the writer's invocation to the reader's completion. Writers invoked
   * after that completion sort last.
   */
  private static int age(RecordedTransaction writer, RecordedTransaction reader) {
    int age = reader.completedAt() - writer.invokedAt();
    int greaterThanAnyAge = Integer.MAX_VALUE / 2;
    return age >= 0 ? age : greaterThanAnyAge + Math.abs(age);
  }

  Reason ambiguityReason(int key, @Nullable Object value) {
    List<NumberedWrite> writes = writesByKey.get(key).getOrDefault(value, List.of());
    Reason writersText =
        writes.size() == 1
            ? Reason.of(
                "was the initial value and was written again by ",
                describeWriter(writes.getFirst()))
            : Reason.format(
                "was written twice, by %s and by %s",
                describeWriter(writes.get(0)), describeWriter(writes.get(1)));
    return Reason.format(
        "Not everything could be checked: %s of key %s %s, so it is unknown which write a read"
            + " saw. Write each value only once.",
        value == null ? "nil" : value, transactions.keyName(key), writersText);
  }

  private Reason describeWriter(NumberedWrite write) {
    return transactions.describe(write.writer().number());
  }

  /**
   * A written value plus a serial number that tells repeated writes apart. Prints as the value
   * alone.
   */
  private record NumberedValue(@Nullable Object value, int number) {
    @Override
    public String toString() {
      return value == null ? "nil" : value.toString();
    }
  }
}

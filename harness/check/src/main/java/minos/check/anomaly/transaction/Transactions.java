package minos.check.anomaly.transaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.check.proof.Reason;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Indices;
import minos.history.Operation;
import minos.history.Values;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of one database, stored in columns and numbered from 0 in invocation order. A
 * step is one read or write within a transaction. Per-transaction objects are created only if the
 * fast path, {@link minos.check.anomaly.serial.SerialOrderSearch}, finds no order.
 */
public final class Transactions {
  /**
   * A write of a transaction.
   *
   * @param index its index among the transaction's writes to the key
   * @param isLast whether it is the last of these writes
   */
  public record Write(int transaction, int index, boolean isLast) {}

  /**
   * The data of the transactions, apart from their steps.
   *
   * @param operations for each transaction, its operation in the columns
   * @param keyIds maps between a key's number, counted from 0, and its value id in {@code columns}
   * @param hasReads whether any committed transaction has a read
   * @param noun the word for a transaction in messages
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Metadata(
      Columns columns,
      InitialValues initialValues,
      int[] operations,
      DenseNumbering keyIds,
      boolean hasListValues,
      boolean hasReads,
      String noun) {}

  private final Metadata metadata;
  private final Columns columns;
  private final int[] operations;
  private final Values values;
  private final StepColumns steps;
  private final Indices.Groups stepsByKey;
  private final WriteIndex writes;
  private @Nullable List<RecordedTransaction> all;

  /**
   * Indexes the steps by key.
   *
   * @param values the table that resolves the value ids in the steps
   */
  Transactions(Metadata metadata, Values values, StepColumns steps) {
    this.metadata = metadata;
    columns = metadata.columns();
    operations = metadata.operations();
    this.values = values;
    this.steps = steps;
    stepsByKey = Indices.grouped(steps.size(), metadata.keyIds().size(), steps::key);
    writes = new WriteIndex(this);
  }

  /**
   * A copy with the steps replaced.
   *
   * @param stepsByTransaction the new steps of each transaction
   */
  public Transactions withSteps(List<List<MicroOp>> stepsByTransaction) {
    Values newValues = values.copy();
    StepColumns newSteps = new StepColumns(size());
    for (List<MicroOp> transaction : stepsByTransaction) {
      for (MicroOp step : transaction) {
        int value = step.valueId() == Values.NONE ? newValues.of(step.value()) : step.valueId();
        newSteps.add(step.isRead(), step.key(), value);
      }
      newSteps.endTransaction();
    }
    return new Transactions(metadata, newValues, newSteps);
  }

  /** Whether the keys hold lists; otherwise they are registers. */
  public boolean hasListValues() {
    return metadata.hasListValues();
  }

  /** Whether any committed transaction has a read. */
  public boolean hasReads() {
    return metadata.hasReads();
  }

  public int size() {
    return operations.length;
  }

  public StepColumns steps() {
    return steps;
  }

  /** The steps of each key, in order of invocation. */
  public Indices.Groups stepsByKey() {
    return stepsByKey;
  }

  /** The table that resolves the value ids in the steps. */
  public Values values() {
    return values;
  }

  public boolean isCommitted(int transaction) {
    return columns.isOk(operations[transaction]);
  }

  public boolean isAborted(int transaction) {
    return columns.isFailed(operations[transaction]);
  }

  public int process(int transaction) {
    return columns.process(operations[transaction]);
  }

  /** The operation of the history that represents the transaction. */
  public Operation operation(int transaction) {
    return columns.operation(operations[transaction]);
  }

  /** The event position of a transaction's invocation. */
  public int invokedAt(int transaction) {
    return columns.invoked(operations[transaction]);
  }

  /**
   * The event position of a transaction's completion; {@link RecordedTransaction#NEVER} unless it
   * committed.
   */
  public int completedAt(int transaction) {
    return isCommitted(transaction)
        ? columns.completed(operations[transaction])
        : RecordedTransaction.NEVER;
  }

  /** The committed transactions in order of completion. */
  public int[] committedInCompletionOrder() {
    return Indices.sorted(Indices.where(size(), this::isCommitted), this::completedAt);
  }

  /** All transactions as objects; uses a lot of memory. */
  public List<RecordedTransaction> all() {
    if (all == null) {
      all = IntStream.range(0, size()).mapToObj(this::create).toList();
    }
    return all;
  }

  public RecordedTransaction get(int number) {
    return all == null ? create(number) : all.get(number);
  }

  private RecordedTransaction create(int number) {
    List<MicroOp> microOps = new ArrayList<>(steps.endOfSteps(number) - steps.firstStep(number));
    for (int step = steps.firstStep(number); step < steps.endOfSteps(number); step++) {
      int value = steps.value(step);
      microOps.add(new MicroOp(steps.isRead(step), steps.key(step), value, values.get(value)));
    }
    return new RecordedTransaction(
        number,
        isCommitted(number),
        isAborted(number),
        process(number),
        invokedAt(number),
        completedAt(number),
        microOps);
  }

  /** What a transaction did to one of its keys. */
  public TransactionKeyEffect effect(int transaction, int key) {
    return TransactionKeyEffect.allOf(get(transaction), hasListValues()).stream()
        .filter(effect -> effect.key() == key)
        .findFirst()
        .orElseThrow();
  }

  public int keyCount() {
    return metadata.keyIds().size();
  }

  public Object keyName(int number) {
    return Objects.requireNonNull(columns.values().get((int) metadata.keyIds().key(number)));
  }

  /** The id of a register's initial value; {@link Values#NONE} if the history lacks that value. */
  public int initialValueId(int key) {
    return values.find(metadata.initialValues().forKey(keyName(key)));
  }

  /** Whether the value is the initial value of a register. */
  public boolean isInitial(int key, @Nullable Object value) {
    return !hasListValues() && Objects.equals(value, metadata.initialValues().forKey(keyName(key)));
  }

  /** The last write of a value to a key; empty if there is none. */
  public Optional<Write> findWrite(int key, @Nullable Object value) {
    return writes.findWrite(key, values.find(value));
  }

  /**
   * Whether reads of a value are ambiguous: it was written several times, or is also the initial
   * value.
   */
  public boolean isRepeated(int key, @Nullable Object value) {
    return writes.isRepeated(key, values.find(value));
  }

  public boolean hasRepeatedValues() {
    return writes.hasRepeatedValues();
  }

  /**
   * The transaction that completed last. For an uncommitted transaction, its invocation counts as
   * its end.
   */
  public int lastToEnd(List<Integer> candidates) {
    return candidates.stream()
        .max(
            Comparator.comparingInt(
                number -> isCommitted(number) ? completedAt(number) : invokedAt(number)))
        .orElseThrow();
  }

  /** Formats a transaction, such as {@code process 3's txn (ops 12-17)}. */
  public Reason describe(int number) {
    String outcome = "";
    if (!isCommitted(number)) {
      outcome = isAborted(number) ? "aborted" : "outcome unknown";
    }
    return Reason.ofOperation(operation(number), metadata.noun(), outcome);
  }

  /**
   * A hint to append to a message if the writer began after the reader completed; otherwise empty.
   */
  public String lateWriteHint(int writer, int reader) {
    return columns.hasRealTime() && get(writer).invokedAt() > get(reader).completedAt()
        ? "; the only write of this value began after the read ended, so the value may be left"
            + " over from an earlier run"
        : "";
  }
}

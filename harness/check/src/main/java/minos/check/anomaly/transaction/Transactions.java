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
 * The transactions of one database, numbered from 0 in order of invocation, in columns. Objects for
 * them are only created where a history needs more than {@link
 * minos.check.anomaly.serial.SerialOrderSearch}.
 */
public final class Transactions {
  /**
   * A write of a transaction.
   *
   * @param index its index among the transaction's writes to the key
   * @param last whether it is the last of these writes
   */
  public record Write(int transaction, int index, boolean last) {}

  /**
   * What the history says about its transactions, apart from their steps.
   *
   * @param operations for each transaction, its operation in the columns
   * @param keys for each key, the number of its name among the values of the columns
   * @param hasReads whether any committed transaction has a read
   * @param noun the word for a transaction in messages
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Source(
      Columns columns,
      InitialValues initialValues,
      int[] operations,
      DenseNumbering keys,
      boolean areLists,
      boolean hasReads,
      String noun) {}

  private final Source source;
  private final Columns columns;
  private final int[] operations;
  private final Values values;
  private final StepColumns steps;
  private final Indices.Groups byKey;
  private final WriteIndex writes;
  private @Nullable List<RecordedTransaction> all;

  /**
   * Indexes the steps by key.
   *
   * @param values the values whose numbers the steps use
   */
  Transactions(Source source, Values values, StepColumns steps) {
    this.source = source;
    columns = source.columns();
    operations = source.operations();
    this.values = values;
    this.steps = steps;
    byKey = Indices.grouped(steps.size(), source.keys().size(), steps::key);
    writes = new WriteIndex(this);
  }

  /**
   * A copy with other values.
   *
   * @param changed the steps of each transaction
   */
  public Transactions withSteps(List<List<MicroOp>> changed) {
    Values newValues = values.copy();
    StepColumns newSteps = new StepColumns(size());
    for (List<MicroOp> transaction : changed) {
      for (MicroOp step : transaction) {
        int value = step.valueId() == Values.NONE ? newValues.of(step.value()) : step.valueId();
        newSteps.add(step.reads(), step.key(), value);
      }
      newSteps.endTransaction();
    }
    return new Transactions(source, newValues, newSteps);
  }

  /** Whether the keys have lists; otherwise they are registers. */
  public boolean areLists() {
    return source.areLists();
  }

  /** Whether any committed transaction has a read. */
  public boolean hasReads() {
    return source.hasReads();
  }

  public int size() {
    return operations.length;
  }

  public StepColumns steps() {
    return steps;
  }

  /** The steps of each key, in order of invocation. */
  public Indices.Groups byKey() {
    return byKey;
  }

  /** The values whose numbers the steps use. */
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

  /** The place of a transaction's invocation among all events. */
  public int invoked(int transaction) {
    return columns.invoked(operations[transaction]);
  }

  /**
   * The place of a transaction's completion among all events; {@link RecordedTransaction#NEVER}
   * unless it committed.
   */
  public int completed(int transaction) {
    return isCommitted(transaction)
        ? columns.completed(operations[transaction])
        : RecordedTransaction.NEVER;
  }

  /** The committed transactions in order of completion. */
  public int[] byCompletion() {
    return Indices.sorted(Indices.where(size(), this::isCommitted), this::completed);
  }

  /** All transactions as objects, which need much memory. */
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
    List<MicroOp> microOps = new ArrayList<>(steps.start(number + 1) - steps.start(number));
    for (int step = steps.start(number); step < steps.start(number + 1); step++) {
      int value = steps.value(step);
      microOps.add(new MicroOp(steps.reads(step), steps.key(step), value, values.get(value)));
    }
    return new RecordedTransaction(
        number,
        isCommitted(number),
        isAborted(number),
        process(number),
        invoked(number),
        completed(number),
        microOps);
  }

  /** What a transaction did to one of its keys. */
  public TransactionKeyEffect effect(int transaction, int key) {
    return TransactionKeyEffect.of(get(transaction), areLists()).stream()
        .filter(effect -> effect.key() == key)
        .findFirst()
        .orElseThrow();
  }

  public int keys() {
    return source.keys().size();
  }

  public Object key(int number) {
    return Objects.requireNonNull(columns.values().get((int) source.keys().key(number)));
  }

  /** The number of a register's initial value; {@link Values#NONE} if it does not occur. */
  public int initial(int key) {
    return values.find(source.initialValues().of(key(key)));
  }

  /** Whether the value is the initial value of a register. */
  public boolean isInitial(int key, @Nullable Object value) {
    return !areLists() && Objects.equals(value, source.initialValues().of(key(key)));
  }

  /** The last write of a value to a key; empty if there is none. */
  public Optional<Write> writer(int key, @Nullable Object value) {
    return writes.writer(key, values.find(value));
  }

  /**
   * Whether a value was written several times, or is also the initial value, so that a read may
   * have seen any of these.
   */
  public boolean isRepeated(int key, @Nullable Object value) {
    return writes.isRepeated(key, values.find(value));
  }

  public boolean hasRepeated() {
    return writes.hasRepeated();
  }

  /** The transaction that completed last; for an uncommitted transaction, its invocation counts. */
  public int lastToEnd(List<Integer> candidates) {
    return candidates.stream()
        .max(
            Comparator.comparingInt(
                number -> isCommitted(number) ? completed(number) : invoked(number)))
        .orElseThrow();
  }

  /** Formats a transaction, such as {@code process 3's txn (ops 12-17)}. */
  public Reason describe(int number) {
    String outcome = isCommitted(number) ? "" : isAborted(number) ? "aborted" : "outcome unknown";
    return Reason.naming(operation(number), source.noun(), outcome);
  }

  /**
   * A suffix for a message if the only write of a value began after its read had ended; otherwise
   * empty.
   */
  public String lateWriteHint(int writer, int reader) {
    return columns.hasRealTime() && get(writer).invoked() > get(reader).completed()
        ? ", and this only write of it began after the read had ended; so the value may be left"
            + " from an earlier run"
        : "";
  }
}

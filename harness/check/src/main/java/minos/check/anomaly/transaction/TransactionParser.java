package minos.check.anomaly.transaction;

import java.util.stream.IntStream;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Values;
import minos.model.NilReads;

/**
 * Parses the values of operations as transactions. Each is a list of steps: {@code ["append", key,
 * value]} or {@code ["w", key, value]}, and {@code ["r", key, result]}; {@code read} and {@code
 * write} are aliases. Steps, names, keys and values are passed as their int ids in {@link Values}.
 */
public final class TransactionParser {
  private static final String FORMAT_HINT =
      "a txn is a list of [\"append\", key, value], [\"w\", key, value] and [\"r\", key, found]";

  private final Columns columns;
  private final Values values;
  private final boolean nilMeansAbsent;
  private final StepColumns steps;
  private final DenseNumbering keys = new DenseNumbering();

  /** The value ids of the step names; {@link Values#NONE} for a name that the history lacks. */
  private final int[] readNameIds;

  private final int[] writeNameIds;
  private final int appendNameId;
  private boolean hasAppends;
  private boolean hasWrites;
  private boolean sawListValue;
  private boolean hasCommittedReads;

  private TransactionParser(Columns columns, int transactionCount, NilReads nilReads) {
    this.columns = columns;
    values = columns.values();
    nilMeansAbsent = nilReads == NilReads.ABSENT;
    steps = new StepColumns(transactionCount);
    readNameIds = new int[] {values.find("r"), values.find("read")};
    writeNameIds = new int[] {values.find("w"), values.find("write")};
    appendNameId = values.find("append");
  }

  /**
   * Parses the transactions of one database.
   *
   * @param operations its operations, in order of invocation
   * @param noun the word for a transaction in messages, such as {@code txn}
   * @throws IllegalArgumentException if an operation is not a transaction, or if there are both
   *     appends and writes
   */
  public static Transactions parse(
      Columns columns, IntStream operations, InitialValues initialValues, String noun) {
    int[] operationIds = operations.toArray();
    TransactionParser parser =
        new TransactionParser(columns, operationIds.length, initialValues.nilReads());
    for (int operation : operationIds) {
      parser.addTransaction(operation);
    }
    return parser.build(operationIds, initialValues, noun);
  }

  private Transactions build(int[] operations, InitialValues initialValues, String noun) {
    if (hasAppends && hasWrites) {
      throw new IllegalArgumentException(
          "some transactions append and some write; a history must have only one of the two");
    }
    boolean hasListValues = hasAppends || (!hasWrites && sawListValue);
    if (hasListValues && initialValues.initial() != null) {
      throw new IllegalArgumentException(
          "lists begin empty, not with %s; remove --initial".formatted(initialValues.initial()));
    }
    return new Transactions(
        new Transactions.Metadata(
            columns, initialValues, operations, keys, hasListValues, hasCommittedReads, noun),
        values,
        steps);
  }

  private void addTransaction(int operation) {
    boolean committed = columns.isOk(operation);
    int value = committed ? columns.result(operation) : columns.argument(operation);
    if (!values.isList(value)) {
      throw badInput(operation, FORMAT_HINT + ", not " + values.get(value));
    }
    for (int step : values.elements(value)) {
      addStep(operation, committed, step);
    }
    steps.endTransaction();
  }

  /** Adds a step, unless it is a read whose result is unknown. */
  private void addStep(int operation, boolean committed, int step) {
    // Values.first and Values.second accept only pairs, and return NONE for all other values.
    boolean isPair = values.first(step) != Values.NONE;
    if (!committed && isPair && isRead(values.first(step))) {
      return; // some tools record a read's invocation as ["r", key]
    }
    // A step is [name, key, value]; any other shape makes the key NONE.
    int nameAndKey = values.isList(step) ? values.withoutLast(step) : Values.NONE;
    int key = nameAndKey == Values.NONE ? Values.NONE : values.second(nameAndKey);
    if (key == Values.NONE || key == Values.NIL) {
      throw badInput(operation, FORMAT_HINT + "; a step is " + values.get(step));
    }
    int name = values.first(nameAndKey);
    int value = values.last(step);
    boolean isRead = isRead(name);
    if (isRead) {
      hasCommittedReads |= committed;
    } else if (name == appendNameId) {
      hasAppends = true;
    } else if (name == writeNameIds[0] || name == writeNameIds[1]) {
      hasWrites = true;
    } else {
      throw badInput(operation, FORMAT_HINT + "; a step is " + values.get(step));
    }
    sawListValue |= values.isList(value);
    int keyNumber = keys.intern(key);
    boolean isResultKnown = committed && (value != Values.NIL || nilMeansAbsent);
    if (!isRead || isResultKnown) {
      steps.add(isRead, keyNumber, value);
    }
  }

  private boolean isRead(int name) {
    return name == readNameIds[0] || name == readNameIds[1];
  }

  private IllegalArgumentException badInput(int operation, String why) {
    return new IllegalArgumentException(
        "at index %d, %s".formatted(columns.invocationIndex(operation), why));
  }
}

package minos.check.anomaly.transaction;

import java.util.stream.IntStream;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Values;
import minos.model.NilReads;

/**
 * Parses the values of operations as transactions. Each is a list of {@code ["append", key, value]}
 * or {@code ["w", key, value]}, and {@code ["r", key, found]}; {@code read} and {@code write} are
 * other names.
 */
public final class TransactionParser {
  private static final String SHAPE =
      "a txn is a list of [\"append\", key, value], [\"w\", key, value] and [\"r\", key, found]";

  private final Columns columns;
  private final Values values;
  private final boolean isNilKnown;
  private final StepColumns steps;
  private final DenseNumbering keys = new DenseNumbering();

  /** The numbers of the names of steps; {@link Values#NONE} if no step has the name. */
  private final int[] reads;

  private final int[] writes;
  private final int append;
  private boolean hasAppends;
  private boolean hasWrites;
  private boolean hasLists;
  private boolean hasCommittedReads;

  private TransactionParser(Columns columns, int size, NilReads nilReads) {
    this.columns = columns;
    values = columns.values();
    isNilKnown = nilReads == NilReads.ABSENT;
    steps = new StepColumns(size);
    reads = new int[] {values.find("r"), values.find("read")};
    writes = new int[] {values.find("w"), values.find("write")};
    append = values.find("append");
  }

  /**
   * @param operations on one database, in order of invocation
   * @param noun what reasons call a transaction, such as {@code txn}
   * @throws IllegalArgumentException if an operation is no transaction, or if there are both
   *     appends and writes
   */
  public static Transactions parse(
      Columns columns, IntStream operations, InitialValues beginning, String noun) {
    int[] all = operations.toArray();
    TransactionParser parser = new TransactionParser(columns, all.length, beginning.nilReads());
    for (int operation : all) {
      parser.add(operation);
    }
    return parser.transactions(all, beginning, noun);
  }

  private Transactions transactions(int[] operations, InitialValues beginning, String noun) {
    if (hasAppends && hasWrites) {
      throw new IllegalArgumentException(
          "some transactions append and some write; a history must have only one of the two");
    }
    boolean areLists = hasAppends || (!hasWrites && hasLists);
    if (areLists && beginning.initial() != null) {
      throw new IllegalArgumentException(
          "lists begin empty, not with %s; remove --initial".formatted(beginning.initial()));
    }
    return new Transactions(
        new Transactions.Source(
            columns, beginning, operations, keys, areLists, hasCommittedReads, noun),
        values,
        steps);
  }

  private void add(int operation) {
    boolean committed = columns.isOk(operation);
    int value = committed ? columns.result(operation) : columns.argument(operation);
    if (!values.isList(value)) {
      throw wrong(operation, SHAPE + ", not " + values.get(value));
    }
    for (int step : values.elements(value)) {
      add(operation, committed, step);
    }
    steps.end();
  }

  /** Adds a step, unless it is a read whose result is unknown. */
  private void add(int operation, boolean committed, int step) {
    if (!committed && values.first(step) != Values.NONE && isRead(values.first(step))) {
      return; // ["r", key], as some recorders invoke a read
    }
    int access = values.isList(step) ? values.withoutLast(step) : Values.NONE;
    int key = access == Values.NONE ? Values.NONE : values.second(access);
    if (key == Values.NONE || key == Values.NIL) {
      throw wrong(operation, SHAPE + "; a step is " + values.get(step));
    }
    int name = values.first(access);
    int value = values.last(step);
    boolean isRead = isRead(name);
    if (isRead) {
      hasCommittedReads |= committed;
    } else if (name == append) {
      hasAppends = true;
    } else if (name == writes[0] || name == writes[1]) {
      hasWrites = true;
    } else {
      throw wrong(operation, SHAPE + "; a step is " + values.get(step));
    }
    hasLists |= values.isList(value);
    int number = keys.of(key);
    if (!isRead || (committed && (value != Values.NIL || isNilKnown))) {
      steps.add(isRead, number, value);
    }
  }

  private boolean isRead(int name) {
    return name == reads[0] || name == reads[1];
  }

  private IllegalArgumentException wrong(int operation, String why) {
    return new IllegalArgumentException(
        "at index %d, %s".formatted(columns.operation(operation).invocation().index(), why));
  }
}

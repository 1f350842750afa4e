package minos.check.anomaly.transaction;

import java.util.Optional;
import minos.check.proof.OperationFormatter;
import minos.check.proof.Reason;
import minos.check.proof.Reference;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Values;

/**
 * Scans all transaction steps of a history, such as {@code ["r", "x", 3]}. Steps and their parts
 * are ids in {@link Values}.
 */
public final class TransactionSteps {
  private final Columns columns;
  private final Values values;
  private final int[] readNameIds;
  private final int[] writeNameIds;
  private final boolean mayHaveSteps;

  public TransactionSteps(Columns columns) {
    this.columns = columns;
    values = columns.values();
    readNameIds = new int[] {values.find("r"), values.find("read")};
    writeNameIds = new int[] {values.find("w"), values.find("write"), values.find("append")};
    mayHaveSteps = values.hasNestedLists();
  }

  /** The number of distinct keys in all steps; 0 if there are no transactions. */
  public int countKeys() {
    DenseNumbering keys = new DenseNumbering();
    for (int operation = 0; mayHaveSteps && operation < columns.size(); operation++) {
      for (int step : parseSteps(columns.argument(operation))) {
        // The key of a whole transaction, if it has one, names an independent database.
        long databaseAndKey = (long) columns.key(operation) << 32 | keyOf(step);
        keys.intern(databaseAndKey);
      }
    }
    return keys.size();
  }

  /** Describes the first committed transaction whose completion lacks a step of its invocation. */
  public Optional<Reason> describeFirstIncompleteTransaction() {
    for (int operation = 0; mayHaveSteps && operation < columns.size(); operation++) {
      int[] invoked =
          columns.isOk(operation) ? parseSteps(columns.argument(operation)) : new int[0];
      int[] completed = invoked.length == 0 ? invoked : parseSteps(columns.result(operation));
      for (int at = 0; at < invoked.length; at++) {
        if (!consumeMatch(invoked[at], completed, at)) {
          long index = columns.operation(operation).completion().orElseThrow().index();
          return Optional.of(
              Reason.format(
                  "Only a part of a transaction was checked: the completion at %s lacks the"
                      + " step %s of its invocation.",
                  Reference.Moment.moment(index),
                  OperationFormatter.value(values.get(invoked[at]))));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Finds the invoked step in {@code completed[fromIndex..]} and removes it; returns false if
   * absent.
   */
  private boolean consumeMatch(int invoked, int[] completed, int fromIndex) {
    for (int at = fromIndex; at < completed.length; at++) {
      int step = completed[at];
      if (isRead(invoked) == isRead(step)
          && keyOf(invoked) == keyOf(step)
          && (isRead(invoked) || values.last(invoked) == values.last(step))) {
        // Replace the match with the step at fromIndex, which the next search would skip.
        completed[at] = completed[fromIndex];
        return true;
      }
    }
    return false;
  }

  /** Parses a value into steps; empty if the value is not a transaction. */
  private int[] parseSteps(int value) {
    int[] steps = values.isList(value) ? values.elements(value) : new int[0];
    for (int step : steps) {
      boolean isStep = nameAndKey(step) != Values.NONE && (isRead(step) || isWrite(step));
      if (!isStep) {
        return new int[0];
      }
    }
    return steps;
  }

  /** A step without its value, such as {@code ["r", "x"]}; {@link Values#NONE} if malformed. */
  private int nameAndKey(int step) {
    int withoutValue = isPair(step) ? step : values.withoutLast(step);
    return withoutValue != Values.NONE && isPair(withoutValue) ? withoutValue : Values.NONE;
  }

  /** {@link Values#first} is defined only for lists of two elements. */
  private boolean isPair(int value) {
    return values.first(value) != Values.NONE;
  }

  private int keyOf(int step) {
    return values.second(nameAndKey(step));
  }

  private boolean isWrite(int step) {
    return isAmong(values.first(nameAndKey(step)), writeNameIds);
  }

  private boolean isRead(int step) {
    return isAmong(values.first(nameAndKey(step)), readNameIds);
  }

  /** An unrolled {@code contains}, for an array of two or three names. */
  private static boolean isAmong(int name, int[] names) {
    return name == names[0] || name == names[1] || name == names[names.length - 1];
  }
}

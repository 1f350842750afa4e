package minos.check.anomaly.transaction;

import java.util.Optional;
import minos.check.proof.OperationFormatter;
import minos.check.proof.Reason;
import minos.check.proof.Reference;
import minos.history.Columns;
import minos.history.DenseNumbering;
import minos.history.Values;

/** Scans all transaction steps of a history, such as {@code ["r", "x", 3]}. */
public final class TransactionSteps {
  private final Columns columns;
  private final Values values;
  private final int[] readNames;
  private final int[] writeNames;
  private final boolean mayHaveSteps;

  public TransactionSteps(Columns columns) {
    this.columns = columns;
    values = columns.values();
    readNames = new int[] {values.find("r"), values.find("read")};
    writeNames = new int[] {values.find("w"), values.find("write"), values.find("append")};
    mayHaveSteps = values.hasNestedLists();
  }

  /** The number of distinct keys in all steps; 0 if there are no transactions. */
  public int countKeys() {
    DenseNumbering keys = new DenseNumbering();
    for (int operation = 0; mayHaveSteps && operation < columns.size(); operation++) {
      for (int step : steps(columns.argument(operation))) {
        keys.intern((long) columns.key(operation) << 32 | values.second(nameAndKey(step)));
      }
    }
    return keys.size();
  }

  /** Describes the first committed transaction whose completion lacks a step of its invocation. */
  public Optional<Reason> firstIncomplete() {
    for (int operation = 0; mayHaveSteps && operation < columns.size(); operation++) {
      int[] invoked = columns.isOk(operation) ? steps(columns.argument(operation)) : new int[0];
      int[] completed = invoked.length == 0 ? invoked : steps(columns.result(operation));
      for (int at = 0; at < invoked.length; at++) {
        if (!consumeMatch(invoked[at], completed, at)) {
          long index = columns.operation(operation).completion().orElseThrow().index();
          return Optional.of(
              Reason.of(
                      "Only a part of a transaction was checked: the completion at %s lacks the"
                          + " step %s of its invocation.")
                  .formatted(
                      Reference.Moment.at(index),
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
          && values.second(nameAndKey(invoked)) == values.second(nameAndKey(step))
          && (isRead(invoked) || values.last(invoked) == values.last(step))) {
        completed[at] = completed[fromIndex];
        return true;
      }
    }
    return false;
  }

  /** Parses a value into steps; empty if the value is not a transaction. */
  private int[] steps(int value) {
    int[] steps = values.isList(value) ? values.elements(value) : new int[0];
    for (int step : steps) {
      int nameAndKey = nameAndKey(step);
      if (nameAndKey == Values.NONE
          || !(isRead(step) || isAmong(values.first(nameAndKey), writeNames))) {
        return new int[0];
      }
    }
    return steps;
  }

  /** The pair of a step's name and key; {@link Values#NONE} if it has none. */
  private int nameAndKey(int step) {
    int pair = values.first(step) == Values.NONE ? values.withoutLast(step) : step;
    return pair == Values.NONE || values.first(pair) == Values.NONE ? Values.NONE : pair;
  }

  private boolean isRead(int step) {
    return isAmong(values.first(nameAndKey(step)), readNames);
  }

  private static boolean isAmong(int name, int[] names) {
    return name == names[0] || name == names[1] || name == names[names.length - 1];
  }
}

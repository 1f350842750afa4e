package minos.check.anomaly.transaction;

import java.util.Arrays;

/**
 * The steps (reads and writes) of all transactions in arrays, since a million transactions would
 * need gigabytes as objects. Steps are identified by index; a transaction's steps are adjacent.
 */
public final class StepColumns {
  private static final int CAPACITY_MIN = 16;

  private int transactionCount;
  private int size;

  /** For each transaction, the index of its first step. */
  private int[] starts;

  /** For each step: {@code 2 * key + (isRead ? 1 : 0)}. */
  private int[] keyAndIsRead;

  private int[] valueIds;

  /** The transaction of each step. */
  private int[] transactionByStep;

  /**
   * Creates empty columns.
   *
   * @param transactionCount the maximum number of transactions
   */
  StepColumns(int transactionCount) {
    int capacity = Math.max(CAPACITY_MIN, transactionCount);
    starts = new int[capacity + 1];
    keyAndIsRead = new int[2 * capacity];
    valueIds = new int[2 * capacity];
    transactionByStep = new int[2 * capacity];
  }

  /** Adds a step to the current transaction. */
  void add(boolean isRead, int key, int value) {
    if (size == keyAndIsRead.length) {
      int capacity = size + size / 2; // Grows by 50 %.
      keyAndIsRead = Arrays.copyOf(keyAndIsRead, capacity);
      valueIds = Arrays.copyOf(valueIds, capacity);
      transactionByStep = Arrays.copyOf(transactionByStep, capacity);
    }
    keyAndIsRead[size] = 2 * key + (isRead ? 1 : 0);
    transactionByStep[size] = transactionCount;
    valueIds[size++] = value;
  }

  /** Ends the current transaction and starts the next. */
  void endTransaction() {
    starts[++transactionCount] = size;
  }

  public int size() {
    return size;
  }

  /** The index of a transaction's first step. */
  public int firstStep(int transaction) {
    return starts[transaction];
  }

  /** The index just after a transaction's last step. */
  public int endOfSteps(int transaction) {
    return starts[transaction + 1];
  }

  public int transaction(int step) {
    return transactionByStep[step];
  }

  public boolean isRead(int step) {
    return (keyAndIsRead[step] & 1) == 1;
  }

  public int key(int step) {
    return keyAndIsRead[step] >> 1;
  }

  /** The id of the value read or written. */
  public int value(int step) {
    return valueIds[step];
  }

  public boolean writes(int step, int key) {
    return keyAndIsRead[step] == 2 * key;
  }

  /** The number of earlier writes of the same transaction to the step's key. */
  public int ownWritesBefore(int step) {
    int key = key(step);
    int count = 0;
    for (int at = starts[transactionByStep[step]]; at < step; at++) {
      count += writes(at, key) ? 1 : 0;
    }
    return count;
  }

  /** Whether a later step of the same transaction writes this step's key. */
  public boolean hasLaterOwnWrite(int step) {
    int key = key(step);
    int end = endOfSteps(transactionByStep[step]);
    for (int at = step + 1; at < end; at++) {
      if (writes(at, key)) {
        return true;
      }
    }
    return false;
  }
}

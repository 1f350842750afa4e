package minos.check.anomaly.transaction;

import java.util.Arrays;

/**
 * The steps (reads and writes) of all transactions in arrays, since a million transactions would
 * need gigabytes as objects. A step is known by its index; those of a transaction are adjacent.
 */
public final class StepColumns {
  private static final int CAPACITY_MIN = 16;

  private int transactions;
  private int size;

  /** For each transaction, the index of its first step. */
  private int[] starts;

  /** Twice the number of the step's key, plus one if the step reads. */
  private int[] accesses;

  private int[] values;

  /** The transaction of each step. */
  private int[] owners;

  /**
   * Creates empty columns.
   *
   * @param transactions the maximum number of transactions
   */
  StepColumns(int transactions) {
    int capacity = Math.max(CAPACITY_MIN, transactions);
    starts = new int[capacity + 1];
    accesses = new int[2 * capacity];
    values = new int[2 * capacity];
    owners = new int[2 * capacity];
  }

  /** Adds a step to the transaction that {@link #endTransaction} will complete. */
  void add(boolean reads, int key, int value) {
    if (size == accesses.length) {
      int capacity = size + (size >> 1);
      accesses = Arrays.copyOf(accesses, capacity);
      values = Arrays.copyOf(values, capacity);
      owners = Arrays.copyOf(owners, capacity);
    }
    accesses[size] = 2 * key + (reads ? 1 : 0);
    owners[size] = transactions;
    values[size++] = value;
  }

  /** Completes a transaction; the next step belongs to the next one. */
  void endTransaction() {
    starts[++transactions] = size;
  }

  public int size() {
    return size;
  }

  /** The index of a transaction's first step; its last one precedes the start of the next. */
  public int start(int transaction) {
    return starts[transaction];
  }

  public int transaction(int step) {
    return owners[step];
  }

  public boolean reads(int step) {
    return (accesses[step] & 1) == 1;
  }

  public int key(int step) {
    return accesses[step] >> 1;
  }

  /** The number of the value that was read or written. */
  public int value(int step) {
    return values[step];
  }

  /** Whether a step writes a key. */
  public boolean writes(int step, int key) {
    return accesses[step] == 2 * key;
  }

  /** The number of earlier writes of the same transaction to the step's key. */
  public int writesBefore(int step) {
    int key = key(step);
    int before = 0;
    for (int at = starts[owners[step]]; at < step; at++) {
      before += writes(at, key) ? 1 : 0;
    }
    return before;
  }

  /** Whether the transaction writes the step's key again later. */
  public boolean isWrittenAgain(int step) {
    int key = key(step);
    int end = starts[owners[step] + 1];
    for (int at = step + 1; at < end; at++) {
      if (writes(at, key)) {
        return true;
      }
    }
    return false;
  }
}

package minos.recorded.infer;

import java.util.Arrays;
import minos.history.Columns;
import minos.history.DenseNumbering;

/**
 * Evidence whether a queue is FIFO or a priority queue: counts in which order it returned elements
 * that it certainly held at the same time. Only elements that were enqueued once count.
 *
 * @param fifoViolations how often a younger element was dequeued just before an older one
 * @param priorityViolations how often a larger number was dequeued just before a smaller one
 * @param ordersCoincide whether numbers were enqueued sequentially and never decreased, so that the
 *     oldest element is always the smallest
 */
record QueueModelEvidence(int fifoViolations, int priorityViolations, boolean ordersCoincide) {
  /**
   * The number of violations that rules an order out; with fewer, the queue may promise this order
   * and have a bug.
   */
  private static final int VIOLATIONS_MIN = 20;

  /** How many times rarer the violations of the other order must be. */
  private static final int TIMES_RARER = 10;

  private static final int NONE = -1;

  /** Whether the oldest element comes out first, and the smallest often does not. */
  boolean isFifo() {
    return priorityViolations >= VIOLATIONS_MIN
        && fifoViolations <= priorityViolations / TIMES_RARER;
  }

  /** Whether the smallest element comes out first, and the oldest often does not. */
  boolean isByPriority() {
    return fifoViolations >= VIOLATIONS_MIN && priorityViolations <= fifoViolations / TIMES_RARER;
  }

  static QueueModelEvidence of(Columns columns) {
    int[] enqueues = enqueues(columns);
    int[] lastDequeue = new int[columns.keys()];
    Arrays.fill(lastDequeue, NONE);
    int[] previousDequeue = new int[columns.size()];
    int fifoViolations = 0;
    int priorityViolations = 0;
    for (int event = 0; event < columns.events(); event++) {
      int operation = columns.event(event) >> 1;
      int key = columns.key(operation);
      if ((columns.event(event) & 1) == 0) {
        previousDequeue[operation] = lastDequeue[key];
      } else if (enqueues[operation] != NONE) {
        lastDequeue[key] = operation;
        int first = previousDequeue[operation];
        // Only if the queue certainly held the second element when it returned the first.
        if (first != NONE && endsBefore(columns, enqueues[operation], columns.invoked(first))) {
          int firstInvoked = columns.invoked(enqueues[first]);
          fifoViolations += endsBefore(columns, enqueues[operation], firstInvoked) ? 1 : 0;
          priorityViolations +=
              isSmaller(columns, columns.result(operation), columns.result(first)) ? 1 : 0;
        }
      }
    }
    return new QueueModelEvidence(
        fifoViolations, priorityViolations, enqueuesNeverDecrease(columns));
  }

  private static boolean enqueuesNeverDecrease(Columns columns) {
    int[] lastEnqueue = new int[columns.keys()];
    Arrays.fill(lastEnqueue, NONE);
    int dequeue = dequeueNameIndex(columns);
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.f(operation) != dequeue && !columns.isFailed(operation)) {
        int last = lastEnqueue[columns.key(operation)];
        lastEnqueue[columns.key(operation)] = operation;
        if (last != NONE
            && (!endsBefore(columns, last, columns.invoked(operation))
                || isSmaller(columns, columns.argument(operation), columns.argument(last)))) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * The index of the operation name {@code dequeue} in the columns, or the number of names if it is
   * missing.
   */
  private static int dequeueNameIndex(Columns columns) {
    int dequeue = 0;
    while (dequeue < columns.fs() && !columns.fAt(dequeue).equals("dequeue")) {
      dequeue++;
    }
    return dequeue;
  }

  /**
   * Maps each completed dequeue to the only operation that enqueued its element, if there is one.
   */
  private static int[] enqueues(Columns columns) {
    int dequeue = dequeueNameIndex(columns);
    DenseNumbering elements = new DenseNumbering();
    int[] enqueuedBy = new int[columns.size()];
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.f(operation) != dequeue && !columns.isFailed(operation)) {
        int knownCount = elements.size();
        int element = elements.of(element(columns, operation, columns.argument(operation)));
        enqueuedBy[element] = element < knownCount ? NONE : operation;
      }
    }
    int enqueued = elements.size();
    int[] enqueues = new int[columns.size()];
    Arrays.fill(enqueues, NONE);
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.f(operation) == dequeue && columns.isOk(operation)) {
        int element = elements.of(element(columns, operation, columns.result(operation)));
        enqueues[operation] = element < enqueued ? enqueuedBy[element] : NONE;
      }
    }
    return enqueues;
  }

  private static long element(Columns columns, int operation, int value) {
    return ((long) columns.key(operation) << 32) | value;
  }

  private static boolean endsBefore(Columns columns, int operation, int event) {
    int completed = columns.completed(operation);
    return completed != Columns.NEVER && completed < event;
  }

  private static boolean isSmaller(Columns columns, int one, int other) {
    return columns.values().get(one) instanceof Long small
        && columns.values().get(other) instanceof Long large
        && small < large;
  }
}

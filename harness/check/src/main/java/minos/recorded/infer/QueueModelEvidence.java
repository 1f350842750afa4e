package minos.recorded.infer;

import java.util.Arrays;
import minos.history.Columns;
import minos.history.DenseNumbering;

/**
 * Evidence whether a queue is FIFO or a priority queue: the dequeue order of elements that were
 * certainly in the queue together. Only elements that were enqueued once count.
 *
 * @param fifoViolations how often a newer element was dequeued just before an older one
 * @param priorityViolations how often a larger number was dequeued just before a smaller one
 * @param ordersCoincide whether numbers were enqueued sequentially and never decreased, so that the
 *     oldest element is always the smallest
 */
record QueueModelEvidence(int fifoViolations, int priorityViolations, boolean ordersCoincide) {
  /** This many violations rule out an order; fewer may just be a bug in the queue. */
  private static final int VIOLATIONS_MIN = 20;

  /** The minimum ratio between the two orders' violation counts. */
  private static final int RATIO_MIN = 10;

  private static final int NONE = -1;

  /** Whether the oldest element comes out first, and the smallest often does not. */
  boolean isFifo() {
    return priorityViolations >= VIOLATIONS_MIN && fifoViolations <= priorityViolations / RATIO_MIN;
  }

  /** Whether the smallest element comes out first, and the oldest often does not. */
  boolean isPriority() {
    return fifoViolations >= VIOLATIONS_MIN && priorityViolations <= fifoViolations / RATIO_MIN;
  }

  static QueueModelEvidence of(Columns columns) {
    int[] enqueueOf = matchEnqueues(columns);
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
      } else if (enqueueOf[operation] != NONE) {
        lastDequeue[key] = operation;
        int first = previousDequeue[operation];
        // Count the pair only if both elements were certainly queued at the first dequeue.
        if (first != NONE && endsBefore(columns, enqueueOf[operation], columns.invoked(first))) {
          int firstInvoked = columns.invoked(enqueueOf[first]);
          fifoViolations += endsBefore(columns, enqueueOf[operation], firstInvoked) ? 1 : 0;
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
  private static int[] matchEnqueues(Columns columns) {
    int dequeue = dequeueNameIndex(columns);
    DenseNumbering elements = new DenseNumbering();
    int[] enqueuedBy = new int[columns.size()];
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.f(operation) != dequeue && !columns.isFailed(operation)) {
        int knownCount = elements.size();
        int element = elements.intern(elementKey(columns, operation, columns.argument(operation)));
        enqueuedBy[element] = element < knownCount ? NONE : operation;
      }
    }
    int enqueuedCount = elements.size();
    int[] enqueueOf = new int[columns.size()];
    Arrays.fill(enqueueOf, NONE);
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.f(operation) == dequeue && columns.isOk(operation)) {
        int element = elements.intern(elementKey(columns, operation, columns.result(operation)));
        enqueueOf[operation] = element < enqueuedCount ? enqueuedBy[element] : NONE;
      }
    }
    return enqueueOf;
  }

  private static long elementKey(Columns columns, int operation, int value) {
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

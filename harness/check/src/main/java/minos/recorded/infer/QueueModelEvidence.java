package minos.recorded.infer;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.history.Columns;
import minos.history.DenseNumbering;

/**
 * Guesses whether a queue is FIFO or a priority queue. Compares consecutive dequeues whose elements
 * were definitely in the queue together. Ignores elements that were enqueued more than once.
 *
 * @param fifoViolations how often the newer element came out first
 * @param priorityViolations how often the larger number came out first
 * @param ordersCoincide whether FIFO and priority order are the same, because enqueues were
 *     sequential and non-decreasing
 */
public record QueueModelEvidence(
    int fifoViolations, int priorityViolations, boolean ordersCoincide) {
  /** The violations needed to rule out FIFO or priority order; fewer may just be a queue bug. */
  private static final int VIOLATIONS_MIN = 20;

  /** The rejected order must have at least this many times the other order's violations. */
  private static final int RATIO_MIN = 10;

  /** Random priorities rise this many times in a row in at most one of 256 histories. */
  private static final int SERIAL_STEPS_MIN = 8;

  private static final int NONE = -1;

  /** Whether dequeues mostly follow FIFO order and often violate priority order. */
  boolean isFifo() {
    return priorityViolations >= VIOLATIONS_MIN && fifoViolations <= priorityViolations / RATIO_MIN;
  }

  /** Whether dequeues mostly follow priority order and often violate FIFO order. */
  boolean isPriority() {
    return fifoViolations >= VIOLATIONS_MIN && priorityViolations <= fifoViolations / RATIO_MIN;
  }

  static QueueModelEvidence of(Columns columns) {
    int[] enqueueOf = matchEnqueues(columns);
    int[] lastDequeueByQueue = new int[columns.keys()];
    Arrays.fill(lastDequeueByQueue, NONE);
    // For each operation, the last dequeue on its queue that completed before its invocation.
    int[] previousDequeue = new int[columns.size()];
    int fifoViolations = 0;
    int priorityViolations = 0;
    for (int event = 0; event < columns.events(); event++) {
      int operation = columns.operationAt(event);
      int key = columns.key(operation);
      if (columns.isInvocationAt(event)) {
        previousDequeue[operation] = lastDequeueByQueue[key];
      } else if (enqueueOf[operation] != NONE) {
        lastDequeueByQueue[key] = operation;
        int earlierDequeue = previousDequeue[operation];
        // Count the pair only if both elements were certainly queued at the first dequeue.
        if (earlierDequeue != NONE
            && endsBefore(columns, enqueueOf[operation], columns.invoked(earlierDequeue))) {
          int earlierEnqueueStart = columns.invoked(enqueueOf[earlierDequeue]);
          if (endsBefore(columns, enqueueOf[operation], earlierEnqueueStart)) {
            fifoViolations++; // This element is older, but came out later.
          }
          if (isSmaller(columns, columns.result(operation), columns.result(earlierDequeue))) {
            priorityViolations++;
          }
        }
      }
    }
    return new QueueModelEvidence(
        fifoViolations, priorityViolations, enqueuesAreSequentialAndSorted(columns));
  }

  /**
   * Whether the elements of a queue are 1, 2, 3, ..., or rise in each process too often for chance.
   */
  public static boolean enqueuesSerialNumbers(Columns columns) {
    int dequeueNameId = findDequeueNameId(columns);
    Map<List<Integer>, Integer> lastByProcessAndQueue = new HashMap<>();
    int steps = 0;
    long count = 0;
    boolean countsFromZero = true;
    boolean countsFromOne = true;
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.f(operation) != dequeueNameId) {
        countsFromZero &= columns.argument(operation) == columns.values().find(count);
        countsFromOne &= columns.argument(operation) == columns.values().find(++count);
        Integer last =
            lastByProcessAndQueue.put(
                List.of(columns.process(operation), columns.key(operation)),
                columns.argument(operation));
        if (last != null && !isSmaller(columns, last, columns.argument(operation))) {
          return false;
        }
        steps += last == null ? 0 : 1;
      }
    }
    return countsFromZero || countsFromOne || steps >= SERIAL_STEPS_MIN;
  }

  private static boolean enqueuesAreSequentialAndSorted(Columns columns) {
    int[] lastEnqueueByQueue = new int[columns.keys()];
    Arrays.fill(lastEnqueueByQueue, NONE);
    int dequeueNameId = findDequeueNameId(columns);
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.f(operation) != dequeueNameId && !columns.isFailed(operation)) {
        int last = lastEnqueueByQueue[columns.key(operation)];
        lastEnqueueByQueue[columns.key(operation)] = operation;
        if (last != NONE && !followsInOrder(columns, last, operation)) {
          return false;
        }
      }
    }
    return true;
  }

  /** Whether the next enqueue begins after the previous one ends, and is not smaller. */
  private static boolean followsInOrder(Columns columns, int previous, int next) {
    return endsBefore(columns, previous, columns.invoked(next))
        && !isSmaller(columns, columns.argument(next), columns.argument(previous));
  }

  /** The id of the operation name {@code dequeue}; -1 if there is none. */
  private static int findDequeueNameId(Columns columns) {
    return columns.operationNames().indexOf("dequeue");
  }

  /** Maps each successful dequeue to its element's enqueue; NONE unless there is exactly one. */
  private static int[] matchEnqueues(Columns columns) {
    int dequeueNameId = findDequeueNameId(columns);
    DenseNumbering elements = new DenseNumbering();
    int[] enqueueByElement = new int[columns.size()];
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.f(operation) != dequeueNameId && !columns.isFailed(operation)) {
        int knownCount = elements.size();
        int element =
            elements.intern(packQueueAndValue(columns, operation, columns.argument(operation)));
        boolean isDuplicate = element < knownCount;
        enqueueByElement[element] = isDuplicate ? NONE : operation;
      }
    }
    int enqueuedCount = elements.size();
    int[] enqueueOf = new int[columns.size()];
    Arrays.fill(enqueueOf, NONE);
    for (int operation = 0; operation < columns.size(); operation++) {
      if (columns.f(operation) == dequeueNameId && columns.isOk(operation)) {
        int element =
            elements.intern(packQueueAndValue(columns, operation, columns.result(operation)));
        boolean wasEnqueued = element < enqueuedCount;
        enqueueOf[operation] = wasEnqueued ? enqueueByElement[element] : NONE;
      }
    }
    return enqueueOf;
  }

  private static long packQueueAndValue(Columns columns, int operation, int value) {
    return ((long) columns.key(operation) << 32) | value;
  }

  private static boolean endsBefore(Columns columns, int operation, int event) {
    int completed = columns.completed(operation);
    return completed != Columns.NEVER && completed < event;
  }

  private static boolean isSmaller(Columns columns, int valueId, int otherValueId) {
    return columns.values().get(valueId) instanceof Long small
        && columns.values().get(otherValueId) instanceof Long large
        && small < large;
  }
}

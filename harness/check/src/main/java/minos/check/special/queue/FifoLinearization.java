package minos.check.special.queue;

import static minos.history.Indices.sorted;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.ValueLifetimes;

/**
 * Builds a linearization for a FIFO queue, after {@link FifoQueueAlgorithm} found no contradiction.
 *
 * <ol>
 *   <li>Narrow the call intervals, since a value's enqueue precedes its dequeue.
 *   <li>Order the values. A precedes B if A's enqueue ended before B's began, or likewise for their
 *       dequeues. This relation is acyclic unless two values contradict each other (Henzinger et
 *       al. 2013).
 *   <li>Place each empty dequeue at a moment when the queue can be empty. Values that can be
 *       dequeued by then go before it, the rest after it.
 *   <li>Let each call take effect as early as this order and real time allow.
 * </ol>
 *
 * <p>As in {@link ValueLifetimes}, a put is an enqueue and a take is a dequeue. An empty take found
 * the queue empty.
 */
final class FifoLinearization {
  private static final int NO_CALL = SpecializedAlgorithm.NO_CALL;

  private final FifoQueueAlgorithm match;
  private final ValueLifetimes lifetimes;
  private final int[] order;
  private int size;
  private int lastPutAt;
  private int lastTakeAt;

  FifoLinearization(FifoQueueAlgorithm match) {
    this.match = match;
    lifetimes = match.lifetimes();
    order = new int[match.calls().size()];
  }

  int[] order() {
    int[] lastEmptyMomentUpTo = match.lastEmptyMoments();
    IntUnaryOperator momentOfEmptyTake =
        call -> lastEmptyMomentUpTo[lifetimes.returnedAt(call) - 1];
    int[] values =
        sorted(lifetimes.valuesWhere(lifetimes::hasCompletedCall), lifetimes::earliestTake);
    int next = 0;
    for (int emptyTake : sorted(lifetimes.emptyTakes(), momentOfEmptyTake)) {
      int moment = momentOfEmptyTake.applyAsInt(emptyTake);
      int from = next;
      while (next < values.length && lifetimes.earliestTake(values[next]) <= moment) {
        next++;
      }
      addValues(Arrays.copyOfRange(values, from, next));
      order[size++] = emptyTake;
      lastPutAt = moment;
      lastTakeAt = moment;
    }
    addValues(Arrays.copyOfRange(values, next, values.length));
    return Arrays.copyOf(order, size);
  }

  /** Adds the calls of the values between two consecutive empty dequeues. */
  private void addValues(int[] values) {
    int[] dequeued =
        IntStream.of(values).filter(value -> lifetimes.takeCall(value) != NO_CALL).toArray();
    int[] neverDequeued =
        IntStream.of(values).filter(value -> lifetimes.takeCall(value) == NO_CALL).toArray();
    int[] queueOrder =
        IntStream.concat(
                IntStream.of(dequeueOrder(dequeued)),
                IntStream.of(sorted(neverDequeued, lifetimes::putInvokedAt)))
            .toArray();
    int[] putAt = new int[queueOrder.length];
    int[] takenAt = new int[dequeued.length];
    for (int i = 0; i < queueOrder.length; i++) {
      lastPutAt = Math.max(lastPutAt, lifetimes.putInvokedAt(queueOrder[i]));
      putAt[i] = lastPutAt;
      if (i < dequeued.length) {
        lastTakeAt =
            Math.max(lastPutAt, Math.max(lastTakeAt, lifetimes.earliestTake(queueOrder[i])));
        takenAt[i] = lastTakeAt;
      }
    }
    // Merge the puts and the takes by time.
    int putIndex = 0;
    int takeIndex = 0;
    while (putIndex < queueOrder.length || takeIndex < dequeued.length) {
      boolean isPutNext =
          putIndex < queueOrder.length
              && (takeIndex == dequeued.length || putAt[putIndex] <= takenAt[takeIndex]);
      if (isPutNext) {
        order[size++] = lifetimes.putCall(queueOrder[putIndex++]);
      } else {
        order[size++] = lifetimes.takeCall(queueOrder[takeIndex++]);
      }
    }
  }

  /**
   * Sorts values into dequeue order. A value may come next if its put began before any remaining
   * put ended, and its take began before any remaining take ended. A put of unknown outcome must
   * end before its take does, but the order of the takes already implies that.
   */
  private int[] dequeueOrder(int[] values) {
    int[] byPutStart = sorted(values, lifetimes::putInvokedAt);
    int[] byTakeStart = sorted(values, lifetimes::earliestTake);
    int[] byPutEnd = sorted(values, lifetimes::putReturnedAt);
    int[] byTakeEnd = sorted(values, lifetimes::takeReturnedAt);
    boolean[] done = new boolean[match.valueCalls().putByValue().length];
    boolean[] hasOneCallMarked = new boolean[match.valueCalls().putByValue().length];
    Deque<Integer> ready = new ArrayDeque<>();
    int[] ordered = new int[values.length];
    int nextPutEnd = 0;
    int nextTakeEnd = 0;
    int nextPutStart = 0;
    int nextTakeStart = 0;
    for (int i = 0; i < ordered.length; i++) {
      nextPutEnd = skipDone(byPutEnd, nextPutEnd, done);
      nextTakeEnd = skipDone(byTakeEnd, nextTakeEnd, done);
      int firstPutEnd = lifetimes.putReturnedAt(byPutEnd[nextPutEnd]);
      int firstTakeEnd = lifetimes.takeReturnedAt(byTakeEnd[nextTakeEnd]);
      nextPutStart =
          markReady(
              byPutStart,
              nextPutStart,
              lifetimes::putInvokedAt,
              firstPutEnd,
              hasOneCallMarked,
              ready);
      nextTakeStart =
          markReady(
              byTakeStart,
              nextTakeStart,
              lifetimes::earliestTake,
              firstTakeEnd,
              hasOneCallMarked,
              ready);
      ordered[i] = ready.removeFirst();
      done[ordered[i]] = true;
    }
    return ordered;
  }

  private static int skipDone(int[] values, int from, boolean[] done) {
    int at = from;
    while (done[values[at]]) {
      at++;
    }
    return at;
  }

  /**
   * Marks one call (the enqueue or the dequeue, according to {@code began}) of each value, if that
   * call began by {@code firstEnd}. A value is ready once both its enqueue and its dequeue are
   * marked. Returns the index in {@code values} at which to continue.
   */
  private static int markReady(
      int[] values,
      int from,
      IntUnaryOperator began,
      int firstEnd,
      boolean[] hasOneCallMarked,
      Deque<Integer> ready) {
    int at = from;
    while (at < values.length && began.applyAsInt(values[at]) <= firstEnd) {
      int value = values[at++];
      if (hasOneCallMarked[value]) {
        ready.addLast(value);
      }
      hasOneCallMarked[value] = true;
    }
    return at;
  }
}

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
 */
final class FifoLinearization {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  private final FifoMatch match;
  private final ValueLifetimes lifetimes;
  private final int[] order;
  private int size;
  private int lastPutAt;
  private int lastTakeAt;

  FifoLinearization(FifoMatch match) {
    this.match = match;
    lifetimes = match.lifetimes();
    order = new int[match.calls().size()];
  }

  int[] order() {
    int[] lastEmpty = match.lastEmptyMoments();
    IntUnaryOperator emptyAt = call -> lastEmpty[lifetimes.returnedAt(call) - 1];
    int[] values =
        sorted(lifetimes.valuesWhere(lifetimes::hasCompletedCall), lifetimes::earliestTake);
    int next = 0;
    for (int empty : sorted(lifetimes.emptyTakes(), emptyAt)) {
      int moment = emptyAt.applyAsInt(empty);
      int from = next;
      while (next < values.length && lifetimes.earliestTake(values[next]) <= moment) {
        next++;
      }
      addValues(Arrays.copyOfRange(values, from, next));
      order[size++] = empty;
      lastPutAt = moment;
      lastTakeAt = moment;
    }
    addValues(Arrays.copyOfRange(values, next, values.length));
    return Arrays.copyOf(order, size);
  }

  /** Adds the calls of the values between two consecutive empty dequeues. */
  private void addValues(int[] values) {
    int[] dequeued =
        IntStream.of(values).filter(value -> lifetimes.takeCall(value) != NONE).toArray();
    int[] neverDequeued =
        IntStream.of(values).filter(value -> lifetimes.takeCall(value) == NONE).toArray();
    int[] queueOrder =
        IntStream.concat(
                IntStream.of(dequeueOrder(dequeued)),
                IntStream.of(sorted(neverDequeued, lifetimes::putBegan)))
            .toArray();
    int[] putAt = new int[queueOrder.length];
    int[] takenAt = new int[dequeued.length];
    for (int i = 0; i < queueOrder.length; i++) {
      lastPutAt = Math.max(lastPutAt, lifetimes.putBegan(queueOrder[i]));
      putAt[i] = lastPutAt;
      if (i < dequeued.length) {
        lastTakeAt =
            Math.max(lastPutAt, Math.max(lastTakeAt, lifetimes.earliestTake(queueOrder[i])));
        takenAt[i] = lastTakeAt;
      }
    }
    int out = 0;
    for (int in = 0; in < queueOrder.length || out < dequeued.length; ) {
      if (in < queueOrder.length && (out == dequeued.length || putAt[in] <= takenAt[out])) {
        order[size++] = lifetimes.putCall(queueOrder[in++]);
      } else {
        order[size++] = lifetimes.takeCall(queueOrder[out++]);
      }
    }
  }

  /**
   * Sorts values into dequeue order. A crashed enqueue needs no end bound here, since the dequeue
   * order already implies it.
   */
  private int[] dequeueOrder(int[] values) {
    int[] puts = sorted(values, lifetimes::putBegan);
    int[] takes = sorted(values, lifetimes::earliestTake);
    int[] putEnds = sorted(values, lifetimes::putEnded);
    int[] takeEnds = sorted(values, lifetimes::takeEnded);
    boolean[] done = new boolean[match.valueCalls().putByValue().length];
    boolean[] isHalfReady = new boolean[match.valueCalls().putByValue().length];
    Deque<Integer> ready = new ArrayDeque<>();
    int[] ordered = new int[values.length];
    int[] cursors = new int[4];
    for (int i = 0; i < ordered.length; i++) {
      cursors[0] = skipDone(putEnds, cursors[0], done);
      cursors[1] = skipDone(takeEnds, cursors[1], done);
      cursors[2] =
          markReady(
              puts,
              cursors[2],
              lifetimes::putBegan,
              lifetimes.putEnded(putEnds[cursors[0]]),
              isHalfReady,
              ready);
      cursors[3] =
          markReady(
              takes,
              cursors[3],
              lifetimes::earliestTake,
              lifetimes.takeEnded(takeEnds[cursors[1]]),
              isHalfReady,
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
   * Marks the values whose call began by {@code firstEnd}. A value is ready once both its enqueue
   * and its dequeue are marked.
   */
  private static int markReady(
      int[] values,
      int from,
      IntUnaryOperator began,
      int firstEnd,
      boolean[] isHalfReady,
      Deque<Integer> ready) {
    int at = from;
    while (at < values.length && began.applyAsInt(values[at]) <= firstEnd) {
      int value = values[at++];
      if (isHalfReady[value]) {
        ready.addLast(value);
      }
      isHalfReady[value] = true;
    }
    return at;
  }
}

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
 * Builds an order that explains all calls on a FIFO queue, after {@link FifoQueueAlgorithm} found
 * no contradiction.
 *
 * <p>A value was enqueued before it was dequeued, so its enqueue took effect before its dequeue
 * returned, and its dequeue after its enqueue was invoked. With calls narrowed accordingly, the
 * values need an order in which none comes before another one whose enqueue, or dequeue, ended
 * before its own began. These conditions have no cycle if no two values contradict each other
 * (Henzinger and others, 2013), so some value can always be next. For each dequeue that found the
 * queue empty there is a moment when it can be: what can be dequeued by then is, and all else comes
 * later. Finally each call takes effect as early as the order and real time allow.
 */
final class FifoLinearization {
  private static final int NONE = SpecializedAlgorithm.NO_CALL;

  private final FifoMatch match;
  private final ValueLifetimes lives;
  private final int[] order;
  private int size;
  private int put;
  private int taken;

  FifoLinearization(FifoMatch match) {
    this.match = match;
    lives = match.lives();
    order = new int[match.calls().size()];
  }

  int[] order() {
    int[] lastFree = match.lastFree();
    IntUnaryOperator emptyAt = call -> lastFree[lives.ended(call) - 1];
    int[] values = sorted(lives.values(lives::isCertain), lives::earliestTake);
    int next = 0;
    for (int empty : sorted(lives.emptyTakes(), emptyAt)) {
      int moment = emptyAt.applyAsInt(empty);
      int from = next;
      while (next < values.length && lives.earliestTake(values[next]) <= moment) {
        next++;
      }
      line(Arrays.copyOfRange(values, from, next));
      order[size++] = empty;
      put = moment;
      taken = moment;
    }
    line(Arrays.copyOfRange(values, next, values.length));
    return Arrays.copyOf(order, size);
  }

  /**
   * Adds the calls for the values that were in the queue between two moments at which it was empty.
   */
  private void line(int[] values) {
    int[] gone = IntStream.of(values).filter(value -> lives.take(value) != NONE).toArray();
    int[] staying = IntStream.of(values).filter(value -> lives.take(value) == NONE).toArray();
    int[] inLine =
        IntStream.concat(IntStream.of(inLine(gone)), IntStream.of(sorted(staying, lives::putBegan)))
            .toArray();
    int[] putAt = new int[inLine.length];
    int[] takenAt = new int[gone.length];
    for (int i = 0; i < inLine.length; i++) {
      put = Math.max(put, lives.putBegan(inLine[i]));
      putAt[i] = put;
      if (i < gone.length) {
        taken = Math.max(put, Math.max(taken, lives.earliestTake(inLine[i])));
        takenAt[i] = taken;
      }
    }
    int out = 0;
    for (int in = 0; in < inLine.length || out < gone.length; ) {
      if (in < inLine.length && (out == gone.length || putAt[in] <= takenAt[out])) {
        order[size++] = lives.put(inLine[in++]);
      } else {
        order[size++] = lives.take(inLine[out++]);
      }
    }
  }

  /**
   * Sorts dequeued values in the order in which they were dequeued. If the outcome of an enqueue is
   * unknown, its dequeue does not limit its end: the order of the dequeues does so already.
   */
  private int[] inLine(int[] values) {
    int[] puts = sorted(values, lives::putBegan);
    int[] takes = sorted(values, lives::earliestTake);
    int[] putEnds = sorted(values, lives::putEnded);
    int[] takeEnds = sorted(values, lives::takeEnded);
    boolean[] done = new boolean[match.all().put().length];
    boolean[] half = new boolean[match.all().put().length];
    Deque<Integer> ready = new ArrayDeque<>();
    int[] line = new int[values.length];
    int[] at = new int[4];
    for (int i = 0; i < line.length; i++) {
      at[0] = skip(putEnds, at[0], done);
      at[1] = skip(takeEnds, at[1], done);
      at[2] = release(puts, at[2], lives::putBegan, lives.putEnded(putEnds[at[0]]), half, ready);
      at[3] =
          release(takes, at[3], lives::earliestTake, lives.takeEnded(takeEnds[at[1]]), half, ready);
      line[i] = ready.removeFirst();
      done[line[i]] = true;
    }
    return line;
  }

  private static int skip(int[] values, int from, boolean[] done) {
    int at = from;
    while (done[values[at]]) {
      at++;
    }
    return at;
  }

  /**
   * Adds values to {@code ready} once neither their enqueue nor their dequeue has to wait for that
   * of another value.
   */
  private static int release(
      int[] values,
      int from,
      IntUnaryOperator began,
      int firstEnd,
      boolean[] half,
      Deque<Integer> ready) {
    int at = from;
    while (at < values.length && began.applyAsInt(values[at]) <= firstEnd) {
      int value = values[at++];
      if (half[value]) {
        ready.addLast(value);
      }
      half[value] = true;
    }
    return at;
  }
}

package minos.check.special.queue;

import java.util.BitSet;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.special.ValueLifetimes;

/**
 * Finds the calls on a FIFO queue that an online check can discard. {@link FifoQueueAlgorithm} must
 * have found no contradiction.
 *
 * <p>A value enqueued and dequeued before a cutoff (an event position) cannot affect later calls. A
 * value is <em>overtaken</em> if a later value has left the queue, but no dequeue returned this
 * one. It must have gone to a crashed dequeue (one of unknown outcome). It is discarded together
 * with the earliest such dequeue.
 *
 * <p>If crashed dequeues are left over after that, the cutoff moves back to the enqueue of the
 * first value they could have taken. The cutoff also moves before any dequeue that spans it and
 * found the queue empty.
 *
 * @param lifetimes when each value was put (enqueued) and taken (dequeued)
 * @param unreturnedValues the values that no dequeue returned, sorted by when their enqueue
 *     returned
 * @param crashedDequeues in invocation order
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record DiscardableFifoCalls(
    Calls calls, ValueLifetimes lifetimes, int[] unreturnedValues, int[] crashedDequeues) {
  DiscardableFifoCalls(FifoMatch match) {
    this(match.calls(), match.lifetimes(), match.unreturnedValues(), match.crashedDequeues());
  }

  /**
   * Returns the calls that can be discarded.
   *
   * @param rank the first event position at which future calls may begin or return
   */
  BitSet findBefore(int rank) {
    int overtakenCount = overtakenCount(rank);
    int cutoff = rank;
    int earlierCutoff = moveCutoffBack(cutoff, overtakenCount);
    while (earlierCutoff < cutoff) {
      cutoff = earlierCutoff;
      earlierCutoff = moveCutoffBack(cutoff, overtakenCount);
    }
    BitSet discardable = new BitSet();
    for (int i = 0; i < overtakenCount && calls.invoked()[crashedDequeues[i]] < cutoff; i++) {
      discardable.set(lifetimes.putCall(unreturnedValues[i]));
      discardable.set(crashedDequeues[i]);
    }
    for (int value : takenBefore(cutoff)) {
      discardable.set(lifetimes.putCall(value));
      discardable.set(lifetimes.takeCall(value));
    }
    for (int call : lifetimes.emptyTakes()) {
      discardable.set(call, calls.returned()[call] < cutoff);
    }
    return discardable;
  }

  /** The values that were enqueued and dequeued before the cutoff. */
  private int[] takenBefore(int cutoff) {
    return lifetimes.valuesWhere(value ->
        lifetimes.takeReturnedAt(value) < cutoff
            && (lifetimes.putReturnedAt(value) < cutoff
                || lifetimes.putReturnedAt(value) == Calls.NEVER));
  }

  /** Returns how many values can no longer be dequeued, since later values have overtaken them. */
  private int overtakenCount(int cutoff) {
    int latestEnqueueOfTaken =
        IntStream.of(takenBefore(cutoff)).map(lifetimes::putInvokedAt).max().orElse(-1);
    int overtakenCount = 0;
    while (overtakenCount < unreturnedValues.length
        && lifetimes.putReturnedAt(unreturnedValues[overtakenCount]) < latestEnqueueOfTaken) {
      overtakenCount++;
    }
    return overtakenCount;
  }

  /** Moves the cutoff back once, by the rules in the class comment; unchanged if none applies. */
  private int moveCutoffBack(int cutoff, int overtakenCount) {
    int earlierCutoff = cutoff;
    boolean hasSpareDequeue =
        overtakenCount < crashedDequeues.length
            && calls.invoked()[crashedDequeues[overtakenCount]] < cutoff;
    if (hasSpareDequeue && overtakenCount < unreturnedValues.length) {
      earlierCutoff =
          Math.min(earlierCutoff, lifetimes.putReturnedAt(unreturnedValues[overtakenCount]));
    }
    for (int call : lifetimes.emptyTakes()) {
      if (calls.returned()[call] >= earlierCutoff) {
        earlierCutoff = Math.min(earlierCutoff, calls.invoked()[call]);
      }
    }
    return earlierCutoff;
  }
}

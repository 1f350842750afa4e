package minos.check.special.queue;

import java.util.BitSet;
import minos.check.calls.Calls;
import minos.check.special.SpecializedAlgorithm;

/**
 * The calls on a FIFO queue that an online check can forget, since no later call depends on them.
 * {@link FifoQueueAlgorithm} must have found no contradiction.
 *
 * <p>A value that was enqueued and dequeued before some moment does not affect calls that begin
 * later. Values that no dequeue returned, but that later values overtook, will never be returned;
 * they are left out together with the dequeues of unknown outcome that took them, which are those
 * that began first. While more such dequeues are left, the first value that they may have taken
 * moves the moment back to its enqueue. So does a dequeue that overlaps the moment and found the
 * queue empty.
 *
 * @param seen for each value, the dequeue that returned it, or {@link SpecializedAlgorithm#NO_CALL}
 * @param unseen values that no dequeue returned, by the returns of their enqueues
 * @param pending dequeues of unknown outcome, in order of invocation
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record DiscardableFifoCalls(
    Calls calls, int[] value, int[] enqueue, int[] seen, int[] unseen, int[] pending) {

  /**
   * @param rank of an event: from it on, calls may begin and return of which nothing is known yet
   */
  BitSet before(int rank) {
    int stuck = stuck(rank);
    int moment = rank;
    for (int earlier = earlier(moment, stuck); earlier < moment; ) {
      moment = earlier;
      earlier = earlier(moment, stuck);
    }
    BitSet past = new BitSet();
    for (int i = 0; i < stuck && calls.invoked()[pending[i]] < moment; i++) {
      past.set(enqueue[unseen[i]]);
      past.set(pending[i]);
    }
    for (int content = 0; content < seen.length; content++) {
      if (isOut(content, moment)) {
        past.set(enqueue[content]);
        past.set(seen[content]);
      }
    }
    for (int call = 0; call < value.length; call++) {
      if (isEmpty(call) && calls.returned()[call] < moment) {
        past.set(call);
      }
    }
    return past;
  }

  private boolean isOut(int content, int moment) {
    if (seen[content] == SpecializedAlgorithm.NO_CALL
        || calls.returned()[seen[content]] >= moment) {
      return false;
    }
    int putIn = calls.returned()[enqueue[content]];
    return putIn < moment || putIn == Calls.NEVER;
  }

  private boolean isEmpty(int call) {
    return value[call] == SpecializedAlgorithm.NO_CALL && !calls.isCrashed(call);
  }

  /** Returns how many values can no longer be dequeued, since later values have overtaken them. */
  private int stuck(int moment) {
    int latest = -1;
    for (int content = 0; content < seen.length; content++) {
      if (isOut(content, moment)) {
        latest = Math.max(latest, calls.invoked()[enqueue[content]]);
      }
    }
    int stuck = 0;
    while (stuck < unseen.length && calls.returned()[enqueue[unseen[stuck]]] < latest) {
      stuck++;
    }
    return stuck;
  }

  private int earlier(int moment, int stuck) {
    int earlier = moment;
    boolean isLeft = stuck < pending.length && calls.invoked()[pending[stuck]] < moment;
    if (isLeft && stuck < unseen.length) {
      earlier = Math.min(earlier, calls.returned()[enqueue[unseen[stuck]]]);
    }
    for (int call = 0; call < value.length; call++) {
      if (isEmpty(call) && calls.returned()[call] >= earlier) {
        earlier = Math.min(earlier, calls.invoked()[call]);
      }
    }
    return earlier;
  }
}

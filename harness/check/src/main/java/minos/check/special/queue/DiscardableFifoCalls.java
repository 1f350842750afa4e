package minos.check.special.queue;

import java.util.BitSet;
import java.util.stream.IntStream;
import minos.check.calls.Calls;
import minos.check.special.ValueLifetimes;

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
 */
@SuppressWarnings("ArrayRecordComponent") // internal to the checkers, never compared
record DiscardableFifoCalls(Calls calls, ValueLifetimes lives, int[] unseen, int[] pending) {
  DiscardableFifoCalls(FifoMatch match) {
    this(match.calls(), match.lives(), match.unseen(), match.pending());
  }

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
      past.set(lives.put(unseen[i]));
      past.set(pending[i]);
    }
    for (int value : takenBefore(moment)) {
      past.set(lives.put(value));
      past.set(lives.take(value));
    }
    for (int call : lives.emptyTakes()) {
      past.set(call, calls.returned()[call] < moment);
    }
    return past;
  }

  /** The values whose enqueue and dequeue are both over before a moment. */
  private int[] takenBefore(int moment) {
    return lives.values(value ->
        lives.takeEnded(value) < moment
            && (lives.putEnded(value) < moment || lives.putEnded(value) == Calls.NEVER));
  }

  /** Returns how many values can no longer be dequeued, since later values have overtaken them. */
  private int stuck(int moment) {
    int latest = IntStream.of(takenBefore(moment)).map(lives::putBegan).max().orElse(-1);
    int stuck = 0;
    while (stuck < unseen.length && lives.putEnded(unseen[stuck]) < latest) {
      stuck++;
    }
    return stuck;
  }

  private int earlier(int moment, int stuck) {
    int earlier = moment;
    boolean isLeft = stuck < pending.length && calls.invoked()[pending[stuck]] < moment;
    if (isLeft && stuck < unseen.length) {
      earlier = Math.min(earlier, lives.putEnded(unseen[stuck]));
    }
    for (int call : lives.emptyTakes()) {
      if (calls.returned()[call] >= earlier) {
        earlier = Math.min(earlier, calls.invoked()[call]);
      }
    }
    return earlier;
  }
}

package minos.check.special.queue;

import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;

/**
 * Checks FIFO queues in which no value is enqueued twice, in near-linear time (Henzinger, Sezgin
 * and Vafeiadis, Aspect-Oriented Linearizability Proofs, 2013; extended to unknown outcomes).
 *
 * <p>They show that a queue's calls can be explained unless one of four things happened: a value
 * was dequeued that nobody had enqueued; a value was dequeued twice; of two values, the one that
 * was certainly enqueued second was certainly dequeued first; or a dequeue found the queue empty
 * although some value was certainly in it at every moment of that dequeue. A value is certainly in
 * the queue from the return of its enqueue to the invocation of its dequeue.
 *
 * <p>An enqueue of unknown outcome happened if its value was dequeued, and may have taken effect at
 * any time before. If its value was not dequeued, it can be left out of every order, where it would
 * only be in the way.
 *
 * <p>A dequeue of unknown outcome may have taken a value that no other dequeue returned. Once such
 * dequeues are matched with values, they are dequeues that never returned, and all is as above. The
 * best match gives the value whose enqueue returned first to the dequeue that began first, the
 * second to the second, and so on: (1) It is best to take the values that were enqueued first. A
 * value that stays is in the queue for ever, and if the earlier of two stays, it is in the way of
 * all that the later one would be. (2) It is best to use the dequeues that began first, since a
 * value that is taken earlier is in the way for a shorter time. (3) If two dequeues take two values
 * crosswise, exchange them: then there is no moment at which the two are in the queue that was not
 * one before. The same match is best for the order of dequeues, since a value must be taken before
 * the first return of a dequeue that overtook it, and of two values the one enqueued first has the
 * earlier deadline.
 *
 * @param fullMatch the match for all events
 */
public record FifoQueueAlgorithm(FifoMatch fullMatch) implements SpecializedAlgorithm {
  /**
   * Creates the algorithm; empty if some value is enqueued twice, or if some call does not belong
   * to a queue.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls) {
    return DistinctValueCalls.of(calls, "enqueue", "dequeue")
        .map(all -> new FifoQueueAlgorithm(FifoMatch.of(all, calls.events().length - 1)));
  }

  @Override
  public Calls calls() {
    return fullMatch.calls();
  }

  @Override
  public boolean observes() {
    return fullMatch.valueCalls().observes();
  }

  @Override
  public Optional<Contradiction> contradiction(int last) {
    return fullMatch.upTo(last).contradiction();
  }

  @Override
  public Forgettable forgettable(int rank) {
    return new Forgettable(new DiscardableFifoCalls(fullMatch).before(rank), Optional.empty());
  }

  @Override
  public int[] order(int last) {
    FifoMatch match = fullMatch.upTo(last);
    if (match.contradiction().isPresent()) {
      throw new IllegalStateException("contradictory calls have no order");
    }
    return new FifoLinearization(match).order();
  }
}

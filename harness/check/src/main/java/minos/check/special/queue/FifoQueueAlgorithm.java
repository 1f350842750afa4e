package minos.check.special.queue;

import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;

/**
 * Checks FIFO queues with unique values in near-linear time (Henzinger, Sezgin and Vafeiadis,
 * Aspect-Oriented Linearizability Proofs, 2013; extended to unknown outcomes).
 *
 * <p>The calls are linearizable unless: a value was dequeued but never enqueued; a value was
 * dequeued twice; A was certainly enqueued before B, but B certainly dequeued before A; or a
 * dequeue found the queue empty although it was certainly non-empty throughout. A value is
 * certainly present from the return of its enqueue to the invocation of its dequeue.
 *
 * <p>An enqueue of unknown outcome happened, at any earlier time, if its value was dequeued.
 * Otherwise it is omitted, since it could only add constraints.
 *
 * <p>A dequeue of unknown outcome may have taken a value that no other dequeue returned. Once
 * matched with a value, it is an ordinary dequeue that never returns. The best match pairs the i-th
 * such value, by enqueue return, with the i-th such dequeue, by invocation: (1) The oldest values
 * should be taken: an untaken value stays forever, and an older value blocks everything that a
 * newer value would. (2) The earliest dequeues should be used, since a value taken earlier blocks
 * for less time. (3) Uncrossing two crossed pairs adds no moment at which the two values are
 * present. The same match is best for the dequeue order: a value must be taken before the first
 * overtaking dequeue returns, and an older value has the earlier deadline.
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
  public boolean observesState() {
    return fullMatch.valueCalls().observesState();
  }

  @Override
  public Optional<Contradiction> contradiction(int last) {
    return fullMatch.upTo(last).contradiction();
  }

  @Override
  public Discardable discardable(int rank) {
    return new Discardable(new DiscardableFifoCalls(fullMatch).before(rank), Optional.empty());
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

package minos.check.special.queue;

import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;

/**
 * Checks FIFO queues with unique values in near-linear time (Henzinger, Sezgin and Vafeiadis,
 * Aspect-Oriented Linearizability Proofs, 2013; extended to crashed calls, whose outcome is
 * unknown).
 *
 * <p>A value is certainly present from its enqueue's return to its dequeue's invocation. The calls
 * are linearizable unless:
 *
 * <ul>
 *   <li>a value was dequeued twice, or dequeued but never enqueued;
 *   <li>A was certainly enqueued before B, but B was certainly dequeued before A; or
 *   <li>a dequeue returned nothing although the queue was certainly non-empty throughout.
 * </ul>
 *
 * <p>A crashed enqueue counts only if its value was dequeued; otherwise it would only add
 * constraints.
 *
 * <p>A crashed dequeue may have taken a value that no dequeue returned. The i-th such value (by
 * enqueue return) is matched with the i-th crashed dequeue (by invocation). That dequeue then acts
 * as an ordinary dequeue that never returns. This matching is optimal:
 *
 * <ul>
 *   <li>A value that is not taken blocks all later values forever, so the oldest should be taken
 *       first.
 *   <li>A value taken earlier blocks for less time, so the earliest dequeues should be used.
 *   <li>Matching in order never keeps the queue non-empty for longer. It also meets deadlines best:
 *       a value must leave before a later value is dequeued, and that deadline comes first for
 *       older values.
 * </ul>
 *
 * <p>An event's rank is its position among all invocations and returns.
 *
 * @param fullMatch the matching of enqueues with dequeues over the whole history
 */
public record FifoQueueAlgorithm(FifoMatch fullMatch) implements SpecializedAlgorithm {
  /**
   * Creates the algorithm; empty if a value is enqueued twice, or a call is not a queue operation.
   */
  public static Optional<SpecializedAlgorithm> of(Calls calls) {
    return DistinctValueCalls.of(calls, "enqueue", "dequeue")
        .map(valueCalls ->
            new FifoQueueAlgorithm(FifoMatch.of(valueCalls, calls.events().length - 1)));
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
  public Optional<Contradiction> contradiction(int lastRank) {
    return fullMatch.upTo(lastRank).contradiction();
  }

  @Override
  public Discardable discardable(int rank) {
    return new Discardable(
        new DiscardableFifoCalls(fullMatch).findBefore(rank),
        /* resultingState= */ Optional.empty());
  }

  @Override
  public int[] order(int lastRank) {
    FifoMatch match = fullMatch.upTo(lastRank);
    if (match.contradiction().isPresent()) {
      throw new IllegalStateException("contradictory calls have no order");
    }
    return new FifoLinearization(match).order();
  }
}

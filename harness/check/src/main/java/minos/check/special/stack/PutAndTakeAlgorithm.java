package minos.check.special.stack;

import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.ValueLifetimes;

/**
 * Checks a stack or priority queue with unique values. A take is a pop or dequeue. A take of
 * unknown outcome is called crashed, or unknown; it may have removed a value that no other take
 * returned. Tries matchings of crashed takes to values until one is linearizable. A rank is the
 * position of an event in the history; {@code lastRank} ends the prefix that is checked.
 */
abstract class PutAndTakeAlgorithm implements SpecializedAlgorithm {
  private static final int ATTEMPTS_MAX = 100;

  final DistinctValueCalls valueCalls;
  final int[] crashedTakes;

  PutAndTakeAlgorithm(DistinctValueCalls valueCalls) {
    this.valueCalls = valueCalls;
    crashedTakes = valueCalls.crashedTakes();
  }

  /** Creates a matcher that knows the deadline by which each value must be taken. */
  abstract CrashedTakeMatcher matcher(ValueLifetimes lifetimes);

  /**
   * Tries to linearize the calls under the current matching.
   *
   * @param includeUnknownTakes whether to include values that only a crashed take could have
   *     removed
   */
  abstract OrderAttempt attemptOrder(ValueLifetimes lifetimes, boolean includeUnknownTakes);

  /**
   * Whether the algorithm finds an order or a contradiction; otherwise the calls are left to the
   * general search.
   */
  boolean isConclusive() {
    int lastRank = calls().events().length - 1;
    return crashedTakes.length == 0
        || contradiction(lastRank).isPresent()
        || findOrder(lastRank).isPresent();
  }

  @Override
  public Calls calls() {
    return valueCalls.calls();
  }

  @Override
  public boolean observesState() {
    return valueCalls.observesState();
  }

  @Override
  public Discardable discardable(int rank) {
    return valueCalls.discardable(rank);
  }

  /**
   * {@inheritDoc}
   *
   * <p>For a prefix of the history, the matching may be inconclusive. The result then omits the
   * values with no known take.
   */
  @Override
  public int[] order(int lastRank) {
    return findOrder(lastRank)
        .or(() -> orderWithKnownTakesOnly(lastRank))
        .orElseThrow(() -> new IllegalStateException("contradictory calls have no order"));
  }

  private Optional<int[]> orderWithKnownTakesOnly(int lastRank) {
    return attemptOrder(
            new ValueLifetimes(valueCalls, lastRank).addLaterTakes(),
            /* includeUnknownTakes= */ false)
        .order();
  }

  /** A linearization; empty if none was found. */
  private Optional<int[]> findOrder(int lastRank) {
    ValueLifetimes lifetimes = new ValueLifetimes(valueCalls, lastRank).addLaterTakes();
    if (crashedTakes.length == 0) {
      return attemptOrder(lifetimes, /* includeUnknownTakes= */ true).order();
    }
    CrashedTakeMatcher matcher = matcher(lifetimes);
    for (int attempts = 0; attempts < ATTEMPTS_MAX && matcher.tryAssign(); attempts++) {
      OrderAttempt attempt = attemptOrder(lifetimes, /* includeUnknownTakes= */ true);
      if (attempt.order().isPresent()) {
        return attempt.order();
      }
      boolean canRetry = matcher.tightenDeadline(attempt.blockingValues(), attempt.deadline());
      if (!canRetry) {
        break;
      }
    }
    return Optional.empty();
  }
}

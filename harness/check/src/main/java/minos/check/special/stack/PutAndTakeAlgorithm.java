package minos.check.special.stack;

import java.util.Optional;
import minos.check.calls.Calls;
import minos.check.special.DistinctValueCalls;
import minos.check.special.SpecializedAlgorithm;
import minos.check.special.ValueLifetimes;

/**
 * Checks a collection into which no value is put twice, and whose takes of unknown outcome may have
 * removed values. It tries assumptions about which of them took which value, until one gives an
 * order.
 */
abstract class PutAndTakeAlgorithm implements SpecializedAlgorithm {
  private static final int ATTEMPTS_MAX = 100;

  final DistinctValueCalls valueCalls;
  final int[] unknownTakes;

  PutAndTakeAlgorithm(DistinctValueCalls valueCalls) {
    this.valueCalls = valueCalls;
    unknownTakes = valueCalls.unknownTakes();
  }

  /** Finds out by when each value must have been taken. */
  abstract UnknownTakeMatcher matcher(ValueLifetimes lifetimes);

  /**
   * Tries to find an order under the current assumptions.
   *
   * @param withUnknown whether to include the values that only a take of unknown outcome can have
   *     removed
   */
  abstract OrderAttempt attempt(ValueLifetimes lifetimes, boolean withUnknown);

  /**
   * Whether the algorithm finds an order or a contradiction; otherwise the calls are left to the
   * search.
   */
  boolean isConclusive() {
    int last = calls().events().length - 1;
    return unknownTakes.length == 0
        || contradiction(last).isPresent()
        || findOrder(last).isPresent();
  }

  @Override
  public Calls calls() {
    return valueCalls.calls();
  }

  @Override
  public boolean observes() {
    return valueCalls.observes();
  }

  @Override
  public Forgettable forgettable(int rank) {
    return valueCalls.forgettable(rank);
  }

  /**
   * {@inheritDoc}
   *
   * <p>Until the last event, takes of unknown outcome may leave the order open. Then the result
   * lacks values that only they can have taken.
   */
  @Override
  public int[] order(int last) {
    return findOrder(last)
        .or(() -> attempt(new ValueLifetimes(valueCalls, last).addLaterTakes(), false).order())
        .orElseThrow(() -> new IllegalStateException("contradictory calls have no order"));
  }

  /** An order that explains the calls; empty if none was found. */
  private Optional<int[]> findOrder(int last) {
    ValueLifetimes lifetimes = new ValueLifetimes(valueCalls, last).addLaterTakes();
    if (unknownTakes.length == 0) {
      return attempt(lifetimes, true).order();
    }
    UnknownTakeMatcher matcher = matcher(lifetimes);
    for (int attempts = 0; attempts < ATTEMPTS_MAX && matcher.tryAssign(); attempts++) {
      OrderAttempt attempt = attempt(lifetimes, true);
      if (attempt.order().isPresent()
          || !matcher.requireEarlier(attempt.blocking(), attempt.deadline())) {
        return attempt.order();
      }
    }
    return Optional.empty();
  }
}

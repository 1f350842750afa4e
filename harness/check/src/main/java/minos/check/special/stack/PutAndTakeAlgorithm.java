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

  final DistinctValueCalls all;
  final int[] unknownTakes;

  PutAndTakeAlgorithm(DistinctValueCalls all) {
    this.all = all;
    unknownTakes = all.unknownTakes();
  }

  /** Finds out by when each value must have been taken. */
  abstract UnknownTakeMatcher matcher(ValueLifetimes lives);

  /**
   * @param withUnknown whether to include the values that only a take of unknown outcome can have
   *     removed
   */
  abstract OrderAttempt attempt(ValueLifetimes lives, boolean withUnknown);

  /** Whether it finds an order or a contradiction; otherwise the calls are left to the search. */
  boolean decides() {
    int last = calls().events().length - 1;
    return unknownTakes.length == 0
        || contradiction(last).isPresent()
        || explained(last).isPresent();
  }

  @Override
  public Calls calls() {
    return all.calls();
  }

  @Override
  public boolean observes() {
    return all.observes();
  }

  @Override
  public Forgettable forgettable(int rank) {
    return all.forgettable(rank);
  }

  /**
   * {@inheritDoc}
   *
   * <p>Until the last event, takes of unknown outcome may leave the order open. Then the result
   * lacks values that only they can have taken.
   */
  @Override
  public int[] order(int last) {
    return explained(last)
        .or(() -> attempt(new ValueLifetimes(all, last).withLaterTakes(), false).order())
        .orElseThrow(() -> new IllegalStateException("contradictory calls have no order"));
  }

  /** An order that explains the calls; empty if none was found. */
  private Optional<int[]> explained(int last) {
    ValueLifetimes lives = new ValueLifetimes(all, last).withLaterTakes();
    if (unknownTakes.length == 0) {
      return attempt(lives, true).order();
    }
    UnknownTakeMatcher unknown = matcher(lives);
    for (int attempts = 0; attempts < ATTEMPTS_MAX && unknown.assume(); attempts++) {
      OrderAttempt attempt = attempt(lives, true);
      if (attempt.order().isPresent()
          || !unknown.requireEarlier(attempt.blocking(), attempt.event())) {
        return attempt.order();
      }
    }
    return Optional.empty();
  }
}

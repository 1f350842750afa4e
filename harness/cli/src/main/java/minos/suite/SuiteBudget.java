package minos.suite;

import java.time.Duration;
import java.util.Optional;

/**
 * Divides a suite's time budget: a third for replays of earlier findings, at most half for
 * shrinking, and the rest for cases. What the cases leave goes to replays, too.
 *
 * @param total the total budget; empty for no limit
 */
public record SuiteBudget(Optional<Duration> total) {
  private static final Duration COMPLETE_SHRINK_MIN = Duration.ofMinutes(2);
  private static final Duration SHRINK_MAX = Duration.ofMinutes(10);

  /** A shorter shrink would spend all its time starting clusters. */
  private static final Duration USEFUL_SHRINK_MIN = Duration.ofSeconds(10);

  /** Whether replays still go before the cases that wait. */
  public boolean prefersReplays(Duration elapsed) {
    return total.isEmpty() || elapsed.compareTo(total.get().dividedBy(3)) < 0;
  }

  /**
   * Whether there is time for another case, after reserving time for shrinking.
   *
   * @param end when the case would end, measured from the start of the suite
   * @param pendingShrinks the number of findings that still have to be shrunk
   */
  public boolean allowsCase(Duration end, int pendingShrinks) {
    if (total.isEmpty()) {
      return true;
    }
    Duration reservedForShrinking =
        min(total.get().dividedBy(2), defaultShrinkTime().multipliedBy(pendingShrinks));
    return end.plus(reservedForShrinking).compareTo(total.get()) <= 0;
  }

  /**
   * Returns the time for shrinking the next pending finding. The remaining time is divided among
   * only as many findings as can get {@link #COMPLETE_SHRINK_MIN} each, since one complete shrink
   * is better than two half-finished ones.
   */
  public Duration shrinkTime(Duration elapsed, int pendingShrinks) {
    if (total.isEmpty()) {
      return defaultShrinkTime();
    }
    Duration remaining = total.get().minus(elapsed);
    int affordableShrinks = Math.clamp(remaining.dividedBy(COMPLETE_SHRINK_MIN), 1, pendingShrinks);
    Duration share = remaining.dividedBy(affordableShrinks);
    return remaining.compareTo(USEFUL_SHRINK_MIN) < 0
        ? Duration.ZERO
        : min(share, defaultShrinkTime());
  }

  private Duration defaultShrinkTime() {
    long sixthOfBudgetSeconds = total.orElse(Duration.ZERO).dividedBy(6).toSeconds();
    return Duration.ofSeconds(
        Math.clamp(sixthOfBudgetSeconds, COMPLETE_SHRINK_MIN.toSeconds(), SHRINK_MAX.toSeconds()));
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}

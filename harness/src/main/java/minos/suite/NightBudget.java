package minos.suite;

import java.time.Duration;
import java.util.Optional;

/**
 * Divides the time of a suite: at most a third for replays, at most half for shrinking, and what
 * these do not need for the cases.
 *
 * @param whole empty for no limit
 */
public record NightBudget(Optional<Duration> whole) {
  private static final Duration SHRINK_MIN = Duration.ofMinutes(2);
  private static final Duration SHRINK_MAX = Duration.ofMinutes(10);

  /** In less time, a shrink would only start clusters and cut them off. */
  private static final Duration USEFUL_MIN = Duration.ofSeconds(10);

  /**
   * @param end when the run would end
   */
  public boolean allowsReplay(Duration elapsed, Duration end) {
    return allowsCase(end, 0)
        && whole.map(it -> elapsed.compareTo(it.dividedBy(3)) < 0).orElse(true);
  }

  /**
   * @param toShrink the number of findings that wait for their turn
   */
  public boolean allowsCase(Duration end, int toShrink) {
    return whole
        .map(it ->
            end.plus(shorter(it.dividedBy(2), usualShrink().multipliedBy(toShrink))).compareTo(it)
                <= 0)
        .orElse(true);
  }

  /** The time for the next of some findings; one whole shrink is better than two halves. */
  public Duration forShrinking(Duration elapsed, int toShrink) {
    if (whole.isEmpty()) {
      return usualShrink();
    }
    Duration left = whole.get().minus(elapsed);
    Duration share = left.dividedBy(Math.clamp(left.dividedBy(SHRINK_MIN), 1, toShrink));
    return left.compareTo(USEFUL_MIN) < 0 ? Duration.ZERO : shorter(share, usualShrink());
  }

  private Duration usualShrink() {
    long seconds = whole.orElse(Duration.ZERO).dividedBy(6).toSeconds();
    return Duration.ofSeconds(Math.clamp(seconds, SHRINK_MIN.toSeconds(), SHRINK_MAX.toSeconds()));
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}

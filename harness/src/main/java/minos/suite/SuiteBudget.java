package minos.suite;

import java.time.Duration;
import java.util.Optional;

/**
 * Divides a suite's time budget: at most a third for replays, at most half for shrinking, and the
 * rest for cases.
 *
 * @param total the total budget; empty for no limit
 */
public record SuiteBudget(Optional<Duration> total) {
  private static final Duration SHRINK_MIN = Duration.ofMinutes(2);
  private static final Duration SHRINK_MAX = Duration.ofMinutes(10);

  /** Any less would be spent just starting clusters. */
  private static final Duration USEFUL_SHRINK_MIN = Duration.ofSeconds(10);

  /**
   * Whether there is time for another replay.
   *
   * @param end when the replay would end, measured from the start of the suite
   */
  public boolean allowsReplay(Duration elapsed, Duration end) {
    return allowsCase(end, 0)
        && total.map(it -> elapsed.compareTo(it.dividedBy(3)) < 0).orElse(true);
  }

  /**
   * Whether there is time for another case, after reserving time for shrinking.
   *
   * @param pendingShrinks the number of findings that still have to be shrunk
   */
  public boolean allowsCase(Duration end, int pendingShrinks) {
    return total
        .map(it ->
            end.plus(min(it.dividedBy(2), defaultShrinkTime().multipliedBy(pendingShrinks)))
                    .compareTo(it)
                <= 0)
        .orElse(true);
  }

  /**
   * Returns the time for shrinking the next pending finding. One complete shrink is better than two
   * half-finished ones.
   */
  public Duration shrinkTime(Duration elapsed, int pendingShrinks) {
    if (total.isEmpty()) {
      return defaultShrinkTime();
    }
    Duration remaining = total.get().minus(elapsed);
    Duration share =
        remaining.dividedBy(Math.clamp(remaining.dividedBy(SHRINK_MIN), 1, pendingShrinks));
    return remaining.compareTo(USEFUL_SHRINK_MIN) < 0
        ? Duration.ZERO
        : min(share, defaultShrinkTime());
  }

  private Duration defaultShrinkTime() {
    long seconds = total.orElse(Duration.ZERO).dividedBy(6).toSeconds();
    return Duration.ofSeconds(Math.clamp(seconds, SHRINK_MIN.toSeconds(), SHRINK_MAX.toSeconds()));
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}

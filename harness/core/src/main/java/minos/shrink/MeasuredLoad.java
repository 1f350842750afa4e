package minos.shrink;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;

/**
 * When the runs of a scenario with a generated load have failed, and what follows for its replays.
 *
 * @param load how long each run could last
 * @param failureNanos the time of each failure
 * @param passedRuns the runs that lasted to their end
 */
public record MeasuredLoad(
    Duration load, long roundNanos, List<Long> failureNanos, int passedRuns) {
  static final Duration MIN = Duration.ofSeconds(8);
  static final Duration MAX = Duration.ofSeconds(90);

  /** Three times the mean time to failure give a 95% chance. */
  private static final int MTTF_FACTOR = 3;

  private static final int FAILURES_TO_SHORTEN = 4;

  /**
   * Whether the bug may need a new cluster: runs have passed, and hardly any failure came after the
   * first third of the load. Further rounds then neither provoke it, nor speak for a fix.
   */
  public boolean failsMostlyEarly() {
    long late = failureNanos.stream().filter(nanos -> 3 * nanos > load.toNanos()).count();
    return passedRuns > 0 && 3 * late < failureNanos.size();
  }

  /**
   * A run that confirms a fix takes its whole time, so a scenario that always failed gets twice
   * what its slowest failure took. One that has also passed gets more time than it had.
   */
  public Duration sufficient() {
    if (failureNanos.isEmpty() || failsMostlyEarly()) {
      return load;
    }
    if (passedRuns > 0) {
      long nanosUnderLoad =
          failureNanos.stream().mapToLong(Long::longValue).sum() + passedRuns * load.toNanos();
      long needed = MTTF_FACTOR * nanosUnderLoad / failureNanos.size();
      return Collections.max(List.of(load, wholeSeconds(needed, MAX)));
    }
    // Otherwise the shorter runs would fail less often than was measured.
    return failureNanos.size() < FAILURES_TO_SHORTEN
        ? load
        : wholeSeconds(2 * Collections.max(failureNanos) + roundNanos, load);
  }

  static Duration wholeSeconds(long nanos, Duration max) {
    return Duration.ofNanos(Math.clamp(nanos, MIN.toNanos(), max.toNanos()))
        .truncatedTo(ChronoUnit.SECONDS);
  }
}

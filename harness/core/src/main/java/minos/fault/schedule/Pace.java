package minos.fault.schedule;

import java.time.Duration;

/**
 * How long faults and the quiet periods between them last, in nanoseconds.
 *
 * @param firstStartNanos the first fault's start, since the run began
 * @param latestStartNanos the latest start that leaves clients time to notice the fault
 */
public record Pace(
    long firstStartNanos,
    long latestStartNanos,
    long durationMinNanos,
    long durationMaxNanos,
    long quietMinNanos,
    long quietMaxNanos) {
  private static final long SECOND = 1_000_000_000L;

  /**
   * The default pace: the first fault begins after 2 s; each lasts 3 to 6 s, with pauses of 2 to 4
   * s.
   */
  static final Pace DEFAULT =
      new Pace(2 * SECOND, Long.MAX_VALUE, 3 * SECOND, 6 * SECOND, 2 * SECOND, 4 * SECOND);

  /**
   * The usual time until a new cluster's first leader. An earlier fault may only delay startup,
   * which tests nothing.
   */
  private static final long FIRST_LEADER_NANOS = SECOND / 2;

  /** The pace for one fault per interval on average; each lasts about half of the interval. */
  public static Pace ofInterval(Duration interval, Duration runTime) {
    long half = interval.toNanos() / 2;
    // Faults and quiet periods both vary by 20 %.
    long min = half * 4 / 5;
    long max = half * 6 / 5;
    return new Pace(
        /* firstStartNanos= */ half,
        /* latestStartNanos= */ runTime.toNanos() - min,
        min,
        max,
        min,
        max);
  }

  /** The default pace, or a faster one if the run is too short for one fault of each kind. */
  public static Pace fitToRun(Duration runTime, int kindCount) {
    long neededNanos =
        DEFAULT.firstStartNanos + kindCount * (DEFAULT.durationMaxNanos + DEFAULT.quietMaxNanos);
    double scale = Math.min(1.0, (double) runTime.toNanos() / neededNanos);
    long earliestStart = Math.min(FIRST_LEADER_NANOS, runTime.toNanos() / 4);
    return new Pace(
        /* firstStartNanos= */ Math.max((long) (DEFAULT.firstStartNanos * scale), earliestStart),
        /* latestStartNanos= */ runTime.toNanos() - (long) (DEFAULT.durationMinNanos * scale),
        (long) (DEFAULT.durationMinNanos * scale),
        (long) (DEFAULT.durationMaxNanos * scale),
        (long) (DEFAULT.quietMinNanos * scale),
        (long) (DEFAULT.quietMaxNanos * scale));
  }
}

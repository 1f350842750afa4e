package minos.fault.schedule;

import java.time.Duration;

/**
 * How long faults and the pauses between them last, in nanoseconds.
 *
 * @param first when the first fault begins, nanoseconds since the run began
 * @param last no fault begins later, since the run would end before clients notice it
 */
public record Pace(
    long first, long last, long lastsMin, long lastsMax, long quietMin, long quietMax) {
  private static final long SECOND = 1_000_000_000L;

  /**
   * The default pace: the first fault begins after 2 s; each lasts 3 to 6 s, with pauses of 2 to 4
   * s.
   */
  static final Pace DEFAULT =
      new Pace(2 * SECOND, Long.MAX_VALUE, 3 * SECOND, 6 * SECOND, 2 * SECOND, 4 * SECOND);

  /**
   * When a new cluster usually has its first leader. A fault before that could keep it from serving
   * clients until the fault ends, and would show nothing else.
   */
  private static final long FIRST_LEADER = SECOND / 2;

  /** The pace for one fault per interval on average; each lasts about half of the interval. */
  public static Pace every(Duration interval, Duration time) {
    long half = interval.toNanos() / 2;
    long least = half * 4 / 5;
    long most = half * 6 / 5;
    return new Pace(half, time.toNanos() - least, least, most, least, most);
  }

  /** The default pace, or a faster one if the run is too short for all selected faults. */
  public static Pace within(Duration time, int kinds) {
    long needed = DEFAULT.first + kinds * (DEFAULT.lastsMax + DEFAULT.quietMax);
    double scale = Math.min(1.0, (double) time.toNanos() / needed);
    return new Pace(
        Math.max((long) (DEFAULT.first * scale), Math.min(FIRST_LEADER, time.toNanos() / 4)),
        time.toNanos() - (long) (DEFAULT.lastsMin * scale),
        (long) (DEFAULT.lastsMin * scale),
        (long) (DEFAULT.lastsMax * scale),
        (long) (DEFAULT.quietMin * scale),
        (long) (DEFAULT.quietMax * scale));
  }
}

package minos.time;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations: {@code 500ms}, {@code 30s}, {@code 5m}, {@code 1h}. */
public final class Durations {
  /** An amount (group 1) and a unit (group 2), as in {@code 1.5s}. */
  private static final Pattern PATTERN = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,3})?)(ms|s|m|h|d)");

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Low enough that sums of durations fit into a long, in nanoseconds. */
  private static final Duration MAX = Duration.ofDays(100L * 365);

  private Durations() {}

  /**
   * Parses a duration in the form that {@link #label} returns.
   *
   * @throws IllegalArgumentException with a message of one line if it is not a duration
   */
  public static Duration parse(String text) {
    Matcher matcher = PATTERN.matcher(text.strip());
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a duration; use a form such as 500ms, 30s, 5m, 1h or 2d");
    }
    long millisPerUnit =
        switch (matcher.group(2)) {
          case "ms" -> 1;
          case "s" -> 1_000;
          case "m" -> 60_000;
          case "h" -> 3_600_000;
          default -> 86_400_000; // "d"
        };
    BigDecimal nanos =
        new BigDecimal(matcher.group(1))
            .multiply(BigDecimal.valueOf(millisPerUnit * NANOS_PER_MILLI));
    if (nanos.compareTo(BigDecimal.valueOf(MAX.toNanos())) > 0) {
      throw new IllegalArgumentException("'" + text + "' is too long; the maximum is 100 years");
    }
    return Duration.ofNanos(nanos.longValue());
  }

  /**
   * Formats a duration in the shortest form that {@link #parse} reads back exactly, down to
   * microseconds.
   */
  public static String label(Duration duration) {
    long millis = duration.toMillis();
    if (duration.toNanos() % NANOS_PER_MILLI != 0) {
      long micros = duration.toNanos() / 1_000;
      return BigDecimal.valueOf(micros).movePointLeft(3).stripTrailingZeros().toPlainString()
          + "ms";
    }
    if (millis % 1_000 != 0) {
      return millis + "ms";
    }
    long seconds = millis / 1_000;
    if (seconds == 0 || seconds % 60 != 0) {
      return seconds + "s";
    }
    return seconds % 3_600 == 0 ? seconds / 3_600 + "h" : seconds / 60 + "m";
  }

  /**
   * Formats a duration for people, with at most three digits: {@code 870 ms}, {@code 1.20 s},
   * {@code 45.3 µs}.
   */
  public static String readable(long nanos) {
    if (nanos < 1_000) {
      return nanos + " ns";
    }
    if (nanos < 999_500) { // larger values would round to 1000 µs
      return threeDigits(nanos, 1_000) + " µs";
    }
    if (nanos < 999_500_000) {
      return threeDigits(nanos, 1_000_000) + " ms";
    }
    return threeDigits(nanos, 1_000_000_000) + " s";
  }

  private static String threeDigits(long nanos, long nanosPerUnit) {
    // No BigDecimal and no locale: initializing either takes up to a tenth of a short command's run
    // time.
    int decimals = 2;
    if (nanos >= 100 * nanosPerUnit) {
      decimals = 0;
    } else if (nanos >= 10 * nanosPerUnit) {
      decimals = 1;
    }
    return String.format((Locale) null, "%." + decimals + "f", (double) nanos / nanosPerUnit);
  }
}

package minos.results.logs;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time that a node wrote into a line of its log.
 *
 * @param nanos time since the run began, by the node's clock
 * @param hasMillis whether the timestamp has millisecond precision
 * @param text the line, with a leading timestamp removed
 */
record LogTimestamp(long nanos, boolean hasMillis, String text) {
  private static final Pattern LEADING_SECONDS = Pattern.compile("^\\s*(\\d{1,9}\\.\\d{1,9})\\s+");

  /**
   * Matches {@code 2026-11-21T07:00:02.250Z}; all numbers but the fraction have fixed positions and
   * widths.
   */
  private static final Pattern DATE_AND_TIME =
      Pattern.compile(
          "\\d{4}([-/])\\d\\d\\1\\d\\d" // date
              + "[T ]\\d\\d:\\d\\d:\\d\\d" // time
              + "(?:[.,](\\d{1,9}))?" // fraction of a second
              + "(?:Z|\\+00:?00)?\\s*"); // UTC

  private static final int FRACTION_GROUP = 2;
  private static final int FIRST_COLON_INDEX = "2026-11-21T07".length();
  private static final int START_COLUMN_MAX = 60;
  private static final int MILLI_DIGITS = 3;
  private static final int NANO_DIGITS = 9;

  /** Reads seconds since the run began, which simulated nodes write. */
  static Optional<LogTimestamp> parseSimulated(String line) {
    Matcher seconds = LEADING_SECONDS.matcher(line);
    return seconds.find()
        ? Optional.of(
            new LogTimestamp(
                Math.round(Double.parseDouble(seconds.group(1)) * 1e9),
                /* hasMillis= */ true,
                line.substring(seconds.end())))
        : Optional.empty();
  }

  /**
   * Reads a date and time (UTC) at or near the start of a line.
   *
   * @param runStart when the run began
   */
  static Optional<LogTimestamp> find(String line, Instant runStart) {
    // An unanchored regex search would dominate the time to read a long log. So try the
    // pattern only at positions where its first colon would match.
    for (int at = 0; at <= START_COLUMN_MAX && at + FIRST_COLON_INDEX < line.length(); at++) {
      if (line.charAt(at + FIRST_COLON_INDEX) == ':') {
        Matcher time = DATE_AND_TIME.matcher(line).region(at, line.length());
        if (time.lookingAt()) {
          return parse(line, time, runStart);
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<LogTimestamp> parse(String line, Matcher time, Instant runStart) {
    int at = time.start();
    String fraction = time.group(FRACTION_GROUP) == null ? "" : time.group(FRACTION_GROUP);
    try {
      // The offsets are those of the numbers in 2026-11-21T07:00:02.
      Instant timestamp =
          LocalDateTime.of(
                  parseDigits(line, at, 4),
                  parseDigits(line, at + 5, 2),
                  parseDigits(line, at + 8, 2),
                  parseDigits(line, at + 11, 2),
                  parseDigits(line, at + 14, 2),
                  parseDigits(line, at + 17, 2),
                  parseDigits(fraction + "000000000", 0, NANO_DIGITS))
              .toInstant(ZoneOffset.UTC);
      return Optional.of(
          new LogTimestamp(
              Duration.between(runStart, timestamp).toNanos(),
              /* hasMillis= */ fraction.length() >= MILLI_DIGITS,
              at == 0 ? line.substring(time.end()) : line));
    } catch (DateTimeException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private static int parseDigits(String text, int from, int digits) {
    return Integer.parseInt(text, from, from + digits, 10);
  }
}

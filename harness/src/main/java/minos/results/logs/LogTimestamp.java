package minos.results.logs;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The time that a node wrote into a line of its log.
 *
 * @param nanos since the run began, by the clock of the node
 * @param exact whether it has milliseconds
 * @param text the line without its timestamp, if that comes first
 */
record LogTimestamp(long nanos, boolean exact, String text) {
  private static final Pattern SECONDS = Pattern.compile("^\\s*(\\d{1,9}\\.\\d{1,9})\\s+");
  private static final Pattern TIME_OF_DAY =
      Pattern.compile(
          "(\\d{4})([-/])(\\d\\d)\\2(\\d\\d)[T"
              + " ](\\d\\d:\\d\\d:\\d\\d)([.,]\\d{1,9})?(?:Z|\\+00:?00)?\\s*");
  private static final int EARLY = 60;
  private static final int MILLIS = 4;

  /** Reads seconds since the run began, which simulated nodes write. */
  static Optional<LogTimestamp> ofSimulation(String line) {
    Matcher seconds = SECONDS.matcher(line);
    return seconds.find()
        ? Optional.of(
            new LogTimestamp(
                Math.round(Double.parseDouble(seconds.group(1)) * 1e9),
                true,
                line.substring(seconds.end())))
        : Optional.empty();
  }

  /**
   * Reads a date and time (UTC) at or near the start of a line.
   *
   * @param began when the run began
   */
  static Optional<LogTimestamp> of(String line, Instant began) {
    Matcher time = TIME_OF_DAY.matcher(line);
    if (!time.find() || time.start() > EARLY) {
      return Optional.empty();
    }
    String fraction = time.group(6) == null ? "" : time.group(6).replace(',', '.');
    String day = time.group(1) + "-" + time.group(3) + "-" + time.group(4);
    try {
      Instant shown = Instant.parse(day + "T" + time.group(5) + fraction + "Z");
      return Optional.of(
          new LogTimestamp(
              Duration.between(began, shown).toNanos(),
              fraction.length() >= MILLIS,
              time.start() == 0 ? line.substring(time.end()) : line));
    } catch (DateTimeException | ArithmeticException e) {
      return Optional.empty();
    }
  }
}

package minos.history.read.jepsen;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Arrays;

/**
 * The text before the event in a line of Jepsen's log, such as date and thread. Its form changed
 * over the years: {@code INFO jepsen.util - }, {@code INFO [2018-04-27 23:45:04,100] jepsen worker
 * 3 - jepsen.util } and {@code 2021-02-26 23:39:01,300{GMT} INFO [jepsen worker 1] jepsen.util: }.
 * It always ends with the name of the logger: {@code jepsen.util} or, in Jepsen 0.3.13, {@code
 * jepsen.print}.
 *
 * @param length the length in bytes; 0 if the line has no logger name
 * @param dateNanos the date in the prefix, or {@link #UNDATED}
 */
record JepsenLogPrefix(int length, long dateNanos) {
  /** The placeholder time of a line without a date. */
  static final long UNDATED = -1;

  private static final byte[] NEMESIS = ":nemesis".getBytes(StandardCharsets.US_ASCII);

  /** The form of a date: a zero stands for any digit. */
  private static final String DATE_TEMPLATE = "0000-00-00 00:00:00";

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Finds the line's prefix, which ends with the given logger name. */
  static JepsenLogPrefix of(byte[] bytes, int from, int length, byte[] logger) {
    int end = from + length;
    int loggerStart = from;
    while (loggerStart + logger.length < end && !matchesAt(bytes, loggerStart, logger)) {
      loggerStart++;
    }
    boolean hasLogger = loggerStart + logger.length < end;
    if (!hasLogger || startsWithEvent(bytes, from, loggerStart)) {
      return new JepsenLogPrefix(/* length= */ 0, UNDATED);
    }
    int prefixEnd = loggerStart + logger.length;
    while (prefixEnd < end && bytes[prefixEnd] == ' ') {
      prefixEnd++;
    }
    // Skip the ": " or "- " after the logger name, but keep the colon of :nemesis.
    if (prefixEnd + 1 < end
        && (bytes[prefixEnd] == '-' || bytes[prefixEnd] == ':')
        && isBlank(bytes[prefixEnd + 1])) {
      prefixEnd++;
    }
    while (prefixEnd < end && isBlank(bytes[prefixEnd])) {
      prefixEnd++;
    }
    return new JepsenLogPrefix(
        skipTimestamp(bytes, prefixEnd, end) - from, findDate(bytes, from, loggerStart));
  }

  /**
   * Skips the timestamp that some Jepsen forks put before the event: {@code [ 7379171909 ] 3 :ok}.
   */
  private static int skipTimestamp(byte[] bytes, int from, int end) {
    int at = from + 1;
    while (at < end && bytes[from] == '[' && (isDigit(bytes[at]) || isBlank(bytes[at]))) {
      at++;
    }
    int eventStart = at + "] ".length();
    boolean hasTimestamp =
        eventStart < end && bytes[at] == ']' && startsWithEvent(bytes, eventStart, end);
    return hasTimestamp ? eventStart : from;
  }

  /**
   * Whether a line starts directly with an event, such as {@code 3 :info}. A logger name later in
   * that line belongs to an error message.
   */
  private static boolean startsWithEvent(byte[] bytes, int from, int end) {
    int at = from;
    if (end - from > NEMESIS.length && matchesAt(bytes, from, NEMESIS)) {
      at += NEMESIS.length;
    } else {
      while (at < end && isDigit(bytes[at])) {
        at++;
      }
    }
    int typeStart = at;
    while (typeStart < end && isBlank(bytes[typeStart])) {
      typeStart++;
    }
    boolean hasProcess = at > from;
    boolean hasBlanks = typeStart > at;
    return hasProcess && hasBlanks && typeStart < end && bytes[typeStart] == ':';
  }

  private static boolean matchesAt(byte[] bytes, int at, byte[] word) {
    return Arrays.equals(bytes, at, at + word.length, word, 0, word.length);
  }

  private static boolean isBlank(byte c) {
    return c == ' ' || c == '\t';
  }

  /**
   * Converts the first date, such as {@code 2021-02-26 23:39:01,300}, to nanoseconds. Ignores the
   * time zone, which all lines share.
   */
  private static long findDate(byte[] bytes, int from, int end) {
    for (int at = from; at + DATE_TEMPLATE.length() <= end; at++) {
      if (isDate(bytes, at)) {
        return parseDate(bytes, at, end);
      }
    }
    return UNDATED;
  }

  private static boolean isDate(byte[] bytes, int at) {
    for (int i = 0; i < DATE_TEMPLATE.length(); i++) {
      byte c = bytes[at + i];
      boolean fits =
          switch (DATE_TEMPLATE.charAt(i)) {
            case '0' -> isDigit(c);
            case ' ' -> c == ' ' || c == 'T';
            default -> c == DATE_TEMPLATE.charAt(i);
          };
      if (!fits) {
        return false;
      }
    }
    return true;
  }

  private static long parseDate(byte[] bytes, int at, int end) {
    int dateEnd = at + DATE_TEMPLATE.length();
    try {
      // The offsets and digit counts follow DATE_TEMPLATE.
      long epochDay =
          LocalDate.of(
                  parseDigits(bytes, at, 4),
                  parseDigits(bytes, at + 5, 2),
                  parseDigits(bytes, at + 8, 2))
              .toEpochDay();
      long hours = 24 * epochDay + parseDigits(bytes, at + 11, 2);
      long minutes = 60 * hours + parseDigits(bytes, at + 14, 2);
      long seconds = 60 * minutes + parseDigits(bytes, at + 17, 2);
      boolean hasMillis =
          dateEnd + 3 < end
              && (bytes[dateEnd] == ',' || bytes[dateEnd] == '.')
              && isDigit(bytes[dateEnd + 1])
              && isDigit(bytes[dateEnd + 2])
              && isDigit(bytes[dateEnd + 3]);
      return (1000 * seconds + (hasMillis ? parseDigits(bytes, dateEnd + 1, 3) : 0))
          * NANOS_PER_MILLI;
    } catch (DateTimeException e) {
      return UNDATED;
    }
  }

  private static boolean isDigit(byte c) {
    return c >= '0' && c <= '9';
  }

  private static int parseDigits(byte[] bytes, int at, int digits) {
    int number = 0;
    for (int i = at; i < at + digits; i++) {
      number = 10 * number + bytes[i] - '0';
    }
    return number;
  }
}

package minos.run;

import java.util.Locale;

/** An amount of memory, written as {@code 256m}, {@code 2g} or {@code 512k}. */
public record MemorySize(long bytes) {

  /**
   * Parses an amount such as {@code 256m}.
   *
   * @throws IllegalArgumentException if the string is malformed; the message says what was expected
   */
  public static MemorySize parse(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    if (!lower.matches("[1-9][0-9]{0,8}[kmg]")) {
      throw new IllegalArgumentException(
          "'" + text + "' is not an amount of memory; write it like 256m or 2g");
    }
    long number = Long.parseLong(lower.substring(0, lower.length() - 1));
    return new MemorySize(
        switch (lower.charAt(lower.length() - 1)) {
          case 'k' -> number << 10;
          case 'm' -> number << 20;
          default -> number << 30;
        });
  }

  /** In the largest unit that gives a whole number: {@code 256m}. */
  public String label() {
    long kilobytes = bytes >> 10;
    if (kilobytes % (1 << 20) == 0) {
      return (kilobytes >> 20) + "g";
    }
    return kilobytes % (1 << 10) == 0 ? (kilobytes >> 10) + "m" : kilobytes + "k";
  }
}

package minos.run;

import java.util.Locale;

/** An amount of memory, written as {@code 256m}, {@code 2g} or {@code 512k}. */
public record MemorySize(long bytes) {

  private static final long KB = 1 << 10;
  private static final long MB = 1 << 20;
  private static final long GB = 1 << 30;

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
          case 'k' -> number * KB;
          case 'm' -> number * MB;
          default -> number * GB;
        });
  }

  /** In the largest unit that gives a whole number: {@code 256m}. */
  public String label() {
    long rounded = Math.floorDiv(bytes, KB) * KB;
    if (rounded % GB == 0) {
      return (rounded / GB) + "g";
    }
    return rounded % MB == 0 ? (rounded / MB) + "m" : (rounded / KB) + "k";
  }
}

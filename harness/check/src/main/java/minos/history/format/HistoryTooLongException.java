package minos.history.format;

import java.io.IOException;

/** Thrown if a history does not fit in memory; the message says what to do. */
public final class HistoryTooLongException extends IOException {
  private static final int GIGABYTE_BITS = 30;

  public HistoryTooLongException(String name, OutOfMemoryError cause) {
    super(message(name, "", Runtime.getRuntime().maxMemory() * 2), cause);
  }

  /**
   * @param needed estimated memory for the history, in bytes
   */
  public HistoryTooLongException(String name, long needed) {
    super(message(name, ", it needs about %,d MB".formatted(needed >> 20), needed / 2 * 3));
  }

  private static String message(String name, String estimate, long advised) {
    return "%s: too long for a heap of %,d MB%s; raise it, for example with JAVA_TOOL_OPTIONS=-Xmx%dg"
        .formatted(
            name,
            Runtime.getRuntime().maxMemory() >> 20,
            estimate,
            Math.max(1, (advised >> GIGABYTE_BITS) + 1));
  }
}

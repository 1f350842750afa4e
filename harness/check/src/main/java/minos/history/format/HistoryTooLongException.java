package minos.history.format;

import java.io.IOException;

/** Thrown if a history does not fit in memory; the message says what to do. */
public final class HistoryTooLongException extends IOException {
  private static final int MEGABYTE_SHIFT = 20;
  private static final int GIGABYTE_SHIFT = 30;

  public HistoryTooLongException(String name, OutOfMemoryError cause) {
    super(
        message(
            name, /* estimate= */ "", /* advisedHeapBytes= */ Runtime.getRuntime().maxMemory() * 2),
        cause);
  }

  /**
   * Creates the exception from an estimate, before memory runs out. Advises a heap that is 50%
   * larger than the estimate.
   *
   * @param neededBytes the estimated heap size of the history
   */
  public HistoryTooLongException(String name, long neededBytes) {
    super(
        message(
            name,
            ", it needs about %,d MB".formatted(neededBytes >> MEGABYTE_SHIFT),
            /* advisedHeapBytes= */ neededBytes / 2 * 3));
  }

  private static String message(String name, String estimate, long advisedHeapBytes) {
    return "%s: too long for a heap of %,d MB%s; raise it, for example with JAVA_TOOL_OPTIONS=-Xmx%dg"
        .formatted(
            name,
            Runtime.getRuntime().maxMemory() >> MEGABYTE_SHIFT,
            estimate,
            Math.max(1, (advisedHeapBytes >> GIGABYTE_SHIFT) + 1));
  }
}

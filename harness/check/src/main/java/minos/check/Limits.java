package minos.check;

import java.time.Duration;

/**
 * The time and memory that the check of one history may use.
 *
 * @param time wall time for the whole history
 * @param memoryBytes memory for the search on one object
 */
public record Limits(Duration time, long memoryBytes) {
  /** The default limits, which are enough for almost all histories. */
  public static final Limits DEFAULT = new Limits(Duration.ofSeconds(60), 256L << 20);
}

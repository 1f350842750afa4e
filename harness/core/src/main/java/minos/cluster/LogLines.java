package minos.cluster;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The patterns for server log lines that a store description defines.
 *
 * @param triggers lines that should trigger faults
 * @param forbidden lines that fail a run
 * @param required lines that must appear to prove that the run tested the intended behavior
 */
public record LogLines(List<Pattern> triggers, List<Pattern> forbidden, List<Pattern> required) {
  /** The checker name in the verdict on log lines. */
  public static final String CHECK_NAME = "log lines";

  public static final LogLines NONE = new LogLines(List.of(), List.of(), List.of());
}

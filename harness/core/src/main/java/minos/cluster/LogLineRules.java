package minos.cluster;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A store description's patterns for server log lines.
 *
 * @param triggers lines that should trigger faults
 * @param forbidden lines that fail a run
 * @param required lines that must appear, as proof that the run tested the intended behavior
 */
public record LogLineRules(
    List<Pattern> triggers, List<Pattern> forbidden, List<Pattern> required) {
  /** The checker name in the verdict on log lines. */
  public static final String CHECK_NAME = "log lines";

  public static final LogLineRules NONE = new LogLineRules(List.of(), List.of(), List.of());
}

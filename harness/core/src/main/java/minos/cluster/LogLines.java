package minos.cluster;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The lines in the logs of servers that a store description names.
 *
 * @param triggers those that faults should follow
 * @param forbidden those that fail a run
 * @param required those without which a run has not tested what it should
 */
public record LogLines(List<Pattern> triggers, List<Pattern> forbidden, List<Pattern> required) {
  /** The name of the verdict on them. */
  public static final String CHECK = "log lines";

  public static final LogLines NONE = new LogLines(List.of(), List.of(), List.of());
}

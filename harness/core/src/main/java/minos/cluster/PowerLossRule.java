package minos.cluster;

import java.util.Map;
import minos.text.Labelled;

/** Which disk states a simulated power loss of a plain process may leave. */
public enum PowerLossRule implements Labelled {
  /** The states that ext4 or XFS can leave. */
  LINUX,
  /** Also some states that only POSIX allows, such as a synced file without its directory entry. */
  POSIX;

  /** The name of the setting, as in {@code --set power-loss=posix}. */
  public static final String SETTING = "power-loss";

  /**
   * The rule selected in a run's settings.
   *
   * @throws IllegalArgumentException with a one-line message if the rule is unknown
   */
  public static PowerLossRule fromSettings(Map<String, String> settings) {
    String label = settings.getOrDefault(SETTING, LINUX.label());
    return Labelled.find(values(), label)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s=%s: must be linux or posix".formatted(SETTING, label)));
  }
}

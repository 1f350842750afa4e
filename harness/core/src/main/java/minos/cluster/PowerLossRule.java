package minos.cluster;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Which disk states a simulated power loss of a plain process may leave. */
public enum PowerLossRule {
  /** The states that ext4 or XFS can leave. */
  LINUX,
  /** Also some states that only POSIX allows, such as a synced file without its directory entry. */
  POSIX;

  /** The name of the setting, as in {@code --set power-loss=posix}. */
  public static final String SETTING = "power-loss";

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * The rule selected in a run's settings.
   *
   * @throws IllegalArgumentException with a one-line message if the rule is unknown
   */
  public static PowerLossRule fromSettings(Map<String, String> settings) {
    String label = settings.getOrDefault(SETTING, LINUX.label());
    return Stream.of(values())
        .filter(rule -> rule.label().equals(label))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s=%s: must be linux or posix".formatted(SETTING, label)));
  }
}

package minos.cluster.capability;

import java.util.Map;
import java.util.Optional;

/** What a system uses where the user leaves out an option of {@code minos run}. */
public interface RunDefaults {
  /**
   * The default of {@code --faults}; empty for the same default as other systems. For systems that
   * need not tolerate the usual faults.
   */
  default Optional<String> faults() {
    return Optional.empty();
  }

  /**
   * Defaults of further options of {@code minos run}, by name without dashes. Anything that the
   * user chooses takes precedence.
   */
  default Map<String, String> defaultOptions() {
    return Map.of();
  }

  /** The default of {@code --workload}; empty for the same default as other systems. */
  default Optional<String> workload() {
    return Optional.empty();
  }
}

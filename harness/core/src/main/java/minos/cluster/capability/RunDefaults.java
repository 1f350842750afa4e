package minos.cluster.capability;

import java.util.Map;
import java.util.Optional;

/** The options of a run that suit a store better than the general defaults. */
public interface RunDefaults {
  /**
   * The default {@code --faults} of a system that need not tolerate the usual faults; empty for the
   * global default.
   */
  default Optional<String> faults() {
    return Optional.empty();
  }

  /**
   * Defaults for other options of a test and for {@code --runs}, keyed by name without dashes. The
   * user's options override them.
   */
  default Map<String, String> defaultOptions() {
    return Map.of();
  }

  /** The default {@code --workload}; empty for the global default. */
  default Optional<String> workload() {
    return Optional.empty();
  }
}

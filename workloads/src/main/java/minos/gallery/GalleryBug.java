package minos.gallery;

import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;

/**
 * A known bug in one version of a store, and how Minos finds it.
 *
 * @param version that has the bug
 * @param known what clients see, and where it was reported
 * @param fixed the first version without it; empty if unknown
 * @param options of {@code minos run} that find it, by name without dashes
 * @param attempts number of runs of which at least one finds it
 * @param clean a run that is valid and so shows that only the bug makes the difference
 * @param quick whether the short suite has it
 */
record GalleryBug(
    String version,
    KnownBug known,
    Symptoms symptoms,
    String fixed,
    Map<String, String> options,
    int attempts,
    CleanRun clean,
    boolean quick) {

  /**
   * How a violation is recognized as this bug.
   *
   * @param shows the anomalies or findings by which Minos reports it
   * @param needs faults without which a violation is something else; empty if it needs none
   */
  record Symptoms(List<String> shows, List<String> needs) {
    boolean match(ObservedViolation found) {
      return hasNeededFault(found.faults())
          && !found.anomalies().isEmpty()
          && shows.containsAll(found.anomalies());
    }

    private boolean hasNeededFault(Set<String> injected) {
      return needs.isEmpty()
          || injected.stream().anyMatch(fault -> needs.stream().anyMatch(fault::startsWith));
    }
  }

  /**
   * The run that has to be valid.
   *
   * @param options all of {@code minos run}, not only those that differ
   */
  record CleanRun(String version, Map<String, String> options) {}

  /** Whether a run of this version found this bug and nothing else. */
  boolean explains(ObservedViolation found) {
    return found.workload().equals(options.getOrDefault("workload", found.workload()))
        && symptoms.match(found);
  }
}

package minos.gallery;

import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;

/**
 * A known bug in one version of a store, and how Minos finds it.
 *
 * @param version the version that has the bug
 * @param knownBug what clients see, and where it was reported
 * @param fixedVersion the first version without the bug; empty if unknown
 * @param options the {@code minos run} options that find the bug, by name without dashes
 * @param attempts the maximum number of runs needed to find the bug
 * @param controlRun a valid control run, which shows that the bug alone causes the violation
 * @param isInShortSuite whether the short suite includes this bug
 */
record GalleryBug(
    String version,
    KnownBug knownBug,
    Symptoms symptoms,
    String fixedVersion,
    Map<String, String> options,
    int attempts,
    CleanRun controlRun,
    boolean isInShortSuite) {

  /**
   * The criteria for attributing a violation to this bug.
   *
   * @param expectedAnomalies the anomalies or findings that the bug causes
   * @param triggerFaults prefixes of fault labels; some injected fault must start with one of them;
   *     empty if the bug needs no fault
   */
  record Symptoms(List<String> expectedAnomalies, List<String> triggerFaults) {
    boolean matches(ObservedViolation violation) {
      return hasTriggerFault(violation.faults())
          && !violation.anomalies().isEmpty()
          && expectedAnomalies.containsAll(violation.anomalies());
    }

    private boolean hasTriggerFault(Set<String> injected) {
      return triggerFaults.isEmpty()
          || injected.stream()
              .anyMatch(fault -> triggerFaults.stream().anyMatch(fault::startsWith));
    }
  }

  /**
   * The control run, which has to be valid.
   *
   * @param options the complete {@code minos run} options, not only the differences
   */
  record CleanRun(String version, Map<String, String> options) {}

  /** Whether this bug fully accounts for a violation. The caller must check the version. */
  boolean explains(ObservedViolation violation) {
    String requiredWorkload = options.get("workload");
    boolean workloadMatches =
        requiredWorkload == null || requiredWorkload.equals(violation.workload());
    return workloadMatches && symptoms.matches(violation);
  }
}

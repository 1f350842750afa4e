package minos.cluster;

import java.util.Set;

/**
 * A violation that a run found, for matching against the store's known bugs.
 *
 * @param workload name of the workload
 * @param anomalies the history's anomalies, such as {@code stale read}; if it has none, the run's
 *     other findings
 * @param faults kinds of faults that took effect
 */
public record ObservedViolation(String workload, Set<String> anomalies, Set<String> faults) {}

package minos.cluster;

import java.util.List;
import java.util.Set;

/**
 * A violation that a run found, to be compared with the known bugs of the store.
 *
 * @param workload that clients performed
 * @param anomalies names of all contradictions in the history, such as {@code stale read}; without
 *     any, those of the other findings
 * @param reasons for the verdict, as sentences
 * @param faults kinds of faults that took effect
 */
public record ObservedViolation(
    String workload, Set<String> anomalies, List<String> reasons, Set<String> faults) {}

package minos.cluster;

import java.util.List;
import java.util.Set;

/**
 * A violation that a run found, to be compared with the known bugs of the store.
 *
 * @param workload name of the workload
 * @param anomalies names of all anomalies in the history, such as {@code stale read}; if there are
 *     none, the names of the other findings
 * @param reasons the reasons for the verdict, as sentences
 * @param faults kinds of faults that took effect
 */
public record ObservedViolation(
    String workload, Set<String> anomalies, List<String> reasons, Set<String> faults) {}

/**
 * Figures about the operations of a run: counts, latencies, availability, and the impact of faults.
 * Read {@link minos.report.statistics.OperationStatistics} first.
 */
@NullMarked
package minos.report.statistics;

import org.jspecify.annotations.NullMarked;

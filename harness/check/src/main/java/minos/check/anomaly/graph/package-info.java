/**
 * Graphs of dependencies between transactions, and the search for their cycles. Knows transactions
 * only by number. Read {@link minos.check.anomaly.graph.DependencyGraph} first.
 */
@NullMarked
package minos.check.anomaly.graph;

import org.jspecify.annotations.NullMarked;

/**
 * Workloads: each defines the operations of the clients and the checker for the history. Read
 * {@link minos.workload.ObjectWorkloads} first.
 */
@NullMarked
package minos.workload;

import org.jspecify.annotations.NullMarked;

/**
 * Faults as values: their types, what they have hit, and their records. Read {@link
 * minos.fault.Fault} first. {@code target} chooses the nodes, {@code schedule} the times, and
 * {@code inject} injects the faults.
 */
@NullMarked
package minos.fault;

import org.jspecify.annotations.NullMarked;

/**
 * Faults as values: their types, what they have hit, and their records. Read {@link
 * minos.fault.Fault} first. {@code target} says whom they hit, {@code schedule} when, and {@code
 * inject} does it.
 */
@NullMarked
package minos.fault;

import org.jspecify.annotations.NullMarked;

/**
 * Checks stacks and priority queues into which no value is put twice; both reason about the time
 * for which each value is inside. Read {@link minos.check.special.stack.PutAndTakeAlgorithm} first.
 */
@NullMarked
package minos.check.special.stack;

import org.jspecify.annotations.NullMarked;

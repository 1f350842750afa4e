/**
 * Checks stacks and priority queues with unique values, based on each value's lifetime. Read {@link
 * minos.check.special.stack.PutAndTakeAlgorithm} first.
 */
@NullMarked
package minos.check.special.stack;

import org.jspecify.annotations.NullMarked;

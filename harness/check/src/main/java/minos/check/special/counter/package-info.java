/**
 * Checks counters that always grow by the same amount. Read {@link
 * minos.check.special.counter.FixedIncrementCounterAlgorithm} first.
 */
@NullMarked
package minos.check.special.counter;

import org.jspecify.annotations.NullMarked;

/**
 * Searches for an order of commits where the dependencies leave the order of writes open, and
 * verifies such an order. Read {@link minos.check.anomaly.order.CommitOrder} first.
 */
@NullMarked
package minos.check.anomaly.order;

import org.jspecify.annotations.NullMarked;

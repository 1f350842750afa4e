/**
 * Finds and verifies a commit order when the dependencies do not fully order the writes. Read
 * {@link minos.check.anomaly.order.CommitOrder} first.
 */
@NullMarked
package minos.check.anomaly.order;

import org.jspecify.annotations.NullMarked;

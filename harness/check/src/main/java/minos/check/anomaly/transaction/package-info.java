/**
 * The transactions of a history and their steps, in columns and as objects. Read {@link
 * minos.check.anomaly.transaction.Transactions} first.
 */
@NullMarked
package minos.check.anomaly.transaction;

import org.jspecify.annotations.NullMarked;

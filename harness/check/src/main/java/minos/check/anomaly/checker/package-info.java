/**
 * Checks transactions against an isolation level: finds an anomaly or a valid commit order. The
 * algorithm is in {@code UniqueValueHistoryChecker}. Read {@link
 * minos.check.anomaly.checker.IsolationChecker} first.
 */
@NullMarked
package minos.check.anomaly.checker;

import org.jspecify.annotations.NullMarked;

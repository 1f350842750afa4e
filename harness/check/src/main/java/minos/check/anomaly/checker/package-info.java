/**
 * Checks transactions against an isolation level: finds an anomaly, or an order in which all can
 * have committed. {@code UniqueValueHistoryChecker} has the steps. Read {@link
 * minos.check.anomaly.checker.IsolationChecker} first.
 */
@NullMarked
package minos.check.anomaly.checker;

import org.jspecify.annotations.NullMarked;

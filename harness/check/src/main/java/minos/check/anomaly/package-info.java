/**
 * Isolation levels of transactions, and the anomalies that they forbid (Adya 1999; Kingsbury and
 * Alvaro 2020). The check is below it, each part knowing only those before: {@code transaction},
 * {@code serial}, {@code graph}, {@code dependency}, {@code order}, and {@code checker}, which is
 * its entry. Pure. Read {@link minos.check.anomaly.Isolation} first.
 */
@NullMarked
package minos.check.anomaly;

import org.jspecify.annotations.NullMarked;

/**
 * Isolation levels of transactions, and the anomalies that they forbid (Adya 1999; Kingsbury and
 * Alvaro 2020). The subpackages implement the check, and each imports only earlier ones: {@code
 * transaction}, {@code serial}, {@code graph}, {@code dependency}, {@code order}, and {@code
 * checker}, the entry point. Pure. Read {@link minos.check.anomaly.Isolation} first.
 */
@NullMarked
package minos.check.anomaly;

import org.jspecify.annotations.NullMarked;

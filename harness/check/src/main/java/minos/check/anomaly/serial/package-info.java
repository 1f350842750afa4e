/**
 * Searches for a serial order by executing the transactions one by one: the fast path for most
 * valid histories. Read {@link minos.check.anomaly.serial.SerialOrderSearch} first.
 */
@NullMarked
package minos.check.anomaly.serial;

import org.jspecify.annotations.NullMarked;

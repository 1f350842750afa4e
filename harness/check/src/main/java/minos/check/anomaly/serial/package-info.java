/**
 * Searches for a serial order by executing the transactions one after another, which shows fast
 * that most valid histories are valid. Read {@link minos.check.anomaly.serial.SerialOrderSearch}
 * first.
 */
@NullMarked
package minos.check.anomaly.serial;

import org.jspecify.annotations.NullMarked;

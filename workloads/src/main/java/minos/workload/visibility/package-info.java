/**
 * Workloads for stores with transactions or watches: what one client has changed, the others must
 * see whole and in order.
 */
@NullMarked
package minos.workload.visibility;

import org.jspecify.annotations.NullMarked;

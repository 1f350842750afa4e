/**
 * Workloads for stores with transactions or watches: clients must see each other's changes
 * atomically and in order.
 */
@NullMarked
package minos.workload.visibility;

import org.jspecify.annotations.NullMarked;

/**
 * Readiness, leaders, members, versions and faults of a described store, the same in every world.
 * Read {@link minos.store.adapter.DescribedStoreAdapter} first.
 */
@NullMarked
package minos.store.adapter;

import org.jspecify.annotations.NullMarked;

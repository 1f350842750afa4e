/**
 * Readiness, leaders, membership, versions and faults of a YAML-described store, wherever it runs.
 * Read {@link minos.store.adapter.DescribedStoreAdapter} first.
 */
@NullMarked
package minos.store.adapter;

import org.jspecify.annotations.NullMarked;

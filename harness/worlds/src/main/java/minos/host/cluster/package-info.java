/**
 * Combines the {@link minos.host.cluster.Servers} of any world and the {@link
 * minos.host.cluster.StoreAdapter} of any store into a cluster. Read {@link
 * minos.host.cluster.ServerCluster} first.
 */
@NullMarked
package minos.host.cluster;

import org.jspecify.annotations.NullMarked;

/**
 * Makes a cluster of the {@link minos.host.cluster.Servers} of any world. Read {@link
 * minos.host.cluster.ServerCluster} first.
 */
@NullMarked
package minos.host.cluster;

import org.jspecify.annotations.NullMarked;

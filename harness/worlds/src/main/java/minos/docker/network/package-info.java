/**
 * The networks of clusters, and how this machine reaches containers. Read {@link
 * minos.docker.network.ContainerReachability} first.
 */
@NullMarked
package minos.docker.network;

import org.jspecify.annotations.NullMarked;

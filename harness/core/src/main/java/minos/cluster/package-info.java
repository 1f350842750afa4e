/**
 * The interfaces that a system under test implements: cluster, nodes, network, clients and their
 * faults. Containers ({@code docker}), plain processes ({@code process}) and the simulation ({@code
 * sim}) provide most of them. Imports {@code history} and {@code time}. Read {@link
 * minos.cluster.SystemUnderTest} first.
 *
 * <p>Calls that change a cluster block until the change is proven, or throw; the runner makes them
 * through {@link minos.time.Time#offload}. In the simulation they act at once.
 */
@NullMarked
package minos.cluster;

import org.jspecify.annotations.NullMarked;

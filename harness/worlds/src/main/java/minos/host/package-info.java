/**
 * The interface between faults and the worlds that run real processes. A world implements {@link
 * minos.host.Host} and {@link minos.host.ServerProcess}; read these first. {@link
 * minos.host.HostNode} combines them into a node. The subpackages add network, clock and disk
 * faults.
 */
@NullMarked
package minos.host;

import org.jspecify.annotations.NullMarked;

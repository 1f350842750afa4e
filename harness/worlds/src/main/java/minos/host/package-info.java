/**
 * The seam between faults and worlds with real processes. A world implements {@link
 * minos.host.Host} and {@link minos.host.ServerProcess}; read these first. {@link
 * minos.host.HostNode} makes a node of them, and the packages below add network, clock and disk
 * faults.
 */
@NullMarked
package minos.host;

import org.jspecify.annotations.NullMarked;

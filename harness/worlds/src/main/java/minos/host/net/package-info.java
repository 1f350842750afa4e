/**
 * Partitions and packet faults with iptables and tc, and their evidence, on any {@link
 * minos.host.Host}. Read {@link minos.host.net.HostNetwork} first.
 */
@NullMarked
package minos.host.net;

import org.jspecify.annotations.NullMarked;

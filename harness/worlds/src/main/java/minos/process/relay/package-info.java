/**
 * Unmodified servers with a TCP relay between them. Read {@link minos.process.relay.RelayedServers}
 * first.
 */
@NullMarked
package minos.process.relay;

import org.jspecify.annotations.NullMarked;

/**
 * The client over sockets. Read {@link minos.client.socket.SocketClient} first: it carries out the
 * effects of the pure {@link minos.client.ClientCore}.
 */
@NullMarked
package minos.client.socket;

import org.jspecify.annotations.NullMarked;

/**
 * A server's peer and client sockets. Start with {@link minos.node.net.Reactor}, which reads frames
 * and passes them to the {@link minos.node.net.InboundHandler}. Writes happen on the sender's
 * thread; see {@link minos.node.net.FlushBatcher}.
 */
@NullMarked
package minos.node.net;

import org.jspecify.annotations.NullMarked;

/**
 * The sockets of a server, for peers and clients. Start with {@link minos.node.net.Reactor}, which
 * reads them and passes frames to the {@link minos.node.net.InboundHandler}; the sending thread
 * does the write ({@link minos.node.net.FlushBatcher}).
 */
@NullMarked
package minos.node.net;

import org.jspecify.annotations.NullMarked;

/**
 * The sockets of a server, for peers and clients. Read {@link minos.node.net.Reactor} first: it
 * reads them and passes frames to the {@link minos.node.net.InboundHandler}; whoever sends a frame
 * writes it ({@link minos.node.net.FlushBatcher}).
 */
@NullMarked
package minos.node.net;

import org.jspecify.annotations.NullMarked;

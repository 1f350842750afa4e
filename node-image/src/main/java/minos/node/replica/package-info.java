/**
 * Joins the Raft core with the state machine and with the requests of clients, without threads or
 * sockets, so that the simulation runs the same code. Read {@link minos.node.replica.Replica}
 * first.
 */
@NullMarked
package minos.node.replica;

import org.jspecify.annotations.NullMarked;

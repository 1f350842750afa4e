/**
 * A server as a process: the event loop that runs the pure Raft core, the durable log, the sockets
 * of peers and clients, and the admin endpoint. All I/O of the node is here.
 *
 * <p>How a put is handled, by thread ("the loop" is {@link minos.node.ReplicaLoop}, which any
 * thread may run, one at a time):
 *
 * <ol>
 *   <li>Leader, reactor thread: reads the client's request and runs the loop, which queues an entry
 *       for the disk thread and sends it to the followers.
 *   <li>Leader, disk thread: writes and fsyncs the entry, then runs the loop, which counts this
 *       copy toward the quorum.
 *   <li>Follower, reactor thread: reads the message and runs the loop, which queues the entry for
 *       the disk thread and holds back the ack.
 *   <li>Follower, disk thread: writes and fsyncs the entry, then runs the loop, which sends the
 *       ack.
 *   <li>Leader, reactor thread: reads the ack and runs the loop, which commits and applies the
 *       entry and sends the response.
 * </ol>
 *
 * <p>The loop's own thread handles only timeouts. TLS connections, snapshots and segment
 * preallocation have dedicated threads. Read {@link minos.node.ReplicaLoop} first.
 */
@NullMarked
package minos.node;

import org.jspecify.annotations.NullMarked;

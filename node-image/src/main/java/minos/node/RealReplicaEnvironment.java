package minos.node;

import minos.node.net.PeerLinks;
import minos.node.replica.QueuedSnapshotOperations;
import minos.node.replica.ReplicaEnvironment;
import minos.raft.Effect;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;

/** Wires a real server's replica to its peer links, disk threads and event log. */
record RealReplicaEnvironment(
    DiskThread disk, PeerLinks peers, EventRecorder listener, QueuedSnapshotOperations snapshots)
    implements ReplicaEnvironment {

  @Override
  public void send(NodeId to, Message message) {
    peers.send(to, message);
  }

  @Override
  public void persist(Effect.Write write) {
    listener.recordWrite(write);
    disk.write(write);
  }

  @Override
  public void compact(EntryId upTo) {
    disk.compact(upTo);
  }

  @Override
  public void resetLog(EntryId base) {
    disk.resetLog(base);
  }

  @Override
  public void membershipChanged(Membership membership) {
    peers.membershipChanged(membership);
    listener.membershipChanged(membership);
  }

  @Override
  public void roleChanged(Effect.RoleChanged change) {
    listener.roleChanged(change);
  }
}

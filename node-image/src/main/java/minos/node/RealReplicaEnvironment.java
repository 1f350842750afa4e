package minos.node;

import minos.node.net.PeerLinks;
import minos.node.replica.QueuedSnapshotOperations;
import minos.node.replica.ReplicaEnvironment;
import minos.node.replica.ReplicaListener;
import minos.node.replica.SnapshotOperations;
import minos.node.storage.SnapshotStore;
import minos.raft.Effect;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftRules;

/** Connects the replica of a real server with its connections, disk threads and event log. */
final class RealReplicaEnvironment implements ReplicaEnvironment {
  private final DiskThread disk;
  private final PeerLinks peers;
  private final EventRecorder recorder;
  private final SnapshotOperations snapshots;

  RealReplicaEnvironment(
      ReplicaLoop loop,
      PeerLinks peers,
      EventRecorder recorder,
      SnapshotStore store,
      RaftRules rules) {
    this.disk = loop.disk();
    this.peers = peers;
    this.recorder = recorder;
    this.snapshots =
        new QueuedSnapshotOperations(
            store, rules, loop.snapshots()::add, peers::send, loop::postUrgent);
  }

  @Override
  public void send(NodeId to, Message message) {
    peers.send(to, message);
  }

  @Override
  public void persist(Effect.Write write) {
    recorder.persisting(write);
    disk.write(write);
  }

  @Override
  public void compact(EntryId upTo) {
    disk.compact(upTo);
  }

  @Override
  public void resetLog(EntryId at) {
    disk.resetLog(at);
  }

  @Override
  public SnapshotOperations snapshots() {
    return snapshots;
  }

  @Override
  public void membershipChanged(Membership membership) {
    peers.membershipChanged(membership);
    recorder.reconfigured(membership);
  }

  @Override
  public ReplicaListener listener() {
    return recorder;
  }

  @Override
  public void roleChanged(Effect.Transition change) {
    recorder.changed(change);
  }
}

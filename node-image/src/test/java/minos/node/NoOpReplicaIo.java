package minos.node;

import minos.node.replica.QueuedSnapshotOperations;
import minos.node.replica.ReplicaEnvironment;
import minos.node.replica.ReplicaListener;
import minos.raft.Effect;
import minos.raft.EntryId;
import minos.raft.Message;
import minos.raft.NodeId;

/** A {@link ReplicaEnvironment} that does nothing; tests override the methods that they need. */
public class NoOpReplicaIo implements ReplicaEnvironment {
  @Override
  public void send(NodeId to, Message message) {}

  @Override
  public void persist(Effect.Write write) {}

  @Override
  public void compact(EntryId upTo) {}

  @Override
  public void resetLog(EntryId at) {}

  @Override
  public QueuedSnapshotOperations snapshots() {
    throw new AssertionError("no snapshot is due");
  }

  @Override
  public void roleChanged(Effect.RoleChanged transition) {}

  @Override
  public ReplicaListener listener() {
    return new ReplicaListener() {};
  }
}

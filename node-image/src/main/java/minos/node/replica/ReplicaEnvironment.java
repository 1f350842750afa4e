package minos.node.replica;

import minos.raft.Effect;
import minos.raft.EntryId;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;

/**
 * What a {@link Replica} needs from its environment: sending messages, writing the log and storing
 * snapshots.
 */
public interface ReplicaEnvironment {
  /** Sends a message, best effort; must not block. */
  void send(NodeId to, Message message);

  /**
   * Makes entries, term and vote durable after all earlier writes, then calls {@link
   * Replica#onPersisted}.
   */
  void persist(Effect.Write write);

  /** Removes the log up to this entry, after all earlier writes. */
  void compact(EntryId upTo);

  /** Removes the whole log, after all earlier writes. New entries follow the given entry. */
  void resetLog(EntryId base);

  QueuedSnapshotOperations snapshots();

  void roleChanged(Effect.RoleChanged transition);

  /** Returns the listener for this replica's events; the replica calls this method only once. */
  ReplicaListener listener();

  /** The factor by which client sessions expire faster than in real time; for tests. */
  default int sessionClockSpeed() {
    return 1;
  }

  /**
   * Whether the state machine is too busy to apply entries now. Once it is free, the environment
   * must call {@link Replica#runPostponed}.
   */
  default boolean isStateMachineBusy() {
    return false;
  }

  /** Called when the membership changes, so that the environment can connect to all members. */
  default void membershipChanged(Membership membership) {}
}

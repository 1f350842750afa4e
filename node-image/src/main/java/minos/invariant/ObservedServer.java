package minos.invariant;

import minos.raft.Membership;
import minos.raft.NodeId;
import minos.raft.RaftCore;

/** One server as the invariant checkers see it. */
public interface ObservedServer {
  NodeId id();

  /** The server's name, and the number that identifies its current disk. */
  ServerIncarnation incarnation();

  /** What the server currently knows about the cluster; called only while it is running. */
  RaftCore.Status raftStatus();

  /** The membership that the Raft core last announced. */
  Membership membership();

  /** The time of the server's monotonic clock, in nanoseconds. */
  long monotonicNanos();

  /** The membership that the server starts with if its disk is empty. */
  Membership initialMembership();

  /**
   * Whether the server has lost acknowledged entries. It must not campaign until it has recovered
   * them.
   */
  default boolean hasLostEntries() {
    return false;
  }

  /** The data that is durable on the server's disk. */
  PersistentState disk();
}

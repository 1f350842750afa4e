package minos.raft;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An output of {@link RaftCore}: an action for the driver, the code that does the core's I/O.
 * Effects must run in order. Only a {@link Send} may be delayed, until the write that it waits for
 * is durable. A component named {@code request} identifies a client's request, by the number from
 * the {@link Event} that submitted it.
 */
public sealed interface Effect {

  /**
   * Sends a message, best effort.
   *
   * @param afterWrite number of the {@link Write} that must be durable before the message is sent;
   *     0 for none
   */
  record Send(NodeId to, Message message, long afterWrite) implements Effect {}

  /**
   * Makes the new term, vote and log entries durable, after all earlier writes; the driver confirms
   * it with {@link Event.Persisted}.
   *
   * @param number counts up from 1 without a gap
   * @param termAndVote the new term and vote, if they changed
   * @param truncateFrom first index to remove from the log before appending, if any
   * @param append contiguous entries, may be empty
   */
  record Write(
      long number, Optional<TermAndVote> termAndVote, OptionalLong truncateFrom, List<Entry> append)
      implements Effect {}

  /**
   * Applies a committed entry to the state machine; indexes are consecutive.
   *
   * @param request present if a client proposed the entry at this server ({@link Event.Proposed});
   *     that client gets the reply
   */
  record Apply(Entry entry, OptionalLong request) implements Effect {}

  /** Answers a read once the state machine has applied the read index. */
  record ServeRead(long request, long readIndex) implements Effect {}

  /** Rejects a request: it had no effect and never will have. */
  record Reject(long request, Optional<NodeId> leader) implements Effect {}

  /** Rejects a command because this leader's disk is full. */
  record NoSpace(long request) implements Effect {}

  /**
   * Reports an unknown outcome: the command was appended, but this server no longer leads. (A read
   * is rejected with {@link Reject} instead: it changed nothing.)
   */
  record Abandon(long request, Optional<NodeId> leader) implements Effect {}

  /** Reports that an admin request succeeded. */
  record Confirm(long request) implements Effect {}

  /**
   * Refuses an admin request.
   *
   * @param why a one-line reason for the operator
   */
  record Decline(long request, String why) implements Effect {}

  /**
   * This server has switched to a new membership, committed or not (Raft paper, §6); the driver
   * connects to the members.
   */
  record MembershipChanged(Membership membership) implements Effect {}

  /** This server's role, term or known leader changed; for status, logs and tests. */
  record RoleChanged(Role role, long term, Optional<NodeId> leader) implements Effect {}

  /**
   * Begins a snapshot of the state machine, which has applied exactly the snapshot's entries.
   * Cancels any unfinished snapshot. The driver reports {@link Event.SnapshotTaken} once it is
   * durable.
   */
  record TakeSnapshot(SnapshotMetadata metadata) implements Effect {}

  /** Removes the log up to this entry, after all earlier writes and before all later ones. */
  record Compact(EntryId upTo) implements Effect {}

  /** Removes the whole log, in order with other writes. New entries follow the given entry. */
  record ResetLog(EntryId newBase) implements Effect {}

  /**
   * Sends a snapshot chunk as a {@link Message.InstallRequest}, best effort. Does nothing unless
   * this is still the newest durable snapshot.
   *
   * @param maxBytes the maximum size of the chunk
   * @param round the leader's heartbeat round, which the reply echoes
   */
  record SendChunk(
      NodeId to, long term, SnapshotMetadata metadata, long offset, int maxBytes, long round)
      implements Effect {}

  /**
   * Stores a chunk of a leader's snapshot; the driver reports {@link Event.ChunkStored}, or {@link
   * Event.SnapshotReceived} after the last. Offset 0 discards all earlier chunks.
   */
  record StoreChunk(SnapshotMetadata metadata, SnapshotChunk chunk) implements Effect {}

  /**
   * "Reset state machine using snapshot contents" (Raft paper, figure 13), before any later entry
   * is applied. Cancels a snapshot that is being taken of the old state.
   */
  record LoadSnapshot(SnapshotMetadata metadata) implements Effect {}
}

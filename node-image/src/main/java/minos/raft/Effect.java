package minos.raft;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An output of {@link RaftCore}: something that the driver must do. The driver carries out effects
 * in the given order; only a {@link Send} may wait, for its {@link Send#afterWrite}.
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
   * @param ballot the new term and vote, if they changed
   * @param truncateFrom first index to remove from the log before appending, if any
   * @param append contiguous entries, may be empty
   */
  record Write(
      long number, Optional<TermAndVote> ballot, OptionalLong truncateFrom, List<Entry> append)
      implements Effect {}

  /**
   * Applies a committed entry to the state machine. Indexes increase by one from effect to effect.
   *
   * @param request the {@link Event.Proposed} of this server that created the entry, if any; its
   *     client gets the state machine's reply
   */
  record Apply(Entry entry, OptionalLong request) implements Effect {}

  /** Answers a read from the state machine once it has applied {@code atIndex}. */
  record ServeRead(long request, long atIndex) implements Effect {}

  /** Rejects a request: it had no effect and never will have. */
  record Reject(long request, Optional<NodeId> leader) implements Effect {}

  /** Rejects a command because this leader's disk is full. */
  record NoSpace(long request) implements Effect {}

  /**
   * Reports an unknown outcome: the command was appended, but this server no longer leads. (A read
   * is rejected with {@link Reject} instead: it changed nothing.)
   */
  record Abandon(long request, Optional<NodeId> leader) implements Effect {}

  /** Reports to an operator that the request was carried out. */
  record Confirm(long request) implements Effect {}

  /**
   * Reports to an operator that the request will not be carried out.
   *
   * @param why one line for the operator
   */
  record Decline(long request, String why) implements Effect {}

  /**
   * This server has switched to a new membership, committed or not (§6); the driver connects to the
   * members.
   */
  record MembershipChanged(Membership membership) implements Effect {}

  /** This server's role, term or known leader changed; for status, logs and tests. */
  record Transition(Role role, long term, Optional<NodeId> leader) implements Effect {}

  /**
   * Begins a snapshot of the state machine, which has applied exactly the entries up to {@code
   * mark}; the driver reports {@link Event.SnapshotTaken} once it is durable. Replaces a snapshot
   * that is still being written.
   */
  record TakeSnapshot(SnapshotMetadata mark) implements Effect {}

  /** Removes the log up to this entry, after all earlier writes and before all later ones. */
  record Compact(EntryId upTo) implements Effect {}

  /**
   * Removes the whole log, after all earlier writes and before all later ones; the log continues
   * after {@code at}.
   */
  record ResetLog(EntryId at) implements Effect {}

  /**
   * Sends a chunk of the newest durable snapshot as a {@link Message.InstallRequest}, best effort;
   * does nothing if {@code mark} is no longer the newest.
   *
   * @param maxBytes the maximum size of the chunk
   */
  record SendChunk(
      NodeId to, long term, SnapshotMetadata mark, long offset, int maxBytes, long round)
      implements Effect {}

  /**
   * Stores a chunk of a leader's snapshot; the driver reports {@link Event.ChunkStored}, or {@link
   * Event.SnapshotReceived} after the last. Offset 0 discards all earlier chunks.
   */
  record StoreChunk(SnapshotMetadata mark, SnapshotChunk chunk) implements Effect {}

  /**
   * "Reset state machine using snapshot contents" (figure 13), before any later entry is applied.
   * Cancels a snapshot that is being taken of the old state.
   */
  record LoadSnapshot(SnapshotMetadata mark) implements Effect {}
}

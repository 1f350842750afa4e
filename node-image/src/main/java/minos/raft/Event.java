package minos.raft;

import java.util.Optional;

/** An input of {@link RaftCore}: something that happened to the server. */
public sealed interface Event {

  /**
   * Time has passed.
   *
   * @param nowNanos this server's monotonic clock; a backward step is ignored
   */
  record Tick(long nowNanos) implements Event {}

  /**
   * A message arrived; it may be late, duplicated or out of order.
   *
   * @param incarnation the id of the sender's disk, which changes when the disk is wiped; {@link
   *     Member#UNKNOWN_INCARNATION} if it is not checked
   */
  record Received(NodeId from, long incarnation, Message message) implements Event {
    public Received(NodeId from, Message message) {
      this(from, Member.UNKNOWN_INCARNATION, message);
    }
  }

  /** Every {@link Effect.Write} up to and including this number is durable. */
  record Persisted(long writeNumber) implements Event {}

  /**
   * A client proposes a command.
   *
   * @param request this server's number for the request; exactly one effect answers it
   */
  record Proposed(long request, Payload command) implements Event {}

  /** The amount of free disk space changed. */
  record SpaceChanged(DiskSpace space) implements Event {}

  /**
   * A client wants to read.
   *
   * @param request this server's number for the request; exactly one effect answers it
   * @param allowsFollower whether a follower may serve the read, after asking the leader for a read
   *     index
   */
  record ReadRequested(long request, boolean allowsFollower) implements Event {
    /** Creates a read that only the leader may answer. */
    public ReadRequested(long request) {
      this(request, /* allowsFollower= */ false);
    }
  }

  /** The result of a snapshot effect. */
  sealed interface SnapshotEvent extends Event {}

  /**
   * The snapshot that {@link Effect.TakeSnapshot} asked for is durable.
   *
   * @param bytes size of the snapshot
   */
  record SnapshotTaken(SnapshotMetadata metadata, long bytes) implements SnapshotEvent {}

  /**
   * A snapshot could not be written, for example because the disk is full.
   *
   * @param why a short reason, for the operator
   */
  record SnapshotFailed(SnapshotMetadata metadata, String why) implements SnapshotEvent {}

  /**
   * A chunk of the leader's snapshot could not be stored, and all earlier chunks are lost.
   *
   * @param snapshot the snapshot's last included entry
   * @param why a short reason, for the operator
   */
  record ChunksLost(EntryId snapshot, String why) implements SnapshotEvent {}

  /**
   * A chunk is stored, but need not be durable yet.
   *
   * @param snapshot the last entry of the chunk's snapshot
   * @param nextOffset the offset to request next: the end of this chunk, or 0 if the stored chunks
   *     proved invalid
   */
  record ChunkStored(EntryId snapshot, long nextOffset) implements SnapshotEvent {}

  /** All chunks of a snapshot are stored, verified and durable. */
  record SnapshotReceived(SnapshotMetadata metadata, long bytes) implements SnapshotEvent {}

  /**
   * An operator requests a membership change (Raft paper §6).
   *
   * @param request this server's number for the request; exactly one effect answers it
   */
  record MembershipProposed(long request, MembershipChange change) implements Event {}

  /**
   * An operator requests a leadership transfer (Raft dissertation §3.10).
   *
   * @param request this server's number for the request; exactly one effect answers it
   * @param target the next leader; if empty, the most up-to-date voter
   */
  record TransferRequested(long request, Optional<NodeId> target) implements Event {}
}

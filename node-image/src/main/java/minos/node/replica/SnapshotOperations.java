package minos.node.replica;

import minos.raft.Effect;
import minos.raft.Event;
import minos.raft.SnapshotMetadata;

/**
 * Operations on snapshots that a {@link Replica} can request. Each call returns at once; the
 * replica's thread reports the result later.
 */
public interface SnapshotOperations {
  /**
   * Begins a snapshot of this server's state, and cancels an unfinished one; calls {@link
   * Replica#continueSnapshot} when the disk is ready for the first piece.
   */
  void begin(SnapshotMetadata mark);

  /** Writes the next piece; then calls {@link Replica#continueSnapshot}. */
  void append(byte[] piece);

  /**
   * Makes the snapshot durable; reports {@link Event.SnapshotTaken}. If it cannot be written, this
   * or an earlier call reports {@link Event.SnapshotGivenUp}.
   */
  void finish();

  /** Discards an unfinished snapshot. */
  void abandon();

  /** Reads a chunk and sends it; does nothing if the snapshot no longer exists. */
  void send(Effect.SendChunk chunk);

  /**
   * Stores a chunk; reports {@link Event.ChunkStored}, {@link Event.SnapshotReceived}, or {@link
   * Event.ChunksLost} if it cannot be written.
   */
  void store(Effect.StoreChunk chunk);

  /** Loads the state machine of a durable snapshot; then calls {@link Replica#loaded}. */
  void load(SnapshotMetadata mark);
}

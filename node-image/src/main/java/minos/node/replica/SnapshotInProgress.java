package minos.node.replica;

import java.util.Optional;
import minos.kv.SnapshotEncoder;
import minos.kv.StateMachine;
import minos.raft.EntryId;
import minos.raft.Event;
import minos.raft.SnapshotMetadata;

/** A snapshot that is written in chunks while the state machine keeps running. */
final class SnapshotInProgress {
  /** The approximate chunk size, small enough not to delay requests. */
  private static final int CHUNK_BYTES = 1 << 16;

  private final ReplicaEnvironment environment;
  private final ReplicaListener listener;
  private Optional<SnapshotEncoder> encoder = Optional.empty();
  private Optional<SnapshotMetadata> metadata = Optional.empty();

  /**
   * The last entry of the latest snapshot from a leader that could not be stored. That failure is
   * reported once, however often the leader retries.
   */
  private Optional<EntryId> lastReportedFailure = Optional.empty();

  SnapshotInProgress(ReplicaEnvironment environment, ReplicaListener listener) {
    this.environment = environment;
    this.listener = listener;
  }

  void begin(SnapshotMetadata snapshot, StateMachine machine) {
    environment.snapshots().begin(snapshot);
    metadata = Optional.of(snapshot);
    encoder = Optional.of(machine.beginSnapshot());
  }

  void writeNextChunk() {
    if (encoder.isEmpty()) {
      return;
    }
    Optional<byte[]> chunk = encoder.get().nextChunk(CHUNK_BYTES);
    if (chunk.isPresent()) {
      environment.snapshots().append(chunk.get());
    } else {
      encoder = Optional.empty();
      environment.snapshots().finish();
    }
  }

  boolean isActive() {
    return encoder.isPresent();
  }

  void abandon() {
    if (encoder.isPresent()) {
      discardEncoder();
      environment.snapshots().abandon();
    }
  }

  /** Handles the result of any snapshot operation, on this server's snapshot or a leader's. */
  void onSnapshotEvent(Event.SnapshotEvent event) {
    switch (event) {
      case Event.SnapshotTaken taken -> listener.snapshotTaken(taken.metadata().last());
      case Event.SnapshotFailed(SnapshotMetadata snapshot, String why) -> {
        if (metadata.equals(Optional.of(snapshot))) {
          discardEncoder();
        }
        listener.snapshotFailed(snapshot.last(), why);
      }
      case Event.ChunksLost(EntryId last, String why) -> {
        if (!lastReportedFailure.equals(Optional.of(last))) {
          lastReportedFailure = Optional.of(last);
          listener.snapshotFailed(last, why);
        }
      }
      case Event.ChunkStored stored -> {}
      case Event.SnapshotReceived received -> {}
    }
  }

  private void discardEncoder() {
    encoder.ifPresent(SnapshotEncoder::abort);
    encoder = Optional.empty();
  }
}

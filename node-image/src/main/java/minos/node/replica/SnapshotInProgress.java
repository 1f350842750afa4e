package minos.node.replica;

import java.util.Optional;
import minos.kv.SnapshotEncoder;
import minos.kv.StateMachine;
import minos.raft.EntryId;
import minos.raft.Event;
import minos.raft.SnapshotMetadata;

/** A snapshot that is being written piece by piece while the state machine continues. */
final class SnapshotInProgress {
  /** The approximate size of one piece of a snapshot, small enough not to delay requests. */
  private static final int PIECE_BYTES = 1 << 16;

  private final ReplicaEnvironment environment;
  private final ReplicaListener listener;
  private Optional<SnapshotEncoder> encoder = Optional.empty();
  private Optional<SnapshotMetadata> metadata = Optional.empty();

  /**
   * Identifies the last received snapshot that was reported as failed, so that retries are not
   * reported again.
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

  void writeNextPiece() {
    encoder.ifPresent(activeEncoder ->
        activeEncoder
            .nextPiece(PIECE_BYTES)
            .ifPresentOrElse(
                environment.snapshots()::append,
                () -> {
                  encoder = Optional.empty();
                  environment.snapshots().finish();
                }));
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

  /** Called when an operation on this or another snapshot has ended. */
  void onSnapshotEvent(Event.OfSnapshot event) {
    switch (event) {
      case Event.SnapshotTaken taken -> listener.snapshotTaken(taken.mark().last());
      case Event.SnapshotGivenUp(SnapshotMetadata snapshot, String why) -> {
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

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
  private static final int SLICE_BYTES = 1 << 16;

  private final ReplicaEnvironment environment;
  private final ReplicaListener listener;
  private Optional<SnapshotEncoder> copy = Optional.empty();
  private Optional<SnapshotMetadata> mark = Optional.empty();

  /**
   * The leader's snapshot whose failure was reported last, so that repeated attempts are not
   * reported again.
   */
  private Optional<EntryId> lost = Optional.empty();

  SnapshotInProgress(ReplicaEnvironment environment, ReplicaListener listener) {
    this.environment = environment;
    this.listener = listener;
  }

  void begin(SnapshotMetadata of, StateMachine machine) {
    environment.snapshots().begin(of);
    mark = Optional.of(of);
    copy = Optional.of(machine.beginSnapshot());
  }

  void slice() {
    copy.ifPresent(taken ->
        taken
            .next(SLICE_BYTES)
            .ifPresentOrElse(
                environment.snapshots()::append,
                () -> {
                  copy = Optional.empty();
                  environment.snapshots().finish();
                }));
  }

  boolean isUnderWay() {
    return copy.isPresent();
  }

  void abandon() {
    if (copy.isPresent()) {
      end();
      environment.snapshots().abandon();
    }
  }

  /** Called when an operation on this or another snapshot has ended. */
  void heard(Event.OfSnapshot event) {
    switch (event) {
      case Event.SnapshotTaken taken -> listener.snapshotTaken(taken.mark().last());
      case Event.SnapshotGivenUp(SnapshotMetadata of, String why) -> {
        if (mark.equals(Optional.of(of))) {
          end();
        }
        listener.snapshotGivenUp(of.last(), why);
      }
      case Event.ChunksLost(EntryId last, String why) -> {
        if (!lost.equals(Optional.of(last))) {
          lost = Optional.of(last);
          listener.snapshotGivenUp(last, why);
        }
      }
      case Event.ChunkStored stored -> {}
      case Event.SnapshotReceived received -> {}
    }
  }

  private void end() {
    copy.ifPresent(SnapshotEncoder::end);
    copy = Optional.empty();
  }
}

package minos.invariant;

import java.util.Optional;
import minos.raft.EntryId;
import minos.raft.SnapshotMetadata;
import minos.raft.TermAndVote;

/** The persistent state of a server as the checkers see it: what survives a power failure. */
public interface PersistentState {
  TermAndVote termAndVote();

  /** The last index of the log; 0 if the log is empty. */
  long lastIndex();

  /** The metadata of the newest complete snapshot. */
  Optional<SnapshotMetadata> snapshotMetadata();

  /** Whether the log or the snapshot holds this committed entry. */
  boolean holds(EntryId id);

  /** The index of the last entry in the snapshot; 0 if there is no snapshot. */
  default long snapshotIndex() {
    return snapshotMetadata().map(SnapshotMetadata::index).orElse(0L);
  }

  /** Whether the log or the snapshot reaches this index. */
  default boolean coversIndex(long index) {
    return index <= Math.max(snapshotIndex(), lastIndex());
  }
}

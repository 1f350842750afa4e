package minos.node.storage;

import java.io.IOException;
import java.util.Optional;
import minos.raft.SnapshotMetadata;

/** A snapshot file is damaged and must not be used. */
public final class SnapshotCorruptedException extends IOException {
  private final String finding;
  private final transient Optional<SnapshotMetadata> mark;

  /**
   * @param mark metadata of the snapshot, if that is intact
   */
  SnapshotCorruptedException(String file, String what, Optional<SnapshotMetadata> mark) {
    this(file + ": corrupted: " + what, mark);
  }

  private SnapshotCorruptedException(String finding, Optional<SnapshotMetadata> mark) {
    super(
        finding
            + "; it may contain acknowledged entries, so the server does not start without it."
            + " Restore the file from a copy, or remove the data folder and add the server to the"
            + " cluster again");
    this.finding = finding;
    this.mark = mark;
  }

  /** Describes the damage without advice. */
  String finding() {
    return finding;
  }

  Optional<SnapshotMetadata> mark() {
    return mark;
  }
}

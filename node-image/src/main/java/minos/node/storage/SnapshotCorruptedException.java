package minos.node.storage;

import java.io.IOException;
import java.util.Optional;
import minos.raft.SnapshotMetadata;

/** A snapshot file is damaged and must not be used. */
public final class SnapshotCorruptedException extends IOException {
  private final String description;
  private final transient Optional<SnapshotMetadata> metadata;

  /**
   * Reports damage in a snapshot file.
   *
   * @param metadata the snapshot's metadata, if that is intact
   */
  SnapshotCorruptedException(String file, String reason, Optional<SnapshotMetadata> metadata) {
    this(file + ": corrupted: " + reason, metadata);
  }

  private SnapshotCorruptedException(String description, Optional<SnapshotMetadata> metadata) {
    super(
        description
            + "; it may contain acknowledged entries, so the server does not start without it."
            + " Restore the file from a copy, or remove the data folder and add the server to the"
            + " cluster again");
    this.description = description;
    this.metadata = metadata;
  }

  /** Describes the damage without advice. */
  String description() {
    return description;
  }

  Optional<SnapshotMetadata> metadata() {
    return metadata;
  }
}

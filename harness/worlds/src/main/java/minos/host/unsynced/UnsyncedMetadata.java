package minos.host.unsynced;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import minos.cluster.PowerLossRule;

/** Changes of file names and sizes that are not yet durable under a {@link PowerLossRule}. */
sealed interface UnsyncedMetadata permits JournaledMetadata, PosixMetadata {
  /**
   * How many changes a power loss can undo; limited since each may keep a removed file alive. Older
   * changes count as durable.
   */
  int CHANGES_MAX = 200;

  static UnsyncedMetadata of(PowerLossRule rule) {
    return rule == PowerLossRule.POSIX ? new PosixMetadata() : new JournaledMetadata();
  }

  void add(MetadataChange change) throws IOException;

  /** Called when a journaling file system would commit all changes so far. */
  void commitJournal() throws IOException;

  /** Simulates the kernel's background commit of changes up to a time. */
  default void commitUntil(Instant time) throws IOException {}

  void syncFolder(Path folder) throws IOException;

  void syncAll() throws IOException;

  /**
   * Undoes the changes that a power loss discards, and returns them. Call {@link #syncAll} next.
   */
  List<MetadataChange> undo(LossChoices choices) throws IOException;
}

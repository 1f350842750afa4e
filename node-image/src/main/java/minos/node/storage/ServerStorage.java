package minos.node.storage;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minos.disk.Disk;
import minos.disk.FileRole;
import minos.raft.EntryId;
import minos.raft.RecoveredState;
import minos.raft.SnapshotMetadata;

/**
 * A server's persistent state: log and snapshots.
 *
 * @param recovered the state recovered at startup
 */
public record ServerStorage(DurableLog log, SnapshotStore snapshots, RecoveredState recovered)
    implements Closeable {

  /**
   * Opens log and snapshots, and creates them if there are none.
   *
   * @throws SnapshotCorruptedException if the snapshot is damaged or missing, and neither the log
   *     nor other servers can restore it
   */
  public static ServerStorage open(Disk disk, DurableLog.Settings settings, Consumer<String> logger)
      throws IOException {
    DurableLog log = DurableLog.open(disk, settings, logger);
    try {
      return new StorageRecovery(disk, settings, logger, log, log.takeRecovered()).recover();
    } catch (IOException e) {
      log.close();
      throw e;
    }
  }

  /** Maps the name of a file to its role, for disk faults. */
  public static FileRole roleOf(String file) {
    return switch (file) {
      case TermAndVoteFile.FILE -> FileRole.VOTE;
      case SnapshotStore.FILE -> FileRole.SNAPSHOT;
      case SnapshotStore.LOCAL_TEMP_FILE -> FileRole.TAKEN_SNAPSHOT;
      case SnapshotStore.RECEIVED_TEMP_FILE -> FileRole.RECEIVED_SNAPSHOT;
      default -> file.startsWith(LogSegments.PREFIX) ? FileRole.LOG : FileRole.OTHER;
    };
  }

  @Override
  public void close() throws IOException {
    try (log) { // closes the log even if closing the snapshots fails
      snapshots.close();
    }
  }

  /**
   * Reconciles the log and the newest snapshot at startup. Removes an obsolete log left by a power
   * failure during InstallSnapshot. Sets a damaged snapshot aside under another name. If the log no
   * longer has that snapshot's entries, the server must not vote until it has received them again;
   * see {@link minos.raft.StorageRules#mayVoteWith}.
   *
   * @param log the log that was just opened
   * @param logState the state recovered from the log
   */
  private record StorageRecovery(
      Disk disk,
      DurableLog.Settings settings,
      Consumer<String> logger,
      DurableLog log,
      RecoveredState logState) {

    ServerStorage recover() throws IOException {
      try {
        return recoverWithSnapshots(SnapshotStore.open(disk, settings.rules()));
      } catch (SnapshotCorruptedException e) {
        return recoverWithoutSnapshot(e);
      }
    }

    private ServerStorage recoverWithSnapshots(SnapshotStore snapshots) throws IOException {
      Optional<SnapshotMetadata> metadata = snapshots.newest().map(SnapshotFile::metadata);
      EntryId lastIncluded = metadata.map(SnapshotMetadata::last).orElse(EntryId.NONE);
      boolean hasGapBeforeLog = log.entryBeforeFirst().index() > lastIncluded.index();
      if (hasGapBeforeLog) {
        snapshots.close();
        throw new SnapshotCorruptedException(
            SnapshotStore.FILE,
            "the log begins after index "
                + log.entryBeforeFirst().index()
                + ", but there is no snapshot of earlier entries",
            metadata);
      }
      RecoveredState combined = logState.withSnapshot(metadata, logState.log());
      boolean isEmptyLogNotAtSnapshotEnd =
          logState.log().isEmpty() && !log.entryBeforeFirst().equals(lastIncluded);
      if (combined.isLogSuperseded() || isEmptyLogNotAtSnapshotEnd) {
        log.reset(lastIncluded);
        return new ServerStorage(
            log, snapshots, logState.withSnapshot(metadata, /* logSuffix= */ List.of()));
      }
      return new ServerStorage(log, snapshots, combined);
    }

    private ServerStorage recoverWithoutSnapshot(SnapshotCorruptedException damage)
        throws IOException {
      boolean nothingIsLost = logHoldsAllEntriesOf(damage.metadata());
      if (!nothingIsLost && !settings.hasPeers()) {
        throw damage;
      }
      String prefix = TermAndVoteFile.damagedFilePrefix(logState.termAndVote().term());
      RecoveredState remaining = nothingIsLost ? logState : log.recoverWithoutSnapshot(logState);
      if (disk.names().contains(SnapshotStore.FILE)) {
        disk.rename(SnapshotStore.FILE, prefix + SnapshotStore.FILE);
        disk.fsyncFolder();
      }
      logger.accept(
          damage.description()
              + "; renamed to "
              + prefix
              + "*; "
              + (nothingIsLost
                  ? "the log still holds all its entries"
                  : "its entries may be lost, so this server does not vote or lead until it has"
                      + " received them from a leader of a later term"));
      return new ServerStorage(log, SnapshotStore.open(disk, settings.rules()), remaining);
    }

    /** Whether the log can replace a damaged snapshot, whose metadata may be unreadable. */
    private boolean logHoldsAllEntriesOf(Optional<SnapshotMetadata> snapshot) {
      boolean startsAtFirstIndex = log.entryBeforeFirst().equals(EntryId.NONE);
      if (!startsAtFirstIndex) {
        return false;
      }
      // A server without peers never receives a snapshot, so its snapshot came from its own log.
      return snapshot.isPresent() ? logContains(snapshot.get().last()) : !settings.hasPeers();
    }

    private boolean logContains(EntryId last) {
      int position = Math.toIntExact(last.index() - 1);
      return position < logState.log().size() && logState.log().get(position).id().equals(last);
    }
  }
}

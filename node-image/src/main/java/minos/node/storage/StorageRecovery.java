package minos.node.storage;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minos.disk.Disk;
import minos.raft.EntryId;
import minos.raft.RecoveredState;
import minos.raft.SnapshotMetadata;

/**
 * Checks whether the log and the newest snapshot fit together when a server starts, and repairs
 * them if they do not. Removes a log that a received snapshot has replaced, if power failed before
 * that was done. Renames a damaged snapshot; if the log does not hold all that it covered,
 * acknowledged entries may be lost, see {@link minos.raft.StorageRules#mayVoteWith}.
 *
 * @param log just opened
 * @param found what it held
 */
record StorageRecovery(
    Disk disk,
    DurableLog.Settings settings,
    Consumer<String> notice,
    DurableLog log,
    RecoveredState found) {

  ServerStorage memory() throws IOException {
    try {
      return with(SnapshotStore.open(disk, settings.rules()));
    } catch (SnapshotCorruptedException e) {
      return without(e);
    }
  }

  private ServerStorage with(SnapshotStore snapshots) throws IOException {
    Optional<SnapshotMetadata> mark = snapshots.newest().map(SnapshotFile::mark);
    EntryId included = mark.map(SnapshotMetadata::last).orElse(EntryId.NONE);
    if (log.base().index() > included.index()) {
      snapshots.close();
      throw new SnapshotCorruptedException(
          SnapshotStore.FILE,
          "the log begins after index "
              + log.base().index()
              + ", but there is no snapshot of earlier entries",
          mark);
    }
    RecoveredState both = found.with(mark, found.log());
    boolean isEmptyElsewhere = found.log().isEmpty() && !log.base().equals(included);
    if (both.isLogSuperseded() || isEmptyElsewhere) {
      log.reset(included);
      return new ServerStorage(log, snapshots, found.with(mark, List.of()));
    }
    return new ServerStorage(log, snapshots, both);
  }

  private ServerStorage without(SnapshotCorruptedException why) throws IOException {
    boolean nothingIsLost =
        log.base().equals(EntryId.NONE)
            && why.mark().map(mark -> holds(mark.last())).orElse(!settings.hasPeers());
    if (!nothingIsLost && !settings.hasPeers()) {
      throw why;
    }
    String prefix = TermAndVoteFile.asideIn(found.ballot().term());
    RecoveredState left = nothingIsLost ? found : log.withoutSnapshot(found);
    if (disk.names().contains(SnapshotStore.FILE)) {
      disk.rename(SnapshotStore.FILE, prefix + SnapshotStore.FILE);
      disk.fsyncFolder();
    }
    notice.accept(
        why.finding()
            + "; renamed to "
            + prefix
            + "*; "
            + (nothingIsLost
                ? "the log still holds all its entries"
                : "its entries may be lost, so this server does not vote or lead until it has"
                    + " received them from a leader of a later term"));
    return new ServerStorage(log, SnapshotStore.open(disk, settings.rules()), left);
  }

  private boolean holds(EntryId last) {
    int place = Math.toIntExact(last.index() - 1);
    return place < found.log().size() && found.log().get(place).id().equals(last);
  }
}

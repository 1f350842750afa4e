package minos.host.unsynced;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import minos.time.WallClock;

/**
 * Models the metadata journal of ext4 and XFS, which orders all changes. A power loss drops only
 * the journal's tail. So once a change is durable, so are all earlier changes in any folder.
 */
final class JournaledMetadata implements UnsyncedMetadata {
  private final List<MetadataChange> uncommitted = new ArrayList<>();

  /** The time of each uncommitted change. */
  private final List<Instant> times = new ArrayList<>();

  @Override
  public void add(MetadataChange change) throws IOException {
    uncommitted.add(change);
    times.add(WallClock.now());
    commitOldest(Math.max(0, uncommitted.size() - CHANGES_MAX));
  }

  @Override
  public void commitJournal() throws IOException {
    commitOldest(uncommitted.size());
  }

  /**
   * Commits only if this folder has changes, as XFS does. Syncing the wrong folder has no effect.
   */
  @Override
  public void syncFolder(Path folder) throws IOException {
    if (uncommitted.stream().anyMatch(change -> mayAffect(change, folder))) {
      commitJournal();
    }
  }

  /**
   * Whether a change may affect a folder. Includes the rename of a parent (the folder's path has
   * changed) and, conservatively, any size change.
   */
  private static boolean mayAffect(MetadataChange change, Path folder) {
    return change.folders().contains(folder)
        || change.paths().stream().anyMatch(folder::startsWith)
        || change.type() == MetadataChange.Type.SIZE;
  }

  @Override
  public void commitUntil(Instant time) throws IOException {
    int olderCount = (int) times.stream().takeWhile(time::isAfter).count();
    commitOldest(olderCount);
  }

  @Override
  public void syncAll() throws IOException {
    commitJournal();
  }

  private void commitOldest(int count) throws IOException {
    for (int done = 0; done < count; done++) {
      times.removeFirst();
      uncommitted.removeFirst().releaseBackup();
    }
  }

  @Override
  public List<MetadataChange> undo(LossChoices choices) throws IOException {
    List<MetadataChange> undone = new ArrayList<>();
    int lostCount = choices.chooseLostCount(uncommitted.size());
    for (MetadataChange change : uncommitted.reversed().subList(0, lostCount)) {
      boolean wasUndone = change.undo();
      if (!wasUndone) {
        break;
      }
      undone.add(change);
      // Drop all unsynced data too: a surviving write would need a size change from the lost
      // journal tail.
      choices.loseAllFromNowOn();
    }
    return undone;
  }
}

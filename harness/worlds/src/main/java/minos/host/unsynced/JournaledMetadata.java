package minos.host.unsynced;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import minos.time.WallClock;

/**
 * Metadata as in ext4 and XFS, which keep all changes in one journal, in order. A power loss drops
 * only the tail of the journal, so a durable change makes all earlier changes durable, in any
 * folder.
 */
final class JournaledMetadata implements UnsyncedMetadata {
  private final List<MetadataChange> uncommitted = new ArrayList<>();

  /** The time of each uncommitted change. */
  private final List<Instant> times = new ArrayList<>();

  @Override
  public void add(MetadataChange change) throws IOException {
    uncommitted.add(change);
    times.add(WallClock.now());
    commitOldest(uncommitted.size() - CHANGES_MAX);
  }

  @Override
  public void commitJournal() throws IOException {
    commitOldest(uncommitted.size());
  }

  /**
   * XFS commits nothing for a folder without changes, so syncing the wrong folder does not help.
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
    commitOldest((int) times.stream().takeWhile(time::isAfter).count());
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
    for (MetadataChange change :
        uncommitted.reversed().subList(0, choices.chooseLostChanges(uncommitted.size()))) {
      if (!change.undo()) {
        break;
      }
      undone.add(change);
      // A file that kept a later write would need its new size from the lost part of the journal.
      choices.loseAllFromNowOn();
    }
    return undone;
  }
}

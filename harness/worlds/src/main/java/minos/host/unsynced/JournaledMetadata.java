package minos.host.unsynced;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import minos.time.WallClock;

/**
 * Metadata as in ext4 and XFS, which keep all changes in one journal, in order. A power loss takes
 * only the end of the journal, so a change that is durable makes all earlier ones durable, in any
 * folder.
 */
final class JournaledMetadata implements UnsyncedMetadata {
  private final List<MetadataChange> uncommitted = new ArrayList<>();

  /** When each of them was made. */
  private final List<Instant> times = new ArrayList<>();

  @Override
  public void add(MetadataChange change) throws IOException {
    uncommitted.add(change);
    times.add(WallClock.now());
    commitFirst(uncommitted.size() - CHANGES_MAX);
  }

  @Override
  public void commitJournal() throws IOException {
    commitFirst(uncommitted.size());
  }

  /**
   * XFS commits nothing for a folder without changes, so the sync of the wrong one does not help.
   */
  @Override
  public void syncFolder(Path folder) throws IOException {
    if (uncommitted.stream().anyMatch(change -> concerns(change, folder))) {
      commitJournal();
    }
  }

  /**
   * Before a rename of one of its parents, the folder had another path. A new size counts in doubt.
   */
  private static boolean concerns(MetadataChange change, Path folder) {
    return change.folders().contains(folder)
        || change.names().stream().anyMatch(folder::startsWith)
        || change.type() == MetadataChange.Type.SIZE;
  }

  @Override
  public void commitUntil(Instant time) throws IOException {
    commitFirst((int) times.stream().takeWhile(time::isAfter).count());
  }

  @Override
  public void syncAll() throws IOException {
    commitJournal();
  }

  private void commitFirst(int count) throws IOException {
    for (int done = 0; done < count; done++) {
      times.removeFirst();
      uncommitted.removeFirst().discard();
    }
  }

  @Override
  public List<MetadataChange> undo(LossChoices choices) throws IOException {
    List<MetadataChange> undone = new ArrayList<>();
    for (MetadataChange change :
        uncommitted.reversed().subList(0, choices.lostChanges(uncommitted.size()))) {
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

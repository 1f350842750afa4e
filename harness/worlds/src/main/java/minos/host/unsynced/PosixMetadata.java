package minos.host.unsynced;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tracks which changes of file names a power loss may undo. Assumes only what POSIX guarantees: a
 * file's name is durable only after its folder is synced. Size changes, cross-folder moves and
 * operations on folders count as durable immediately, which POSIX allows.
 */
final class PosixMetadata implements UnsyncedMetadata {
  private final Deque<MetadataChange> changes = new ArrayDeque<>();

  /**
   * How many of the newest changes a journaling file system (ext4, XFS) has not yet committed, and
   * so could lose, too.
   */
  private int uncommittedCount;

  @Override
  public void add(MetadataChange change) throws IOException {
    boolean canBeLost =
        change.type() == MetadataChange.Type.FILE_NAME && change.folders().size() == 1;
    if (canBeLost) {
      changes.add(change);
      uncommittedCount++;
      if (changes.size() > CHANGES_MAX) {
        changes.removeFirst().releaseBackup();
      }
      return;
    }
    commitJournal();
    change.releaseBackup();
    if (change.type() != MetadataChange.Type.SIZE) {
      makeDurableIf(earlier -> affectsPathUnder(earlier, change.paths()));
    }
  }

  private static boolean affectsPathUnder(MetadataChange change, Set<Path> roots) {
    return change.paths().stream().anyMatch(name -> roots.stream().anyMatch(name::startsWith));
  }

  @Override
  public void commitJournal() {
    uncommittedCount = 0;
  }

  @Override
  public void syncFolder(Path folder) throws IOException {
    makeDurableIf(change -> change.folders().contains(folder));
  }

  @Override
  public void syncAll() throws IOException {
    makeDurableIf(any -> true);
  }

  /**
   * Makes the matching changes durable, along with earlier changes in the same folders, on which
   * they may depend.
   */
  private void makeDurableIf(Predicate<MetadataChange> isDurable) throws IOException {
    Set<Path> durableFolders = new HashSet<>();
    int laterChangeCount = 0;
    for (Iterator<MetadataChange> iterator = changes.descendingIterator();
        iterator.hasNext();
        laterChangeCount++) {
      MetadataChange change = iterator.next();
      if (durableFolders.containsAll(change.folders()) || isDurable.test(change)) {
        durableFolders.addAll(change.folders());
        uncommittedCount = Math.min(uncommittedCount, laterChangeCount);
        iterator.remove();
        change.releaseBackup();
      }
    }
  }

  /**
   * Undoes changes, newest first. Keeps any change that a surviving later change depends on.
   *
   * <p>Never reorders a rename with other changes in its folder. Redis relies on this when it
   * renames a manifest that lists a new file. So does etcd when it snapshots after defragmenting.
   */
  @Override
  public List<MetadataChange> undo(LossChoices choices) throws IOException {
    // The paths of kept changes; a kept rename pins its whole folder.
    Set<Path> pinnedPaths = new HashSet<>();
    Set<Path> foldersWithKeptChanges = new HashSet<>();
    List<MetadataChange> undone = new ArrayList<>();
    for (MetadataChange change : changes.reversed()) {
      boolean isRename = change.paths().size() > 1;
      boolean precedesKeptRename = pinnedPaths.containsAll(change.folders());
      // A rename must stay if a later change in its folder stays.
      boolean canUndo =
          !precedesKeptRename
              && !(isRename && foldersWithKeptChanges.containsAll(change.folders()))
              && Collections.disjoint(pinnedPaths, change.paths());
      if (canUndo && choices.drawIsLost() && change.undo()) {
        undone.add(change);
        // A journal loses only uncommitted changes, and none that is older than a kept one.
        boolean isInJournalTail =
            undone.size() <= uncommittedCount && foldersWithKeptChanges.isEmpty();
        if (!isInJournalTail) {
          choices.markPosixOnly(); // POSIX allows this loss, but ext4 and XFS would not cause it.
        }
      } else {
        pinnedPaths.addAll(isRename ? change.folders() : change.paths());
        foldersWithKeptChanges.addAll(change.folders());
      }
    }
    return undone;
  }
}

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
 * Metadata as POSIX has it: the name of a file is durable only after a sync of its folder. Changes
 * of sizes, of folders and between folders count as durable at once, which POSIX allows.
 */
final class PosixMetadata implements UnsyncedMetadata {
  private final Deque<MetadataChange> changes = new ArrayDeque<>();

  /** How many of the latest changes a journaling file system could lose, too. */
  private int uncommitted;

  @Override
  public void add(MetadataChange change) throws IOException {
    if (change.type() == MetadataChange.Type.FILE_NAME && change.folders().size() == 1) {
      changes.add(change);
      uncommitted++;
      if (changes.size() > CHANGES_MAX) {
        changes.removeFirst().discard();
      }
      return;
    }
    commitJournal();
    change.discard();
    if (change.type() != MetadataChange.Type.SIZE) {
      keepIf(earlier ->
          earlier.names().stream()
              .anyMatch(name -> change.names().stream().anyMatch(name::startsWith)));
    }
  }

  @Override
  public void commitJournal() {
    uncommitted = 0;
  }

  @Override
  public void syncFolder(Path folder) throws IOException {
    keepIf(change -> change.folders().contains(folder));
  }

  @Override
  public void syncAll() throws IOException {
    keepIf(any -> true);
  }

  /**
   * Makes changes durable, and with them all before them in their folders, on which they may build.
   */
  private void keepIf(Predicate<MetadataChange> isDurable) throws IOException {
    Set<Path> folders = new HashSet<>();
    int later = 0;
    for (Iterator<MetadataChange> each = changes.descendingIterator(); each.hasNext(); later++) {
      MetadataChange change = each.next();
      if (folders.containsAll(change.folders()) || isDurable.test(change)) {
        folders.addAll(change.folders());
        uncommitted = Math.min(uncommitted, later);
        each.remove();
        change.discard();
      }
    }
  }

  /**
   * Undoes changes, the latest first. One that a later change builds on stays if that one does. A
   * rename keeps its place among the changes of its folder: Redis relies on that when it renames a
   * manifest that lists a new file, and etcd when it writes a snapshot after a defragmentation.
   */
  @Override
  public List<MetadataChange> undo(LossChoices choices) throws IOException {
    Set<Path> fixed = new HashSet<>();
    Set<Path> withLaterChange = new HashSet<>();
    List<MetadataChange> undone = new ArrayList<>();
    for (MetadataChange change : changes.reversed()) {
      boolean isRename = change.names().size() > 1;
      boolean isFree =
          !fixed.containsAll(change.folders())
              && !(isRename && withLaterChange.containsAll(change.folders()))
              && Collections.disjoint(fixed, change.names());
      if (isFree && choices.loses() && change.undo()) {
        undone.add(change);
        if (undone.size() > uncommitted || !withLaterChange.isEmpty()) {
          choices.markAsOnlyPosix();
        }
      } else {
        fixed.addAll(isRename ? change.folders() : change.names());
        withLaterChange.addAll(change.folders());
      }
    }
    return undone;
  }
}

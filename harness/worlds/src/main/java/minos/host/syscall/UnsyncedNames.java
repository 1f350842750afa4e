package minos.host.syscall;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The files that a server has created, renamed or removed without syncing their folder since. To
 * undo such a change, it keeps a hard link to what each name was before. Changes of folders and
 * between folders count as durable at once, which POSIX allows.
 */
final class UnsyncedNames {
  /** Older ones count as durable, since each may keep a removed file alive. */
  private static final int CHANGES_MAX = 200;

  private final Path kept;
  private final Consumer<Path> onLastLink;
  private final Deque<Change> changes = new ArrayDeque<>();
  private long links;

  /**
   * @param before by each name, the link to its former file; empty if it had none
   */
  private record Change(Path folder, Map<Path, Optional<Path>> before) {}

  /**
   * @param kept a folder for the links, in the same file system
   * @param onLastLink gets a link just before its file ends
   */
  UnsyncedNames(Path kept, Consumer<Path> onLastLink) {
    this.kept = kept;
    this.onLastLink = onLastLink;
  }

  /** Called before a call changes these names. */
  void changing(Path name, Path other) throws IOException {
    Path folder = Objects.requireNonNull(name.getParent());
    Set<Path> names = new HashSet<>(List.of(name, other));
    if (!folder.equals(other.getParent())
        || !names.stream().allMatch(UnsyncedNames::isFileOrAbsent)) {
      keepIf(change ->
          names.stream()
              .anyMatch(it -> change.folder.startsWith(it) || change.before.containsKey(it)));
      return;
    }
    Map<Path, Optional<Path>> before = new HashMap<>();
    for (Path each : names) {
      try {
        before.put(
            each, Optional.of(Files.createLink(kept.resolve(String.valueOf(links++)), each)));
      } catch (NoSuchFileException e) {
        before.put(each, Optional.empty());
      }
    }
    changes.add(new Change(folder, before));
    if (changes.size() > CHANGES_MAX) {
      forget(changes.removeFirst());
    }
  }

  private static boolean isFileOrAbsent(Path name) {
    return Files.isRegularFile(name, LinkOption.NOFOLLOW_LINKS)
        || !Files.exists(name, LinkOption.NOFOLLOW_LINKS);
  }

  void synced(Path folder) throws IOException {
    keepIf(change -> change.folder.equals(folder));
  }

  void allSynced() throws IOException {
    keepIf(any -> true);
  }

  /**
   * Makes changes durable, and with them all before them in their folders, on which they may build.
   */
  private void keepIf(Predicate<Change> isDurable) throws IOException {
    Set<Path> folders = new HashSet<>();
    for (Iterator<Change> each = changes.descendingIterator(); each.hasNext(); ) {
      Change change = each.next();
      if (folders.contains(change.folder) || isDurable.test(change)) {
        folders.add(change.folder);
        each.remove();
        forget(change);
      }
    }
  }

  private void forget(Change change) throws IOException {
    for (Path link : change.before.values().stream().flatMap(Optional::stream).toList()) {
      if (Files.getAttribute(link, "unix:nlink").equals(1)) {
        onLastLink.accept(link);
      }
      Files.delete(link);
    }
  }

  /**
   * Undoes changes, the latest first. One that a later change builds on stays if that one does. A
   * rename keeps its place among the changes of its folder, as in every journaling file system:
   * Redis relies on that when it renames a manifest that lists a new file, and etcd when it writes
   * a snapshot after a defragmentation.
   *
   * @return the names that have changed back
   */
  Set<Path> undo(BooleanSupplier undoes) throws IOException {
    Set<Path> fixed = new HashSet<>();
    Set<Path> withLaterChange = new HashSet<>();
    Set<Path> undone = new TreeSet<>();
    while (!changes.isEmpty()) {
      Change change = changes.removeLast();
      Set<Path> names = change.before.keySet();
      if (!fixed.contains(change.folder)
          && !(names.size() > 1 && withLaterChange.contains(change.folder))
          && Collections.disjoint(fixed, names)
          && Files.isDirectory(change.folder)
          && names.stream().allMatch(UnsyncedNames::isFileOrAbsent)
          && undoes.getAsBoolean()) {
        for (Map.Entry<Path, Optional<Path>> name : change.before.entrySet()) {
          Files.deleteIfExists(name.getKey());
          if (name.getValue().isPresent()) {
            Files.createLink(name.getKey(), name.getValue().get());
          }
        }
        undone.addAll(names);
      } else {
        fixed.addAll(names.size() > 1 ? Set.of(change.folder) : names);
        withLaterChange.add(change.folder);
      }
      forget(change);
    }
    return undone;
  }
}

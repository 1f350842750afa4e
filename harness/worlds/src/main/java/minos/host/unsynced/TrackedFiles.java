package minos.host.unsynced;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The files that a server has opened for writing, by inode, so that renames and links do not
 * matter.
 */
final class TrackedFiles {
  private static final int SYNCED_ELSEWHERE_MAX = 1_000;

  private final Map<FileStatus.Inode, UnsyncedFile> byInode = new HashMap<>();

  /** Files that are being created, whose inode is not known yet. */
  private final Set<Path> pendingCreations = new HashSet<>();

  /**
   * Untracked files that were synced recently. If one is later moved into the data folder, its
   * synced content counts as durable.
   */
  private final SequencedMap<FileStatus.Inode, FileStatus> syncedElsewhere = new LinkedHashMap<>();

  /** Files moved into the data folder with no observed sync. */
  private final Set<FileStatus.Inode> unknownOrigins = new HashSet<>();

  void beforeCreate(Path name) {
    resolvePendingCreations();
    pendingCreations.add(name);
  }

  /**
   * Called before a path is replaced or removed. Drops any creation still pending there, since it
   * must have failed.
   */
  void beforeReplace(Path name) {
    resolvePendingCreations();
    pendingCreations.removeIf(file -> file.startsWith(name));
  }

  /** Starts tracking each file whose creation was pending and that exists by now. */
  private void resolvePendingCreations() {
    pendingCreations.removeIf(name -> {
      Optional<FileStatus> status = FileStatus.ofRegular(name);
      status.ifPresent(it -> byInode.put(it.inode(), UnsyncedFile.created()));
      return status.isPresent();
    });
  }

  Optional<UnsyncedFile> find(FileStatus status) {
    resolvePendingCreations();
    return Optional.ofNullable(byInode.get(status.inode()));
  }

  /** Starts tracking a file, unless it is tracked already. Its content so far counts as durable. */
  UnsyncedFile track(FileStatus status) {
    resolvePendingCreations();
    return byInode.computeIfAbsent(status.inode(), any -> UnsyncedFile.durable(status));
  }

  void sync(FileStatus status) {
    unknownOrigins.remove(status.inode());
    find(status)
        .ifPresentOrElse(
            file -> file.sync(status), () -> syncedElsewhere.putLast(status.inode(), status));
    if (syncedElsewhere.size() > SYNCED_ELSEWHERE_MAX) {
      syncedElsewhere.pollFirstEntry();
    }
  }

  void beforeMoveIn(FileStatus status) {
    FileStatus synced = syncedElsewhere.remove(status.inode());
    if (synced != null) {
      byInode.put(status.inode(), UnsyncedFile.durable(synced));
    } else if (find(status).isEmpty() && status.size() > 0) {
      unknownOrigins.add(status.inode());
    }
  }

  boolean hasUnknownOrigin(FileStatus status) {
    return unknownOrigins.contains(status.inode());
  }

  /** Stops tracking a file that is deleted or leaves the data folder. */
  void remove(Path name) {
    FileStatus.of(name)
        .map(FileStatus::inode)
        .ifPresent(inode -> {
          byInode.remove(inode);
          unknownOrigins.remove(inode);
        });
  }

  void forgetFailedSyncs() {
    byInode.values().forEach(UnsyncedFile::forgetFailedSyncs);
  }

  /** Marks the files' content as durable. */
  void markDurable(Map<Path, FileStatus> files) throws IOException {
    unknownOrigins.clear();
    for (Map.Entry<Path, FileStatus> each : files.entrySet()) {
      Optional<UnsyncedFile> file = find(each.getValue());
      if (file.isPresent()) {
        file.get().markDurable(each.getKey(), each.getValue());
      }
    }
  }

  /** Forgets an exited server's unfinished system calls on these files. */
  void afterExit(Collection<FileStatus> files) {
    files.forEach(status -> find(status).ifPresent(file -> file.afterExit(status)));
    pendingCreations.clear();
  }
}

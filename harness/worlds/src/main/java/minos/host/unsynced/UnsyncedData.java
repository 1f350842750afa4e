package minos.host.unsynced;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.PowerLossRule;

/**
 * Tracks a server's unsynced data from its system calls, and discards that data in a power loss.
 * Callers must report every sync, name change and size change just before it happens. Reporting
 * writes is optional. When in doubt, data counts as durable.
 *
 * <p>A <i>handle</i> is a path that survives a rename or unlink, such as {@code /proc/7/fd/3}. A
 * <i>name</i> is an ordinary path. The <i>journal</i> is that of ext4 or XFS: under {@link
 * PowerLossRule#LINUX}, committing it makes all earlier name and size changes durable.
 */
public final class UnsyncedData {
  private static final int COPIED_BYTES_MAX = 128 << 20;

  private final Path folder;
  private final PowerLossRule rule;
  private final Predicate<Path> isDiagnosticLog;
  private final TrackedFiles files = new TrackedFiles();
  private final UnsyncedMetadata metadata;
  private final NameChanges names;

  /** For each thread, the file on which it may have a synchronous write in progress. */
  private final Map<Integer, UnsyncedFile> syncWritesByThread = new HashMap<>();

  /**
   * The data lost in a power loss.
   *
   * @param bytes the bytes lost from file tails and overwritten pages
   * @param files the files that lost bytes or a size change
   * @param names the paths whose changes were undone
   * @param isPosixOnly whether this state is impossible on ext4 and XFS
   */
  public record Loss(long bytes, List<String> files, List<String> names, boolean isPosixOnly) {}

  /**
   * The range of a write.
   *
   * @param position empty for an append
   * @param sharesPosition whether another thread's write may move the file offset first
   */
  public record Write(int thread, OptionalLong position, long bytes, boolean sharesPosition) {}

  /**
   * Starts tracking a folder whose content is durable.
   *
   * @param backupFolder a separate folder that preserves removed files
   * @param isDiagnosticLog matches files that hold no data, such as the server's text logs, which a
   *     power loss leaves intact
   */
  public UnsyncedData(
      Path folder, Path backupFolder, PowerLossRule rule, Predicate<Path> isDiagnosticLog) {
    this.folder = folder;
    this.rule = rule;
    this.isDiagnosticLog = isDiagnosticLog;
    this.metadata = UnsyncedMetadata.of(rule);
    this.names = new NameChanges(backupFolder, files::remove);
  }

  /** Marks the thread's previous system call as finished, when the thread makes its next one. */
  public void endPreviousCall(int thread) {
    UnsyncedFile file = syncWritesByThread.remove(thread);
    if (file != null) {
      file.endSynchronousWrite(thread);
    }
  }

  public void beforeCreate(Path name) throws IOException {
    files.beforeCreate(name);
    metadata.add(names.captureFileChange(List.of(name)));
  }

  public void beforeCreateFolder(Path name) throws IOException {
    if (!NameChanges.exists(name)) {
      metadata.add(NameChanges.folderCreation(name));
    }
  }

  /** Records a new link to a file; for a symbolic link, both arguments are the path of the link. */
  public void beforeLink(Path from, Path to) throws IOException {
    if (isInFolder(to) && !NameChanges.exists(to)) {
      files.beforeReplace(to);
      trackMove(from, to);
      metadata.add(names.captureFileChange(List.of(to)));
    }
  }

  public void beforeRemove(Path name) throws IOException {
    files.beforeReplace(name);
    if (NameChanges.isFolder(name) && isInFolder(name)) {
      metadata.add(NameChanges.folderRemoval(name));
    } else if (NameChanges.exists(name) && isInFolder(name)) {
      metadata.add(names.captureFileChange(List.of(name)));
    }
  }

  /** Records a rename, and returns whether a power loss can undo it. */
  public boolean beforeRename(Path from, Path to) throws IOException {
    if (!NameChanges.exists(from) || from.equals(to)) {
      return true;
    }
    files.beforeReplace(to);
    trackMove(from, to);
    if (!NameChanges.isFolder(from) && !NameChanges.isFolder(to)) {
      MetadataChange change =
          names.captureFileChange(Stream.of(from, to).filter(this::isInFolder).toList());
      metadata.add(change);
      return rule == PowerLossRule.LINUX || change.folders().size() == 1;
    }
    if (isInFolder(from) && isInFolder(to) && !NameChanges.exists(to)) {
      metadata.add(NameChanges.folderRename(from, to));
      return rule == PowerLossRule.LINUX;
    }
    metadata.syncAll();
    return false;
  }

  private void trackMove(Path from, Path to) throws IOException {
    FileStatus.of(from).flatMap(files::find).ifPresent(UnsyncedFile::markRenamed);
    // Outside the data folder, Minos sees a file's syncs but not its writes.
    if (!isInFolder(from)) {
      FileStatus.filesUnder(from).values().forEach(files::beforeMoveIn);
    } else if (!isInFolder(to)) {
      FileStatus.filesUnder(from).keySet().forEach(files::remove);
    }
  }

  private boolean isInFolder(Path name) {
    return name.startsWith(folder) && !name.equals(folder);
  }

  public void beforeOpenForWriting(Path handle) {
    FileStatus.ofRegular(handle).ifPresent(files::track);
  }

  public void beforeWrite(Path handle, Write write) throws IOException {
    updateFile(
        handle,
        (file, status) ->
            file.beforeWrite(handle, write.position().orElse(status.size()), write.bytes()));
  }

  public void beforeMapShared(Path handle) throws IOException {
    updateFile(handle, (file, status) -> file.beforeMapping(handle));
  }

  public void beforeTruncate(Path name, Path handle, long size) throws IOException {
    updateFile(
        handle,
        (file, status) -> {
          boolean changesSize = size != status.size() || size > file.sizeOnDisk();
          if (size >= 0 && changesSize) {
            Optional<MetadataChange> change = file.beforeResize(name, handle, status, size);
            if (change.isPresent()) {
              metadata.add(change.get());
            } else {
              metadata.commitJournal(); // The truncated part is too large to keep for an undo.
            }
          }
        });
  }

  /** Records a call that reserves blocks and makes the file at least this large. */
  public void beforeAllocate(Path name, Path handle, long size) throws IOException {
    updateFile(
        handle,
        (file, status) -> {
          file.markPreallocated();
          if (size > status.size()) {
            beforeTruncate(name, handle, size);
          }
        });
  }

  /** Records a write that returns only when it is durable, as with {@code O_DSYNC}. */
  public void beforeSynchronousWrite(Path handle, Write write) throws IOException {
    updateFile(
        handle,
        (file, status) -> {
          syncWritesByThread.put(write.thread(), file);
          long from = write.position().orElse(status.size());
          long to = file.beginSynchronousWrite(write, from);
          syncRange(file, status, from, to);
        });
  }

  /** Records the sync of a part of a mapped file. */
  public void syncRange(Path handle, long from, long to) throws IOException {
    updateFile(
        handle,
        (file, status) -> {
          if (from < Math.min(to, status.size())) {
            syncRange(file, status, from, Math.min(to, status.size()));
          } else if (file.needsJournalCommit(status, /* end= */ 0)) {
            metadata.commitJournal();
          }
        });
  }

  private void syncRange(UnsyncedFile file, FileStatus status, long from, long to)
      throws IOException {
    if (file.needsJournalCommit(status, to)) {
      metadata.commitJournal();
    }
    file.syncRange(status, from, to);
  }

  private interface FileChange {
    void apply(UnsyncedFile file, FileStatus status) throws IOException;
  }

  private void updateFile(Path handle, FileChange change) throws IOException {
    Optional<FileStatus> status = FileStatus.ofRegular(handle);
    if (status.isPresent()) {
      change.apply(files.track(status.get()), status.get());
    }
  }

  /**
   * Records the sync of a file or a folder.
   *
   * @param isDataOnly whether it is an {@code fdatasync}, which leaves the file's times alone
   */
  public void sync(Path name, Path handle, boolean isDataOnly) throws IOException {
    FileStatus status =
        FileStatus.of(handle).orElseThrow(() -> new NoSuchFileException(name.toString()));
    if (!status.isRegular()) {
      metadata.syncFolder(name);
      return;
    }
    if (!isDataOnly || dataSyncCommitsJournal(status)) {
      metadata.commitJournal();
    }
    files.sync(status);
  }

  /** Records that the sync of a file or a folder fails; see {@link FailedPages}. */
  public void failSync(Path handle) throws IOException {
    updateFile(handle, (file, status) -> file.failSync(handle));
  }

  /** Lets the next sync write the pages of all failed ones. */
  public void forgetFailedSyncs() {
    files.forgetFailedSyncs();
  }

  /** Whether the next append and its sync would make up for a sync that fails now. */
  public boolean wouldAppendRepair(Path handle) {
    return FileStatus.ofRegular(handle)
        .filter(it -> files.find(it).filter(file -> file.isDirtyOnlyInLastPage(it)).isPresent())
        .isPresent();
  }

  private boolean dataSyncCommitsJournal(FileStatus status) {
    Optional<UnsyncedFile> file = files.find(status);
    return file.isEmpty() || file.get().needsJournalCommit(status, status.size());
  }

  /**
   * Syncs a file outside the data folder. Does not commit the journal, since in production the file
   * may be on another file system.
   */
  public void syncExternalFile(Path handle) {
    FileStatus.ofRegular(handle).ifPresent(files::sync);
  }

  /**
   * Simulates Linux's background writeback: marks data unchanged since {@code until} as durable.
   * Does nothing under the POSIX rule.
   */
  public void writeBack(Instant until) throws IOException {
    if (rule == PowerLossRule.POSIX) {
      return;
    }
    metadata.commitUntil(until);
    dataFiles()
        .forEach((name, status) ->
            files
                .find(status)
                .filter(file -> !file.isMapped() && !hasChanged(name, until))
                .ifPresent(file -> file.sync(status)));
  }

  /** Marks all current data as durable. */
  public void syncAll() throws IOException {
    files.markDurable(dataFiles());
    metadata.syncAll();
  }

  /** Forgets an exited server's unfinished calls. Unsynced data stays unsynced. */
  public void afterExit() throws IOException {
    syncWritesByThread.clear();
    files.afterExit(dataFiles().values());
  }

  /**
   * Copies recently changed and mapped files, so that a power loss can undo later overwrites.
   * Mapped files are always copied, since their mtime changes only when a clean page is dirtied.
   *
   * @return false if the copy budget ran out; the smallest files are copied first
   */
  public boolean copyFilesInUse(Instant changedSince) throws IOException {
    List<Map.Entry<Path, FileStatus>> smallestFirst = new ArrayList<>(dataFiles().entrySet());
    smallestFirst.sort(Comparator.comparingLong(each -> each.getValue().size()));
    long remainingBudget = COPIED_BYTES_MAX;
    for (Map.Entry<Path, FileStatus> each : smallestFirst) {
      Optional<UnsyncedFile> file = files.find(each.getValue());
      if (file.isPresent() && (file.get().isMapped() || hasChanged(each.getKey(), changedSince))) {
        remainingBudget = file.get().copyPages(each.getKey(), remainingBudget);
      }
    }
    return remainingBudget >= 0;
  }

  private static boolean hasChanged(Path file, Instant since) {
    return file.toFile().lastModified() >= since.toEpochMilli();
  }

  /** Whether any file has changed without an observed open for writing. */
  public boolean hasUntrackedChanges(Instant since) throws IOException {
    return dataFiles().entrySet().stream()
        .anyMatch(
            each -> files.find(each.getValue()).isEmpty() && hasChanged(each.getKey(), since));
  }

  /** Whether any file was moved into the folder without an observed sync. */
  public boolean hasFileOfUnknownOrigin() throws IOException {
    return dataFiles().values().stream().anyMatch(files::hasUnknownOrigin);
  }

  /** The size of the files that the server has opened for writing. */
  public long writableBytes() throws IOException {
    return dataFiles().values().stream()
        .filter(status -> files.find(status).isPresent())
        .mapToLong(FileStatus::size)
        .sum();
  }

  /**
   * Discards unsynced data; the server must be down.
   *
   * @param random decides which part is lost; if empty, all of it is
   */
  public Loss dropUnsynced(Optional<SplittableRandom> random) throws IOException {
    afterExit();
    LossChoices choices = new LossChoices(rule, random);
    Set<Path> damaged = new TreeSet<>();
    Set<Path> undoneNames = new TreeSet<>();
    for (MetadataChange change : metadata.undo(choices)) {
      Set<Path> affected = change.type() == MetadataChange.Type.SIZE ? damaged : undoneNames;
      affected.addAll(change.paths());
    }
    long bytes = 0;
    for (Map.Entry<Path, FileStatus> each : dataFiles().entrySet()) {
      Optional<UnsyncedFile> file = files.find(each.getValue());
      long lostBytes = file.isPresent() ? dropUnsynced(each.getKey(), file.get(), choices) : 0;
      if (lostBytes > 0) {
        damaged.add(each.getKey());
        bytes += lostBytes;
      }
    }
    syncAll();
    return new Loss(
        bytes, relativeNames(damaged), relativeNames(undoneNames), choices.isPosixOnly());
  }

  /** Temporarily makes the file writable, since a read-only file can still have unsynced data. */
  private static long dropUnsynced(Path name, UnsyncedFile file, LossChoices choices)
      throws IOException {
    boolean wasReadOnly = !Files.isWritable(name) && name.toFile().setWritable(true);
    long lostBytes = file.dropUnsynced(name, choices);
    if (wasReadOnly) {
      name.toFile().setWritable(false);
    }
    return lostBytes;
  }

  private List<String> relativeNames(Set<Path> paths) {
    return paths.stream().map(path -> folder.relativize(path).toString()).toList();
  }

  private SortedMap<Path, FileStatus> dataFiles() throws IOException {
    SortedMap<Path, FileStatus> statuses = FileStatus.filesUnder(folder);
    statuses.keySet().removeIf(isDiagnosticLog);
    return statuses;
  }
}

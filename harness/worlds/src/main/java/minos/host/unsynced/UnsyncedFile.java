package minos.host.unsynced;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The durable state of one file. A power loss may drop everything beyond the synced length. It may
 * also revert any page that was {@linkplain DiskPages copied} after its last sync. The journal is
 * that of ext4 or XFS, and a call is a system call.
 */
final class UnsyncedFile {

  /**
   * How much of a file Minos copies at most before a first write, mmap or truncation. The server is
   * blocked during the copy.
   */
  private static final int COPY_BYTES_MAX = 16 << 20;

  private static final int THREADS_MAX = 256;

  /** The unit of {@link FileStatus#blocks}. */
  private static final int BLOCK_BYTES = 512;

  /**
   * The latest synchronous write of each thread. Minos sees when a call starts, but not when it
   * returns.
   */
  private final SequencedMap<Integer, Range> synchronousWrites = new LinkedHashMap<>();

  private final FailedPages failedPages = new FailedPages();
  private DiskPages pages = new DiskPages();
  private long syncedBytes;
  private long syncedBlocks;

  /**
   * The length set by truncate or fallocate. On disk, the bytes between the synced length and this
   * length are zeros.
   */
  private long explicitLength;

  /** The size before a truncation, until the next write or sync. */
  private OptionalLong sizeBeforeTruncation = OptionalLong.empty();

  private boolean hasNewMetadata;
  private boolean isPreallocated;
  private boolean isMapped;
  private boolean isBeforeFirstWrite = true;

  private record Range(long from, long to) {}

  private UnsyncedFile() {}

  static UnsyncedFile created() {
    UnsyncedFile file = new UnsyncedFile();
    file.hasNewMetadata = true;
    return file;
  }

  static UnsyncedFile durable(FileStatus status) {
    UnsyncedFile file = new UnsyncedFile();
    file.sync(status);
    return file;
  }

  boolean isMapped() {
    return isMapped;
  }

  void beforeMapping(Path file) throws IOException {
    isMapped = true;
    failedPages.clear();
    long unused = copyPages(file, COPY_BYTES_MAX);
  }

  /**
   * Copies the synced pages that a write will overwrite. Before the first write, copies the file's
   * other synced pages too, since Minos may not see later writes.
   */
  void beforeWrite(Path file, long from, long bytes) throws IOException {
    if (isBeforeFirstWrite) {
      long unused = copyPages(file, COPY_BYTES_MAX);
    }
    if (from < syncedBytes) {
      pages.rememberRange(file, from, Math.min(from + bytes, syncedBytes));
      forgetPagesOfSynchronousWrites();
    }
    failedPages.forget(from, from + bytes);
    isBeforeFirstWrite = false;
    sizeBeforeTruncation = OptionalLong.empty();
  }

  /** Copies synced pages, and returns the remaining budget; see {@link DiskPages#rememberPages}. */
  long copyPages(Path file, long budget) throws IOException {
    long remaining = pages.rememberPages(file, syncedBytes, budget);
    forgetPagesOfSynchronousWrites();
    return remaining;
  }

  /**
   * Drops page copies that overlap a synchronous write in progress; restoring them would undo a
   * durable write.
   */
  private void forgetPagesOfSynchronousWrites() {
    synchronousWrites.values().forEach(write -> pages.forget(write.from(), write.to()));
  }

  long sizeOnDisk() {
    return Math.max(syncedBytes, explicitLength);
  }

  /** Makes the file's next sync commit the journal, as XFS does after a rename. */
  void markRenamed() {
    hasNewMetadata = true;
  }

  void markPreallocated() {
    isPreallocated = true;
  }

  /**
   * Whether syncing data up to {@code end} also commits the journal. It does for a size change, new
   * blocks, or a first write to preallocated blocks.
   */
  boolean needsJournalCommit(FileStatus status, long end) {
    boolean hasHoles = BLOCK_BYTES * status.blocks() < status.size();
    return hasNewMetadata
        || isPreallocated
        || hasHoles
        || end > syncedBytes
        || status.blocks() != syncedBlocks;
  }

  void sync(FileStatus status) {
    syncRange(status, 0, status.size());
  }

  /**
   * Records a sync that fails. If Minos may miss a later write of the same bytes, the pages stay
   * merely unsynced.
   */
  void failSync(Path file) throws IOException {
    if (!isMapped && !isBeforeFirstWrite) {
      failedPages.addDirty(file, pages, syncedBytes);
    }
  }

  void forgetFailedSyncs() {
    failedPages.clear();
  }

  /** Whether all unsynced data is in the page that the next append will make dirty again. */
  boolean isDirtyOnlyInLastPage(FileStatus status) {
    return syncedBytes < status.size()
        && DiskPages.pageAt(syncedBytes) == DiskPages.pageAt(status.size());
  }

  /** Syncs a range, rounded out to whole pages as the kernel does. */
  void syncRange(FileStatus status, long from, long to) {
    pages.addHole(syncedBytes, from);
    pages.forget(from, to);
    long endOfPage = (long) DiskPages.pageCount(to) * DiskPages.PAGE_BYTES;
    long syncedEnd = Math.max(to, Math.min(endOfPage, status.size()));
    syncedBytes = Math.max(syncedBytes, syncedEnd);
    syncedBlocks = status.blocks();
    hasNewMetadata = false;
    sizeBeforeTruncation = OptionalLong.empty();
  }

  /** Returns an upper bound for a synchronous write's end offset. */
  long beginSynchronousWrite(UnsyncedData.Write write, long from) {

    // The write may start later than from. If two threads each append 10 bytes to an empty file,
    // from is 0 for both, but one write ends at offset 20.
    long latestStart = from;
    if (write.sharesPosition()) {
      for (Range other : synchronousWrites.values()) {
        if (other.from() <= from) {
          latestStart = Math.max(latestStart, other.to());
        }
      }
    }
    failedPages.forget(from, latestStart + write.bytes());
    synchronousWrites.put(write.thread(), new Range(from, latestStart + write.bytes()));
    if (synchronousWrites.size() > THREADS_MAX) {
      synchronousWrites.pollFirstEntry();
    }
    return latestStart + write.bytes();
  }

  void endSynchronousWrite(int thread) {
    synchronousWrites.remove(thread);
  }

  /** Marks the current content as durable, although the server has not synced it. */
  void markDurable(Path file, FileStatus status) throws IOException {
    pages = new DiskPages();
    failedPages.clear();
    sync(status);
    explicitLength = 0;
    isBeforeFirstWrite = true;
    if (isMapped) {
      beforeMapping(file);
    }
  }

  /** Forgets the mappings and the unfinished calls of a server that has ended. */
  void afterExit(FileStatus status) {
    if (sizeBeforeTruncation.equals(OptionalLong.of(status.size()))) {
      sync(status); // the truncation never happened
    }
    isMapped = false;
    synchronousWrites.clear();
    syncedBytes = Math.min(syncedBytes, status.size());
    long endOfSyncedPages = (long) DiskPages.pageCount(syncedBytes) * DiskPages.PAGE_BYTES;
    pages.forget(endOfSyncedPages, Long.MAX_VALUE);
  }

  /**
   * Called before a call sets the file's size.
   *
   * @param handle a path under which the file can be read now
   * @return the undoable change; empty if the truncated part is too large to keep
   */
  Optional<MetadataChange> beforeResize(Path name, Path handle, FileStatus status, long size)
      throws IOException {
    long oldSynced = Math.min(syncedBytes, status.size());
    long newSynced = Math.min(oldSynced, size);
    Optional<MetadataChange> change = Optional.empty();
    if (oldSynced - newSynced <= COPY_BYTES_MAX) {
      byte[] truncatedBytes = pages.readOnDisk(handle, newSynced, oldSynced);
      change =
          Optional.of(new Resize(name, status.inode(), truncatedBytes, oldSynced, explicitLength));
    }
    failedPages.forget(Math.min(size, status.size()), Long.MAX_VALUE);
    syncedBytes = newSynced;
    explicitLength = size;
    hasNewMetadata = true;
    if (size < status.size()) {
      sizeBeforeTruncation = OptionalLong.of(status.size());
      pages.forget(size, Long.MAX_VALUE);
      synchronousWrites.values().removeIf(write -> write.to() <= status.size());
    } else {
      pages.forget(status.size(), size); // a partial last page is written back first
    }
    return change;
  }

  private final class Resize implements MetadataChange {
    private final Path name;
    private final FileStatus.Inode inode;
    private final byte[] truncatedBytes;
    private final long oldSynced;
    private final long oldExplicitLength;

    Resize(
        Path name,
        FileStatus.Inode inode,
        byte[] truncatedBytes,
        long oldSynced,
        long oldExplicitLength) {
      this.name = name;
      this.inode = inode;
      this.truncatedBytes = truncatedBytes;
      this.oldSynced = oldSynced;
      this.oldExplicitLength = oldExplicitLength;
    }

    @Override
    public Set<Path> paths() {
      return Set.of(name);
    }

    @Override
    public Type type() {
      return Type.SIZE;
    }

    @Override
    public boolean undo() throws IOException {
      boolean isSameFile = FileStatus.of(name).map(FileStatus::inode).equals(Optional.of(inode));
      if (!isSameFile || !Files.isWritable(name)) {
        return false;
      }
      try (RandomAccessFile content = new RandomAccessFile(name.toFile(), "rw")) {
        content.seek(oldSynced - truncatedBytes.length);
        content.write(truncatedBytes);
        content.setLength(Math.max(content.length(), oldExplicitLength));
      }
      syncedBytes = oldSynced;
      explicitLength = oldExplicitLength;
      return true;
    }
  }

  /** Discards the data that is not durable, and returns the number of lost bytes. */
  long dropUnsynced(Path file, LossChoices choices) throws IOException {
    try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
      long size = content.length();
      long synced = Math.min(syncedBytes, size);
      long keptBytes = choices.chooseKeptBytes(synced, size);
      long newSize = Math.clamp(explicitLength, keptBytes, size);
      long lostBytes = pages.restore(file, content, synced, choices::drawIsLost);
      lostBytes += failedPages.restore(content); // last: a copy of such a page never was on disk
      if (keptBytes < size) {
        long zeroedBytes =
            DiskPages.countBytesWithoutTrailingZeros(file, content, keptBytes, newSize);
        lostBytes += size - newSize + zeroedBytes;
        // Truncating and then growing the file fills it with zeros from keptBytes on.
        content.setLength(keptBytes);
        content.setLength(newSize);
      }
      return lostBytes;
    }
  }
}

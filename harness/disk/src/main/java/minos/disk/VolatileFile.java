package minos.disk;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * A file of a {@link VolatileDisk}: keeps writes in memory until an fsync. It needs a lock even
 * with one writer, because another thread's fsync of the folder flushes every new file.
 */
final class VolatileFile implements Disk.File {
  /** Holds the fsynced data; empty until the file's directory entry is durable. */
  private Optional<Disk.File> backingFile = Optional.empty();

  private final List<Change> unsynced = new ArrayList<>();

  /**
   * How many of the oldest changes in {@link #unsynced} were fsynced, but still wait for the file's
   * directory entry to become durable.
   */
  private int changesAwaitingDirSync;

  private final Optional<SplittableRandom> tearRandom;
  private long size;
  private boolean isUnusable;
  private boolean removed;

  /**
   * Creates a file without a backing file.
   *
   * @param tearRandom picks the sectors that reach the disk before an fsync; empty disables torn
   *     writes
   */
  VolatileFile(Optional<SplittableRandom> tearRandom) {
    this.tearRandom = tearRandom;
  }

  /**
   * A change that is not fsynced yet.
   *
   * @param bytes the data to write at {@code position}; if empty, the file is truncated there
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Change(long position, byte[] bytes) {
    boolean isTruncation() {
      return bytes.length == 0;
    }

    void applyTo(Disk.File file) throws IOException {
      if (isTruncation()) {
        file.truncate(position);
      } else {
        file.write(position, bytes);
      }
    }

    /** Splits the write into sectors. */
    List<Change> sectors() {
      List<Change> pieces = new ArrayList<>();
      int from = 0;
      while (from < bytes.length) {
        int sectorBytes = VolatileDisk.SECTOR_BYTES;
        long sector = (position + from) / sectorBytes;
        long sectorEnd = (sector + 1) * sectorBytes;
        int to = (int) Math.min(bytes.length, sectorEnd - position);
        pieces.add(new Change(position + from, Arrays.copyOfRange(bytes, from, to)));
        from = to;
      }
      return pieces;
    }
  }

  /** Called once the directory entry is durable. From now on, fsynced data goes to {@code file}. */
  synchronized void attachBackingFile(Disk.File file) throws IOException {
    backingFile = Optional.of(file);
    if (unsynced.isEmpty()) {
      size = file.size();
    }
    if (changesAwaitingDirSync > 0) {
      syncOldest(file, changesAwaitingDirSync);
      changesAwaitingDirSync = 0;
    }
  }

  /** Closes the file and discards its cached writes, because it was removed. */
  synchronized void abandon() throws IOException {
    isUnusable = true;
    removed = true;
    if (backingFile.isPresent()) {
      backingFile.get().close();
    }
  }

  private void syncOldest(Disk.File file, int count) throws IOException {
    if (tearRandom.isPresent()) {
      // So far, the backing file has only the sectors that tear() picked. If the process is killed
      // during this extra fsync, it leaves a torn write.
      file.fsync();
    }
    for (Change change : unsynced.subList(0, count)) {
      change.applyTo(file);
    }
    unsynced.subList(0, count).clear();
    file.fsync();
  }

  @Override
  public synchronized long size() throws IOException {
    requireUsable();
    return size;
  }

  @Override
  public synchronized byte[] read(long position, int length) throws IOException {
    requireUsable();
    if (position < 0 || position + length > size) {
      throw new EOFException("no " + length + " bytes at offset " + position);
    }
    byte[] result = new byte[length];
    if (backingFile.isPresent()) {
      int backingBytes = Math.clamp(backingFile.get().size() - position, 0, length);
      if (backingBytes > 0) {
        System.arraycopy(
            backingFile.get().read(position, backingBytes), 0, result, 0, backingBytes);
      }
    }
    for (Change change : unsynced) {
      long overlapStart = Math.max(position, change.position);
      long overlapEnd = Math.min(position + length, change.position + change.bytes.length);
      int offsetInResult = (int) (overlapStart - position);
      if (change.isTruncation() && overlapStart < position + length) {
        Arrays.fill(result, offsetInResult, length, (byte) 0);
      } else if (overlapStart < overlapEnd) {
        int offsetInChange = (int) (overlapStart - change.position);
        System.arraycopy(
            change.bytes,
            offsetInChange,
            result,
            offsetInResult,
            (int) (overlapEnd - overlapStart));
      }
    }
    return result;
  }

  @Override
  public synchronized void write(long position, ByteBuffer bytes) throws IOException {
    requireUsable();
    if (bytes.hasRemaining()) {
      byte[] copy = new byte[bytes.remaining()];
      bytes.get(copy);
      Change change = new Change(position, copy);
      unsynced.add(change);
      if (tearRandom.isPresent() && backingFile.isPresent()) {
        tear(backingFile.get(), change, tearRandom.get());
      }
      size = Math.max(size, position + copy.length);
    }
  }

  @Override
  public synchronized void truncate(long newSize) throws IOException {
    requireUsable();
    if (newSize < size) {
      unsynced.add(new Change(newSize, new byte[0]));
      size = newSize;
    }
  }

  @Override
  public synchronized void fsync() throws IOException {
    if (removed) {
      return; // another thread has removed the file meanwhile
    }
    requireUsable();
    if (backingFile.isEmpty()) {
      changesAwaitingDirSync = unsynced.size();
      return;
    }
    isUnusable = true; // stays true if a write or the fsync below fails
    syncOldest(backingFile.get(), unsynced.size());
    isUnusable = false;
  }

  /** Restores the content as of the last fsync. */
  synchronized void loseUnsynced() throws IOException {
    if (backingFile.isPresent()) {
      unsynced.clear();
      size = backingFile.get().size();
    }
  }

  @Override
  public void close() throws IOException {
    // Closing does not fsync: cached writes can still be lost.
  }

  /** See {@link VolatileDisk#crash}. */
  synchronized void crash(RandomGenerator random) throws IOException {
    isUnusable = true;
    if (backingFile.isPresent()) {
      applySurvivingChanges(backingFile.get(), random);
      backingFile.get().fsync();
      backingFile.get().close();
    }
  }

  private void applySurvivingChanges(Disk.File file, RandomGenerator random) throws IOException {
    if (random.nextBoolean()) {
      unsynced.clear(); // none of the unsynced changes reached the disk
    }
    // In one crash of three, all changes are torn. Otherwise the oldest changes survive, the next
    // one is torn, and the rest are lost.
    boolean tearsAllChanges = random.nextInt(3) == 0;
    int intactCount = random.nextInt(unsynced.size() + 1);
    for (int i = 0; i < unsynced.size(); i++) {
      Change change = unsynced.get(i);
      if (tearsAllChanges || i == intactCount) {
        tear(file, change, random);
      } else if (i < intactCount) {
        change.applyTo(file);
      }
    }
    unsynced.clear();
  }

  /** Applies each sector of a write, or a whole truncation, with a chance of one half. */
  private static void tear(Disk.File file, Change change, RandomGenerator random)
      throws IOException {
    if (change.isTruncation()) {
      if (random.nextBoolean()) {
        change.applyTo(file);
      }
      return;
    }
    for (Change sector : change.sectors()) {
      if (random.nextBoolean()) {
        sector.applyTo(file);
      }
    }
  }

  private void requireUsable() throws IOException {
    if (isUnusable) {
      throw new IOException("the file is unusable after a power failure or a failed fsync");
    }
  }
}

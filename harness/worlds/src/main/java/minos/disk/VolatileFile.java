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

/** A file of a {@link VolatileDisk}: keeps writes in memory until an fsync. */
final class VolatileFile implements Disk.File {
  /** The file that holds the fsynced data; empty until the file's name is durable. */
  private Optional<Disk.File> below = Optional.empty();

  private final List<Change> unforced = new ArrayList<>();

  /** How many changes become durable together with the name. */
  private int awaitingName;

  private final Optional<SplittableRandom> tearing;
  private long size;
  private boolean dead;
  private boolean removed;

  /**
   * @param tearing chooses sectors that are written before an fsync, if any are
   */
  VolatileFile(Optional<SplittableRandom> tearing) {
    this.tearing = tearing;
  }

  /**
   * A change that is not fsynced yet.
   *
   * @param bytes to write at {@code position}; if none, the file is truncated there
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Change(long position, byte[] bytes) {
    boolean isCut() {
      return bytes.length == 0;
    }

    void applyTo(Disk.File file) throws IOException {
      if (isCut()) {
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
        int sector = VolatileDisk.SECTOR_BYTES;
        long border = (position + from) / sector * sector + sector;
        int to = (int) Math.min(bytes.length, border - position);
        pieces.add(new Change(position + from, Arrays.copyOfRange(bytes, from, to)));
        from = to;
      }
      return pieces;
    }
  }

  /**
   * Called when the name of the file has become durable; fsynced data goes to this file from now
   * on.
   */
  void standOn(Disk.File file) throws IOException {
    below = Optional.of(file);
    if (unforced.isEmpty()) {
      size = file.size();
    }
    if (awaitingName > 0) {
      forceFirst(file, awaitingName);
      awaitingName = 0;
    }
  }

  /** Closes the file and discards its cached writes, because it was removed. */
  void abandon() throws IOException {
    dead = true;
    removed = true;
    if (below.isPresent()) {
      below.get().close();
    }
  }

  private void forceFirst(Disk.File file, int count) throws IOException {
    if (tearing.isPresent()) {
      file.fsync(); // a kill during this call leaves a torn write
    }
    for (Change change : unforced.subList(0, count)) {
      change.applyTo(file);
    }
    unforced.subList(0, count).clear();
    file.fsync();
  }

  @Override
  public long size() throws IOException {
    alive();
    return size;
  }

  @Override
  public byte[] read(long position, int length) throws IOException {
    alive();
    if (position < 0 || position + length > size) {
      throw new EOFException("no " + length + " bytes at offset " + position);
    }
    byte[] result = new byte[length];
    if (below.isPresent()) {
      int stored = Math.clamp(below.get().size() - position, 0, length);
      if (stored > 0) {
        System.arraycopy(below.get().read(position, stored), 0, result, 0, stored);
      }
    }
    for (Change change : unforced) {
      long from = Math.max(position, change.position);
      long to = Math.min(position + length, change.position + change.bytes.length);
      if (change.isCut() && from < position + length) {
        Arrays.fill(result, (int) (from - position), length, (byte) 0);
      } else if (from < to) {
        int source = (int) (from - change.position);
        System.arraycopy(change.bytes, source, result, (int) (from - position), (int) (to - from));
      }
    }
    return result;
  }

  @Override
  public void write(long position, ByteBuffer bytes) throws IOException {
    alive();
    if (bytes.hasRemaining()) {
      byte[] copy = new byte[bytes.remaining()];
      bytes.get(copy);
      Change change = new Change(position, copy);
      unforced.add(change);
      if (tearing.isPresent() && below.isPresent()) {
        tear(below.get(), change, tearing.get());
      }
      size = Math.max(size, position + copy.length);
    }
  }

  @Override
  public void truncate(long newSize) throws IOException {
    alive();
    if (newSize < size) {
      unforced.add(new Change(newSize, new byte[0]));
      size = newSize;
    }
  }

  @Override
  public void fsync() throws IOException {
    if (removed) {
      return; // another thread has removed the file meanwhile
    }
    alive();
    if (below.isEmpty()) {
      awaitingName = unforced.size();
      return;
    }
    dead = true; // stays true if a write or the fsync below fails
    forceFirst(below.get(), unforced.size());
    dead = false;
  }

  /** Restores the content as of the last fsync. */
  void loseUnforced() throws IOException {
    if (below.isPresent()) {
      unforced.clear();
      size = below.get().size();
    }
  }

  @Override
  public void close() throws IOException {
    // Closing does not fsync: cached writes can still be lost.
  }

  /** See {@link VolatileDisk#crash}. */
  void crash(RandomGenerator random) throws IOException {
    dead = true;
    if (below.isPresent()) {
      tearAll(below.get(), random);
      below.get().fsync();
      below.get().close();
    }
  }

  private void tearAll(Disk.File file, RandomGenerator random) throws IOException {
    if (random.nextBoolean()) {
      unforced.clear(); // none of it was on the disk
    }
    boolean anySectors = random.nextInt(3) == 0;
    int whole = random.nextInt(unforced.size() + 1);
    for (int i = 0; i < unforced.size(); i++) {
      Change change = unforced.get(i);
      if (i < whole && !anySectors) {
        change.applyTo(file);
      } else if (anySectors || i == whole) {
        tear(file, change, random);
      }
    }
    unforced.clear();
  }

  private static void tear(Disk.File file, Change change, RandomGenerator random)
      throws IOException {
    if (change.isCut()) {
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

  private void alive() throws IOException {
    if (dead) {
      throw new IOException("the file is unusable after a power failure or a failed fsync");
    }
  }
}

package minos.host.unsynced;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import minos.cluster.StoredFiles;

/**
 * What the disk holds of a file, for the pages of which that is known. A page that is copied at any
 * time after its latest sync is a state that the disk may have, since the kernel may have written
 * it back just then.
 */
final class DiskPages {
  static final int PAGE = 4096;

  /** A server that never syncs must not fill the heap. */
  private static final int PAGES_MAX = 1 << 15;

  private static final byte[] ZEROS = new byte[PAGE];
  private static final int READ_ONLY_CLOEXEC = 0x80000;
  private static final int SEEK_DATA = 3;
  private static final int SEEK_HOLE = 4;

  private final BitSet known = new BitSet();

  /** Without pages of zeros, of which preallocated logs have many. */
  private final NavigableMap<Integer, byte[]> content = new TreeMap<>();

  /** The number of pages that hold so many bytes. */
  static int pages(long bytes) {
    return (int) Math.min(Integer.MAX_VALUE, Math.ceilDiv(bytes, PAGE));
  }

  /** Forgets the pages that overlap a range of bytes, so that they lose nothing. */
  void forget(long from, long to) {
    int first = pages(from + 1) - 1;
    known.clear(first, pages(to));
    content.subMap(first, pages(to)).clear();
  }

  /** Notes that the disk has nothing of the whole pages within a range of bytes. */
  void addHole(long from, long to) {
    int end = pages(to + 1) - 1;
    if (pages(from) < end) {
      known.set(pages(from), end);
    }
  }

  /**
   * Copies the unknown pages of the first bytes of a file.
   *
   * @param budget the most bytes to keep
   * @return what is left of the budget; negative if it did not suffice
   */
  long copy(Path file, long bytes, long budget) throws IOException {
    if (known.nextClearBit(0) >= pages(bytes)) {
      return budget;
    }
    long left = budget;
    try (RandomAccessFile source = new RandomAccessFile(file.toFile(), "r")) {
      BitSet wanted = withData(file, bytes);
      wanted.andNot(known);
      byte[] read = new byte[PAGE];
      for (int page : wanted.stream().toArray()) {
        read(source, page, read);
        if (!Arrays.equals(read, ZEROS)) {
          left -= PAGE;
          if (left < 0) {
            known.set(0, page);
            return left;
          }
          content.put(page, read.clone());
        }
      }
      known.set(0, pages(bytes));
    } catch (FileNotFoundException e) {
      // A call that was under way has renamed or removed it.
    }
    return left;
  }

  /** Copies the unknown pages that overlap a range of bytes. */
  void copyRange(Path file, long from, long to) throws IOException {
    try (RandomAccessFile source = new RandomAccessFile(file.toFile(), "r")) {
      for (int page = pages(from + 1) - 1; page < pages(to) && content.size() < PAGES_MAX; page++) {
        if (!known.get(page)) {
          byte[] copy = new byte[PAGE];
          read(source, page, copy);
          content.put(page, copy);
          known.set(page);
        }
      }
    }
  }

  /**
   * Puts back known pages within the first bytes of a file, and returns how many bytes they have.
   */
  long restore(Path file, RandomAccessFile target, long bytes, BooleanSupplier loses)
      throws IOException {
    BitSet candidates = withData(file, bytes);
    candidates.and(known);
    byte[] now = new byte[PAGE];
    long restored = 0;
    for (int page : candidates.stream().toArray()) {
      int length = (int) Math.min(PAGE, bytes - (long) page * PAGE);
      byte[] old = content.getOrDefault(page, ZEROS);
      read(target, page, now);
      if (!Arrays.equals(now, 0, length, old, 0, length) && loses.getAsBoolean()) {
        target.seek((long) page * PAGE);
        target.write(old, 0, length);
        restored += length;
      }
    }
    return restored;
  }

  /** A range of a file as the disk holds it, or else as it is now. */
  byte[] onDisk(Path file, long from, long to) throws IOException {
    byte[] bytes = new byte[(int) (to - from)];
    try (RandomAccessFile source = new RandomAccessFile(file.toFile(), "r")) {
      source.seek(from);
      source.readFully(bytes);
    }
    for (int page = pages(from); page < pages(to); page++) {
      int at = (int) ((long) page * PAGE - from);
      if (known.get(page)) {
        System.arraycopy(
            content.getOrDefault(page, ZEROS), 0, bytes, at, Math.min(PAGE, bytes.length - at));
      }
    }
    return bytes;
  }

  /** Counts the bytes of a range up to the last one that is not zero in each page. */
  static long writtenBytes(Path file, RandomAccessFile source, long from, long to)
      throws IOException {
    BitSet candidates = withData(file, to);
    candidates.clear(0, pages(from + 1) - 1);
    byte[] now = new byte[PAGE];
    long written = 0;
    for (int page : candidates.stream().toArray()) {
      read(source, page, now);
      long start = (long) page * PAGE;
      written +=
          Math.max(0, Math.min(to, start + StoredFiles.written(now)) - Math.max(from, start));
    }
    return written;
  }

  private static void read(RandomAccessFile file, int page, byte[] into) throws IOException {
    file.seek((long) page * PAGE);
    Arrays.fill(into, Math.max(0, file.read(into)), PAGE, (byte) 0);
  }

  /** The pages that are no holes: a mapped file may have gigabytes of these. */
  private static BitSet withData(Path file, long bytes) throws FileNotFoundException {
    int descriptor = NativeFiles.open(NativeFiles.name(file), READ_ONLY_CLOEXEC);
    if (descriptor < 0) {
      throw new FileNotFoundException("cannot read " + file);
    }
    BitSet pages = new BitSet();
    long data = NativeFiles.lseek(descriptor, 0, SEEK_DATA);
    while (data >= 0 && data < bytes) {
      long hole = Math.max(data + 1, NativeFiles.lseek(descriptor, data, SEEK_HOLE));
      pages.set(pages(data + 1) - 1, pages(Math.min(hole, bytes)));
      data = NativeFiles.lseek(descriptor, hole, SEEK_DATA);
    }
    int ignored = NativeFiles.close(descriptor);
    return pages;
  }
}

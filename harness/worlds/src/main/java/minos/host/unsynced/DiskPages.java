package minos.host.unsynced;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import minos.cluster.StoredFiles;

/**
 * The known on-disk content of a file's pages. Any copy taken since a page's last sync is a valid
 * on-disk state, because the kernel may write the page back at any time.
 */
final class DiskPages {
  static final int PAGE_BYTES = 4096;

  /** Limits the copied pages, so that a server that never syncs cannot fill the heap. */
  private static final int PAGES_MAX = 1 << 15;

  private static final byte[] ZEROS = new byte[PAGE_BYTES];
  private static final int READ_ONLY_CLOEXEC = 0x80000;
  private static final int SEEK_DATA = 3;
  private static final int SEEK_HOLE = 4;

  private final BitSet knownPages = new BitSet();

  /** A known page without an entry is all zeros, as is common in preallocated logs. */
  private final NavigableMap<Integer, byte[]> contentByPage = new TreeMap<>();

  /** The number of pages needed for {@code bytes}. */
  static int pageCount(long bytes) {
    return (int) Math.min(Integer.MAX_VALUE, Math.ceilDiv(bytes, PAGE_BYTES));
  }

  /** The index of the page that contains the byte at {@code offset}. */
  static int pageAt(long offset) {
    return pageCount(offset + 1) - 1;
  }

  /** Forgets the pages that overlap a byte range, so that {@link #restore} leaves them alone. */
  void forget(long from, long to) {
    int first = pageAt(from);
    knownPages.clear(first, pageCount(to));
    contentByPage.subMap(first, pageCount(to)).clear();
  }

  /** Marks the pages that lie entirely within a byte range as on-disk holes. */
  void addHole(long from, long to) {
    int firstWholePage = pageCount(from);
    int end = pageAt(to);
    if (firstWholePage < end) {
      knownPages.set(firstWholePage, end);
    }
  }

  /**
   * Copies the unknown pages within the first {@code bytes} bytes of a file into memory.
   *
   * @param budget the maximum number of bytes to keep
   * @return the remaining budget; negative if it did not suffice
   */
  long rememberPages(Path file, long bytes, long budget) throws IOException {
    if (knownPages.nextClearBit(0) >= pageCount(bytes)) {
      return budget;
    }
    long remaining = budget;
    try (RandomAccessFile source = new RandomAccessFile(file.toFile(), "r")) {
      BitSet pagesToCopy = pagesWithData(file, bytes);
      pagesToCopy.andNot(knownPages);
      byte[] buffer = new byte[PAGE_BYTES];
      for (int page : pagesToCopy.stream().toArray()) {
        readPage(source, page, buffer);
        if (!Arrays.equals(buffer, ZEROS)) {
          remaining -= PAGE_BYTES;
          if (remaining < 0) {
            knownPages.set(0, page); // Only the pages before this one were handled.
            return remaining;
          }
          contentByPage.put(page, buffer.clone());
        }
      }
      knownPages.set(0, pageCount(bytes));
    } catch (FileNotFoundException e) {
      // A system call of the server has just renamed or removed the file.
    }
    return remaining;
  }

  /** Copies the unknown pages that overlap a range of bytes. */
  void rememberRange(Path file, long from, long to) throws IOException {
    try (RandomAccessFile source = new RandomAccessFile(file.toFile(), "r")) {
      for (int page = pageAt(from);
          page < pageCount(to) && contentByPage.size() < PAGES_MAX;
          page++) {
        if (!knownPages.get(page)) {
          byte[] copy = new byte[PAGE_BYTES];
          readPage(source, page, copy);
          contentByPage.put(page, copy);
          knownPages.set(page);
        }
      }
    }
  }

  /**
   * Reverts known pages within the first {@code bytes} bytes of a file to their on-disk content,
   * and returns the number of reverted bytes.
   *
   * @param losesPage decides for each changed page whether it is reverted
   */
  long restore(Path file, RandomAccessFile target, long bytes, BooleanSupplier losesPage)
      throws IOException {
    BitSet candidates = pagesWithData(file, bytes);
    candidates.and(knownPages);
    byte[] currentPage = new byte[PAGE_BYTES];
    long restored = 0;
    for (int page : candidates.stream().toArray()) {
      int length = (int) Math.min(PAGE_BYTES, bytes - (long) page * PAGE_BYTES);
      byte[] onDiskPage = contentByPage.getOrDefault(page, ZEROS);
      readPage(target, page, currentPage);
      if (!Arrays.equals(currentPage, 0, length, onDiskPage, 0, length)
          && losesPage.getAsBoolean()) {
        target.seek((long) page * PAGE_BYTES);
        target.write(onDiskPage, 0, length);
        restored += length;
      }
    }
    return restored;
  }

  /**
   * Reads a range of a file, using the on-disk content of known pages and the current content of
   * the rest. A page that begins before {@code from} counts as unknown.
   */
  byte[] readOnDisk(Path file, long from, long to) throws IOException {
    byte[] bytes = new byte[(int) (to - from)];
    try (RandomAccessFile source = new RandomAccessFile(file.toFile(), "r")) {
      source.seek(from);
      source.readFully(bytes);
    }
    int firstWholePage = pageCount(from);
    for (int page = firstWholePage; page < pageCount(to); page++) {
      int offsetInRange = (int) ((long) page * PAGE_BYTES - from);
      if (knownPages.get(page)) {
        System.arraycopy(
            contentByPage.getOrDefault(page, ZEROS),
            0,
            bytes,
            offsetInRange,
            Math.min(PAGE_BYTES, bytes.length - offsetInRange));
      }
    }
    return bytes;
  }

  /** The pages with data that are known, or that reach beyond the synced length. */
  BitSet pagesThatMayDiffer(Path file, long syncedBytes) throws IOException {
    long size = Files.size(file);
    BitSet candidates = (BitSet) knownPages.clone();
    candidates.set(pageAt(Math.min(syncedBytes, size)), pageCount(size));
    candidates.and(pagesWithData(file, size));
    return candidates;
  }

  /** The on-disk content of a page, which is zeros beyond the synced length. */
  byte[] onDisk(int page, byte[] current, long syncedBytes) {
    byte[] known = knownPages.get(page) ? contentByPage.getOrDefault(page, ZEROS) : current;
    int syncedPart = Math.clamp(syncedBytes - (long) page * PAGE_BYTES, 0, PAGE_BYTES);
    return Arrays.copyOf(Arrays.copyOf(known, syncedPart), PAGE_BYTES);
  }

  /** Counts the bytes of a range, without the trailing zeros of each page. */
  static long countBytesWithoutTrailingZeros(Path file, RandomAccessFile source, long from, long to)
      throws IOException {
    BitSet candidates = pagesWithData(file, to);
    candidates.clear(0, pageAt(from));
    byte[] currentPage = new byte[PAGE_BYTES];
    long written = 0;
    for (int page : candidates.stream().toArray()) {
      readPage(source, page, currentPage);
      long start = (long) page * PAGE_BYTES;
      int lengthWithoutTrailingZeros = StoredFiles.written(currentPage);
      long dataEnd = start + lengthWithoutTrailingZeros;
      written += Math.max(0, Math.min(to, dataEnd) - Math.max(from, start));
    }
    return written;
  }

  static void readPage(RandomAccessFile file, int page, byte[] into) throws IOException {
    file.seek((long) page * PAGE_BYTES);
    int bytesRead = Math.max(0, file.read(into));
    Arrays.fill(into, bytesRead, PAGE_BYTES, (byte) 0);
  }

  /** The pages that are not holes; a mapped file may have gigabytes of holes. */
  private static BitSet pagesWithData(Path file, long bytes) throws FileNotFoundException {
    int descriptor = NativeFiles.open(NativeFiles.toCString(file), READ_ONLY_CLOEXEC);
    if (descriptor < 0) {
      throw new FileNotFoundException("cannot read " + file);
    }
    BitSet pages = new BitSet();
    long dataStart = NativeFiles.lseek(descriptor, 0, SEEK_DATA);
    while (dataStart >= 0 && dataStart < bytes) {
      long holeStart = Math.max(dataStart + 1, NativeFiles.lseek(descriptor, dataStart, SEEK_HOLE));
      pages.set(pageAt(dataStart), pageCount(Math.min(holeStart, bytes)));
      dataStart = NativeFiles.lseek(descriptor, holeStart, SEEK_DATA);
    }
    int ignored = NativeFiles.close(descriptor);
    return pages;
  }
}

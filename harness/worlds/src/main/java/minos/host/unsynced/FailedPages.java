package minos.host.unsynced;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The pages of a file that a failed sync did not write. Linux marks them clean all the same, so
 * they stay readable, and no later sync writes them unless the server changes them again.
 */
final class FailedPages {
  /** The server is blocked while Minos copies them; further pages stay merely unsynced. */
  private static final int PAGES_MAX = 1 << 12;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Page(byte[] cached, byte[] onDisk) {}

  private final NavigableMap<Integer, Page> pages = new TreeMap<>();

  /** Adds the pages whose content differs from what is known to be on disk. */
  void addDirty(Path file, DiskPages known, long syncedBytes) throws IOException {
    try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "r")) {
      for (int page : known.pagesThatMayDiffer(file, syncedBytes).stream().toArray()) {
        byte[] cached = new byte[DiskPages.PAGE_BYTES];
        DiskPages.readPage(content, page, cached);
        byte[] onDisk = known.onDisk(page, cached, syncedBytes);
        if (!Arrays.equals(cached, onDisk) && pages.size() < PAGES_MAX) {
          pages.putIfAbsent(page, new Page(cached, onDisk));
        }
      }
    }
  }

  /** Forgets the pages that overlap a range of bytes, since a change makes them dirty again. */
  void forget(long from, long to) {
    pages.subMap(DiskPages.pageAt(from), DiskPages.pageCount(to)).clear();
  }

  void clear() {
    pages.clear();
  }

  /** Puts back what the disk has, and returns the number of bytes that this changes at most. */
  long restore(RandomAccessFile content) throws IOException {
    long restored = 0;
    byte[] current = new byte[DiskPages.PAGE_BYTES];
    for (Map.Entry<Integer, Page> each : pages.entrySet()) {
      long start = (long) each.getKey() * DiskPages.PAGE_BYTES;
      int length = Math.clamp(content.length() - start, 0, DiskPages.PAGE_BYTES);
      DiskPages.readPage(content, each.getKey(), current);
      // Otherwise a write that Minos has not seen has made the page dirty again.
      if (Arrays.equals(current, each.getValue().cached())) {
        content.seek(start);
        content.write(each.getValue().onDisk(), 0, length);
        restored += length;
      }
    }
    return restored;
  }
}

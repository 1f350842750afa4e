package minos.history.read;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import minos.history.format.HistoryTooLongException;

/**
 * Fails fast if a large file's history will not fit in memory. This avoids a long read and GC
 * thrashing before the OutOfMemoryError.
 */
final class MemoryLimitedInputStream extends FilterInputStream {
  /** Fractions of the file at which total memory use is extrapolated. */
  private static final double[] SAMPLE_POINTS = {0.03, 0.1, 0.3};

  /** Upper bound on heap bytes per uncompressed file byte. */
  private static final int HEAP_RATIO_MAX = 3;

  private static final int GZIP_RATIO_MAX = 15;

  private final String name;
  private final long fileBytes;
  private final long baselineBytes;
  private long bytesRead;
  private int nextSample;

  private MemoryLimitedInputStream(InputStream in, String name, long fileBytes) {
    super(in);
    this.name = name;
    this.fileBytes = fileBytes;
    this.baselineBytes = usedBytesAfterGc();
  }

  /** Wraps the stream, unless the file is small enough to always fit. */
  static InputStream wrapIfLarge(InputStream in, String name, long fileBytes) {
    int heapRatio = HEAP_RATIO_MAX * (name.endsWith(".gz") ? GZIP_RATIO_MAX : 1);
    return fileBytes < maxHeapBytes() / heapRatio
        ? in
        : new MemoryLimitedInputStream(in, name, fileBytes);
  }

  @Override
  public int read() throws IOException {
    int next = super.read();
    countAndCheck(next < 0 ? 0 : 1);
    return next;
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    int count = super.read(bytes, from, length);
    countAndCheck(Math.max(0, count));
    return count;
  }

  private void countAndCheck(int bytes) throws HistoryTooLongException {
    bytesRead += bytes;
    if (nextSample < SAMPLE_POINTS.length && bytesRead >= SAMPLE_POINTS[nextSample] * fileBytes) {
      nextSample++;
      long gcCountBefore = gcCount();
      long used = usedBytesAfterGc();
      double estimatedBytes = (double) (used - baselineBytes) * fileBytes / bytesRead;
      // Some users disable explicit GC. Trust the estimate only if a GC ran; otherwise it includes
      // garbage.
      if (gcCount() > gcCountBefore && estimatedBytes > maxHeapBytes() - baselineBytes) {
        throw new HistoryTooLongException(name, (long) estimatedBytes + baselineBytes);
      }
    }
  }

  private static long maxHeapBytes() {
    return Runtime.getRuntime().maxMemory();
  }

  private static long usedBytesAfterGc() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static long gcCount() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }
}

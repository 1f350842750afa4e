package minos.history.read;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import minos.history.format.HistoryTooLongException;

/**
 * Refuses a large file early if its history will not fit in memory. Otherwise that would show only
 * when memory is full, after long reading and much longer garbage collections.
 */
final class MemoryLimitedInputStream extends FilterInputStream {
  /** Shares of the file after which the memory for all of it is estimated. */
  private static final double[] SAMPLES = {0.03, 0.1, 0.3};

  /** A history needs at most this many bytes of memory for each uncompressed byte of its file. */
  private static final int GROWTH_MAX = 3;

  private static final int COMPRESSION_MAX = 15;

  private final String name;
  private final long size;
  private final long baselineBytes;
  private long bytesRead;
  private int sample;

  private MemoryLimitedInputStream(InputStream in, String name, long size) {
    super(in);
    this.name = name;
    this.size = size;
    this.baselineBytes = usedBytesAfterGc();
  }

  /** Guards a file, unless it is so small that it fits in any case. */
  static InputStream of(InputStream in, String name, long size) {
    int growth = GROWTH_MAX * (name.endsWith(".gz") ? COMPRESSION_MAX : 1);
    return size < maxBytes() / growth ? in : new MemoryLimitedInputStream(in, name, size);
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
    if (sample < SAMPLES.length && bytesRead >= SAMPLES[sample] * size) {
      sample++;
      long gcCount = gcCount();
      long used = usedBytesAfterGc();
      double needed = (double) (used - baselineBytes) * size / bytesRead;
      // Trust the estimate only if a GC ran, since garbage would count otherwise: some users
      // disable explicit GC.
      if (gcCount() > gcCount && needed > maxBytes() - baselineBytes) {
        throw new HistoryTooLongException(name, (long) needed + baselineBytes);
      }
    }
  }

  private static long maxBytes() {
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

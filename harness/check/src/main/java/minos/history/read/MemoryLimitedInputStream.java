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
  private final long before;
  private long read;
  private int sample;

  private MemoryLimitedInputStream(InputStream in, String name, long size) {
    super(in);
    this.name = name;
    this.size = size;
    this.before = usedBytes();
  }

  /** Guards a file, unless it is so small that it fits in any case. */
  static InputStream of(InputStream in, String name, long size) {
    int growth = GROWTH_MAX * (name.endsWith(".gz") ? COMPRESSION_MAX : 1);
    return size < maxBytes() / growth ? in : new MemoryLimitedInputStream(in, name, size);
  }

  @Override
  public int read() throws IOException {
    int next = super.read();
    count(next < 0 ? 0 : 1);
    return next;
  }

  @Override
  public int read(byte[] bytes, int from, int length) throws IOException {
    int count = super.read(bytes, from, length);
    count(Math.max(0, count));
    return count;
  }

  private void count(int bytes) throws HistoryTooLongException {
    read += bytes;
    if (sample < SAMPLES.length && read >= SAMPLES[sample] * size) {
      sample++;
      long collections = collections();
      long used = usedBytes();
      double needed = (double) (used - before) * size / read;
      // Without a collection, garbage would count, too: some users forbid those that are asked for.
      if (collections() > collections && needed > maxBytes() - before) {
        throw new HistoryTooLongException(name, (long) needed + before);
      }
    }
  }

  private static long maxBytes() {
    return Runtime.getRuntime().maxMemory();
  }

  private static long usedBytes() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static long collections() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionCount)
        .sum();
  }
}

package minos.disk;

import java.util.HashMap;
import java.util.Map;

/** Limits the total size of the files that were opened on a disk. Thread-safe. */
final class DiskQuota {
  private final Map<String, Long> sizes = new HashMap<>();
  private long limit = Long.MAX_VALUE;

  synchronized void limitTo(long bytes) {
    limit = bytes;
  }

  synchronized void recordOpen(String name, long size) {
    sizes.put(name, size);
  }

  /**
   * Grows the file's recorded size to {@code end}; returns false if that would exceed the limit.
   */
  synchronized boolean tryGrow(String name, long end) {
    long growth = end - sizes.getOrDefault(name, 0L);
    if (growth > 0 && totalSize() + growth > limit) {
      return false;
    }
    sizes.merge(name, end, Math::max);
    return true;
  }

  private long totalSize() {
    return sizes.values().stream().mapToLong(Long::longValue).sum();
  }

  synchronized void recordTruncate(String name, long size) {
    sizes.merge(name, size, Math::min);
  }

  synchronized void recordDelete(String name) {
    sizes.remove(name);
  }

  synchronized void recordRename(String from, String to) {
    sizes.put(to, sizes.getOrDefault(from, 0L));
    sizes.remove(from);
  }
}

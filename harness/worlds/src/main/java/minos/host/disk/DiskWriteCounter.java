package minos.host.disk;

import minos.cluster.FaultNotInjected;

/**
 * Counts the bytes that a server has written to one of its own disks, and the bytes lost in a power
 * loss.
 */
final class DiskWriteCounter {
  private final LoopDisk disk;
  private DiskContent baseline = DiskContent.EMPTY;
  private DiskContent latest = DiskContent.EMPTY;
  private long writtenBytes;

  DiskWriteCounter(LoopDisk disk) {
    this.disk = disk;
  }

  /**
   * Excludes the current content from the count: files of the image, and what a server writes when
   * it starts.
   */
  void recordBaseline() {
    baseline = DiskContent.of(disk.folder());
  }

  /** Reads the disk, which must be mounted. */
  void updateCount() {
    latest = DiskContent.of(disk.folder());
    writtenBytes = Math.max(writtenBytes, latest.writtenSince(baseline));
  }

  long writtenBytes() {
    return writtenBytes;
  }

  /** The bytes that the disk had at the last count and has no longer; its node must be down. */
  long measureLostBytes() throws FaultNotInjected {
    return disk.withTemporaryMount(folder -> latest.lostIn(DiskContent.of(folder), baseline));
  }
}

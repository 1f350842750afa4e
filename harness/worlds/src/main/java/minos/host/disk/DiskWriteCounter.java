package minos.host.disk;

import minos.cluster.FaultNotInjected;

/** Counts the bytes that a server wrote to a {@link LoopDisk}, and those lost in a power loss. */
final class DiskWriteCounter {
  private final LoopDisk disk;
  private DiskContent baseline = DiskContent.EMPTY;
  private DiskContent latest = DiskContent.EMPTY;
  private long writtenBytes;

  DiskWriteCounter(LoopDisk disk) {
    this.disk = disk;
  }

  /**
   * Excludes the current content from the count: the image's files and the server's startup writes.
   */
  void recordBaseline() {
    baseline = DiskContent.scanFolder(disk.folder());
  }

  /** Scans the disk, which must be mounted. */
  void updateCount() {
    latest = DiskContent.scanFolder(disk.folder());
    writtenBytes = Math.max(writtenBytes, latest.bytesWrittenSince(baseline));
  }

  long writtenBytes() {
    return writtenBytes;
  }

  /** The bytes lost since the last count; the node must be down. */
  long measureLostBytes() throws FaultNotInjected {
    return disk.withTemporaryMount(
        folder -> latest.lostBytes(DiskContent.scanFolder(folder), baseline));
  }
}

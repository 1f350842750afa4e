package minos.host.disk;

import minos.cluster.FaultNotInjected;

/** Counts what a server has written to one of its own disks, and what a power loss took. */
final class DiskWriteCounter {
  private final LoopDisk disk;
  private DiskContent start = DiskContent.EMPTY;
  private DiskContent latest = DiskContent.EMPTY;
  private long written;

  DiskWriteCounter(LoopDisk disk) {
    this.disk = disk;
  }

  /** Leaves out what is there now: files of the image, and what a server writes when it starts. */
  void begin() {
    start = DiskContent.of(disk.folder());
  }

  /** Reads the disk, which must be mounted. */
  void count() {
    latest = DiskContent.of(disk.folder());
    written = Math.max(written, latest.writtenSince(start));
  }

  long written() {
    return written;
  }

  /** The bytes that the disk had at the last count and has no longer; its node must be down. */
  long lost() throws FaultNotInjected {
    return disk.whileDown(folder -> latest.lostIn(DiskContent.of(folder), start));
  }
}

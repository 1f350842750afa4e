package minos.disk;

import org.junit.jupiter.api.DisplayName;

@DisplayName("A disk in memory")
class MemoryDiskTest extends DiskContract {
  private final MemoryDisk disk = new MemoryDisk();

  @Override
  protected Disk disk() {
    return disk;
  }

  @Override
  protected Disk restarted() {
    return disk;
  }
}

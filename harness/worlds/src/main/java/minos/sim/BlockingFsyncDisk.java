package minos.sim;

import java.io.File;
import java.io.IOException;
import minos.disk.ForwardingDisk;
import minos.disk.SimulatedDisk;

/** A disk that blocks its simulated process at each fsync. */
final class BlockingFsyncDisk extends ForwardingDisk {
  private final Runnable blockProcess;

  BlockingFsyncDisk(SimulatedDisk disk, Runnable blockProcess) {
    super(disk);
    this.blockProcess = blockProcess;
    disk.beginDeferringFsyncs();
  }

  @Override
  public void fsyncFolder() throws IOException {
    super.fsyncFolder();
    blockProcess.run();
  }

  @Override
  protected File wrap(String name, File file) {
    return new ForwardingFile(file) {
      @Override
      public void fsync() throws IOException {
        super.fsync();
        blockProcess.run();
      }
    };
  }
}

package minos.node.disk;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import minos.disk.Disk;
import minos.disk.ForwardingDisk;

/** A disk that measures how long its writes and fsyncs take. */
public final class MeasuredDisk extends ForwardingDisk {

  private final LongConsumer writes;
  private final LongConsumer forces;

  /**
   * @param writes takes the duration of each write
   * @param forces takes the duration of each fsync
   */
  public MeasuredDisk(Disk disk, LongConsumer writes, LongConsumer forces) {
    super(disk);

    this.writes = writes;
    this.forces = forces;
  }

  @Override
  protected File filtered(String name, File file) {
    return new ForwardingFile(file) {

      @Override
      public void write(long position, ByteBuffer bytes) throws IOException {
        long start = System.nanoTime();
        super.write(position, bytes);
        writes.accept(System.nanoTime() - start);
      }

      @Override
      public void fsync() throws IOException {
        long start = System.nanoTime();
        super.fsync();
        forces.accept(System.nanoTime() - start);
      }
    };
  }
}

package minos.node.disk;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import minos.disk.Disk;
import minos.disk.ForwardingDisk;

/** A disk that measures how long its writes and fsyncs take. */
public final class MeasuredDisk extends ForwardingDisk {

  private final LongConsumer writeDurations;
  private final LongConsumer fsyncDurations;

  /**
   * Wraps a disk.
   *
   * @param writeDurations receives the duration of each write, in nanoseconds
   * @param fsyncDurations receives the duration of each fsync, in nanoseconds
   */
  public MeasuredDisk(Disk disk, LongConsumer writeDurations, LongConsumer fsyncDurations) {
    super(disk);

    this.writeDurations = writeDurations;
    this.fsyncDurations = fsyncDurations;
  }

  @Override
  protected File wrap(String name, File file) {
    return new ForwardingFile(file) {

      @Override
      public void write(long position, ByteBuffer bytes) throws IOException {
        long start = System.nanoTime();
        super.write(position, bytes);
        writeDurations.accept(System.nanoTime() - start);
      }

      @Override
      public void fsync() throws IOException {
        long start = System.nanoTime();
        super.fsync();
        fsyncDurations.accept(System.nanoTime() - start);
      }
    };
  }
}

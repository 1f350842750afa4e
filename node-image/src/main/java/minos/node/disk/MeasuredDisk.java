package minos.node.disk;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import minos.disk.Disk;
import minos.disk.ForwardingDisk;

/** A disk that measures how long its writes and fsyncs take. */
public final class MeasuredDisk extends ForwardingDisk {
  private final LongSupplier clock;
  private final LongConsumer writes;
  private final LongConsumer forces;

  /**
   * @param clock monotonic, in nanoseconds
   * @param writes takes the duration of each write
   * @param forces takes the duration of each fsync
   */
  public MeasuredDisk(Disk disk, LongSupplier clock, LongConsumer writes, LongConsumer forces) {
    super(disk);
    this.clock = clock;
    this.writes = writes;
    this.forces = forces;
  }

  @Override
  protected File filtered(String name, File file) {
    return new MeasuredFile(file);
  }

  private final class MeasuredFile extends ForwardingFile {
    MeasuredFile(File file) {
      super(file);
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      long start = clock.getAsLong();
      super.write(position, bytes);
      writes.accept(clock.getAsLong() - start);
    }

    @Override
    public void fsync() throws IOException {
      long start = clock.getAsLong();
      super.fsync();
      forces.accept(clock.getAsLong() - start);
    }
  }
}

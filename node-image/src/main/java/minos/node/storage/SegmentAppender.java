package minos.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import minos.disk.Disk;

/** Appends records to the newest segment. */
final class SegmentAppender implements AutoCloseable {
  private final ByteBuffer buffer;
  private Disk.File file;
  private long capacity;
  private long end;
  private int chain;

  /**
   * @param bufferBytes size of the write buffer
   * @param end where the next record begins
   * @param chain the checksum of the record before
   */
  SegmentAppender(int bufferBytes, Disk.File file, long capacity, long end, int chain) {
    this.buffer = ByteBuffer.allocateDirect(bufferBytes);
    this.file = file;
    this.capacity = capacity;
    this.end = end;
    this.chain = chain;
  }

  /** Continues in another file, after the header of that file. */
  void goOnIn(Disk.File next, long nextCapacity, int newChain) {
    file = next;
    capacity = nextCapacity;
    end = SegmentHeader.BYTES;
    chain = newChain;
  }

  /** Whether the segment has space for this many bytes. */
  boolean takes(long bytes) {
    return end + bytes <= capacity;
  }

  /** Whether more than three quarters of the segment are used. */
  boolean isNearlyFull() {
    return end >= capacity - capacity / 4;
  }

  long end() {
    return end;
  }

  int chain() {
    return chain;
  }

  void write(LogRecord record) throws IOException {
    if (record.bytes() > buffer.remaining()) {
      flush();
    }
    if (record.bytes() > buffer.capacity()) {
      ByteBuffer large = ByteBuffer.allocate(record.bytes());
      chain = record.writeTo(large, chain);
      file.write(end, large.flip());
      end += record.bytes();
    } else {
      chain = record.writeTo(buffer, chain);
    }
  }

  /** Writes the buffered records. */
  void flush() throws IOException {
    int length = buffer.flip().remaining();
    if (length > 0) {
      file.write(end, buffer);
    }
    end += length;
    buffer.clear();
  }

  void fsync() throws IOException {
    file.fsync();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}

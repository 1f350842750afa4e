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
  private int lastChecksum;

  /**
   * Creates an appender for an open segment.
   *
   * @param bufferBytes the size of the write buffer
   * @param end the offset of the next record
   * @param lastChecksum the checksum of the previous record
   */
  SegmentAppender(int bufferBytes, Disk.File file, long capacity, long end, int lastChecksum) {
    this.buffer = ByteBuffer.allocateDirect(bufferBytes);
    this.file = file;
    this.capacity = capacity;
    this.end = end;
    this.lastChecksum = lastChecksum;
  }

  /** Continues in another file, after the header of that file. */
  void continueIn(Disk.File next, long nextCapacity, int previousChecksum) {
    file = next;
    capacity = nextCapacity;
    end = SegmentHeader.BYTES;
    lastChecksum = previousChecksum;
  }

  /** Whether the segment has space for this many bytes. */
  boolean hasSpaceFor(long bytes) {
    return end + bytes <= capacity;
  }

  /** Whether more than three quarters of the segment are used. */
  boolean isNearlyFull() {
    return end >= capacity - capacity / 4;
  }

  long end() {
    return end;
  }

  int lastChecksum() {
    return lastChecksum;
  }

  void write(LogRecord record) throws IOException {
    if (record.bytes() > buffer.remaining()) {
      flush();
    }
    if (record.bytes() > buffer.capacity()) {
      ByteBuffer large = ByteBuffer.allocate(record.bytes());
      lastChecksum = record.writeTo(large, lastChecksum);
      file.write(end, large.flip());
      end += record.bytes();
    } else {
      lastChecksum = record.writeTo(buffer, lastChecksum);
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

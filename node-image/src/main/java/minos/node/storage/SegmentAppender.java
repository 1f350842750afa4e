package minos.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import minos.disk.Disk;

/** Appends records, whose checksums form a chain, to the newest segment (file) of the log. */
final class SegmentAppender implements AutoCloseable {
  private final ByteBuffer buffer;
  private Disk.File file;
  private long capacity;
  private long endOffset;
  private int lastChecksum;

  /**
   * Creates an appender for an open segment.
   *
   * @param bufferBytes the size of the write buffer
   * @param endOffset the offset of the next record
   * @param lastChecksum the checksum of the previous record
   */
  SegmentAppender(
      int bufferBytes, Disk.File file, long capacity, long endOffset, int lastChecksum) {
    this.buffer = ByteBuffer.allocateDirect(bufferBytes);
    this.file = file;
    this.capacity = capacity;
    this.endOffset = endOffset;
    this.lastChecksum = lastChecksum;
  }

  /** Switches to a new segment file, right after its header. */
  void switchTo(Disk.File next, long nextCapacity, int previousChecksum) {
    file = next;
    capacity = nextCapacity;
    endOffset = SegmentHeader.BYTES;
    lastChecksum = previousChecksum;
  }

  /** Whether the segment has space for this many bytes. */
  boolean hasSpaceFor(long bytes) {
    return endOffset + bytes <= capacity;
  }

  /** Whether at least three quarters of the segment are used. */
  boolean isNearlyFull() {
    return endOffset >= capacity - capacity / 4;
  }

  /** The offset after the records in the file; buffered ones count only after {@link #flush}. */
  long endOffset() {
    return endOffset;
  }

  int lastChecksum() {
    return lastChecksum;
  }

  void write(LogRecord record) throws IOException {
    if (record.sizeBytes() > buffer.remaining()) {
      flush();
    }
    if (record.sizeBytes() > buffer.capacity()) {
      ByteBuffer largeBuffer = ByteBuffer.allocate(record.sizeBytes());
      lastChecksum = record.writeTo(largeBuffer, lastChecksum);
      file.write(endOffset, largeBuffer.flip());
      endOffset += record.sizeBytes();
    } else {
      lastChecksum = record.writeTo(buffer, lastChecksum);
    }
  }

  /** Writes the buffered records. */
  void flush() throws IOException {
    int length = buffer.flip().remaining();
    if (length > 0) {
      file.write(endOffset, buffer);
    }
    endOffset += length;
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

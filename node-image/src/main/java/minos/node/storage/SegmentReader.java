package minos.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import minos.disk.Disk;
import minos.disk.VolatileDisk;
import minos.raft.Payload;
import minos.raft.StorageRules;

/**
 * Reads one segment (a file of the log) up to its last complete batch, and classifies any later
 * bytes as a torn write or damage.
 *
 * <p>A batch is the records of one fsync, and ends with a trailer record. Each batch is fsynced
 * before the next starts, so only the last batch can be torn. An invalid batch followed by a later
 * batch's trailer is therefore damaged.
 *
 * <p>An invalid last batch with an intact trailer is torn if it has an all-zero sector, and damaged
 * otherwise. Segments start out zero-filled and are written once, so a sector lost to a power
 * failure reads as zeros.
 *
 * <p>Limitation: damage to the last batch looks like a torn write if it zeroes a sector or hits the
 * trailer.
 */
final class SegmentReader {
  private static final int WINDOW_BYTES = 4 << 20;

  /**
   * Compared with file contents to find runs of zeros. Longer than any {@link #window}, even one
   * that holds the largest record.
   */
  private static final byte[] ZEROS = new byte[LogRecord.MAX_PAYLOAD_BYTES + (1 << 10)];

  private final String name;
  private final Disk.File file;
  private final SegmentHeader header;
  private final LogRebuilder rebuilder;
  private final StorageRules rules;
  private final long fileSize;

  /** The part of the file that is in memory, from the offset {@link #windowStart} on. */
  private ByteBuffer window = ByteBuffer.allocate(0);

  private long windowStart;

  private long position = SegmentHeader.BYTES;
  private long intactEnd = SegmentHeader.BYTES;

  SegmentReader(
      String name, Disk.File file, SegmentHeader header, LogRebuilder rebuilder, StorageRules rules)
      throws IOException {
    this.name = name;
    this.file = file;
    this.header = header;
    this.rebuilder = rebuilder;
    this.rules = rules;
    this.fileSize = file.size();
  }

  /**
   * The offset after the last complete batch, even if {@link #scanAndFindNonZeroEnd} has thrown.
   */
  long intactEnd() {
    return intactEnd;
  }

  /**
   * Reads the records of the segment.
   *
   * @return the end offset of a torn write; {@link #intactEnd} if there is none
   * @throws LogCorruptedException if acknowledged data is damaged
   * @throws UnsupportedFormatException if an intact record has an unknown kind
   */
  long scanAndFindNonZeroEnd() throws IOException {
    boolean more = true;
    while (more) {
      more = readNextRecord();
    }
    rebuilder.discardOpenBatch();
    long nonZeroEnd = nonZeroEnd();
    // Look for trailers beyond the first invalid record. They can be recognized there, since
    // they have a checksum of their own.
    for (long offset = position;
        offset < nonZeroEnd && offset + LogRecord.BATCH_END_BYTES <= fileSize;
        offset += LogRecord.ALIGNMENT_BYTES) {
      int inWindow = loadWindow(offset, LogRecord.BATCH_END_BYTES);
      if (LogRecord.isBatchEnd(window, inWindow, header, offset)) {
        // A trailer reuses the term and index fields of a record.
        long batchNumber = LogRecord.term(window, inWindow);
        long batchStart = LogRecord.index(window, inWindow);
        requireTornWrite(batchNumber, batchStart, offset + LogRecord.BATCH_END_BYTES);
      }
    }
    return nonZeroEnd;
  }

  /**
   * Reads the next record.
   *
   * @return whether there was one
   */
  private boolean readNextRecord() throws IOException {
    if (position + LogRecord.HEADER_BYTES > fileSize) {
      return false;
    }
    int headerAt = loadWindow(position, LogRecord.HEADER_BYTES);
    int payloadBytes = LogRecord.payloadBytes(window, headerAt);
    if (payloadBytes < 0
        || payloadBytes > LogRecord.MAX_PAYLOAD_BYTES
        || position + LogRecord.sizeBytes(payloadBytes) > fileSize) {
      return false;
    }
    int at = loadWindow(position, LogRecord.sizeBytes(payloadBytes));
    Optional<LogRecord.Kind> kind = LogRecord.kind(window, at);
    boolean intact = LogRecord.isIntact(window, at, rebuilder.lastRecordChecksum());
    if (intact && kind.isEmpty()) {
      throw new UnsupportedFormatException(
          name,
          "the record at offset " + position + " is of kind " + LogRecord.kindCode(window, at));
    }
    // The rules accept only intact records, unless the server has a planted bug.
    if (kind.isEmpty() || !rules.isRecord(intact)) {
      return false;
    }
    replayRecord(kind.get(), at);
    position += LogRecord.sizeBytes(payloadBytes);
    if (kind.get() == LogRecord.Kind.BATCH_END) {
      intactEnd = position;
    }
    return true;
  }

  private void replayRecord(LogRecord.Kind kind, int at) throws LogCorruptedException {
    long index = LogRecord.index(window, at);
    boolean isTrailer = kind == LogRecord.Kind.BATCH_END;
    // A trailer's index field holds the offset at which its batch begins.
    if (isTrailer && index != intactEnd) {
      throw corrupted(position, "unexpected end of a batch that begins at offset " + index);
    }
    Optional<String> error =
        rebuilder.applyRecord(
            kind,
            LogRecord.term(window, at),
            index,
            isTrailer ? Payload.EMPTY : new Payload(LogRecord.payload(window, at)),
            LogRecord.storedChecksum(window, at));
    if (error.isPresent()) {
      throw corrupted(position, error.get());
    }
  }

  /** The offset after the last non-zero byte, but at least {@link #intactEnd}. */
  private long nonZeroEnd() throws IOException {
    long end = intactEnd;
    for (long from = intactEnd; from < fileSize; from = windowStart + window.capacity()) {
      int start = loadWindow(from, /* length= */ 1);
      byte[] bytes = window.array();
      int endInWindow = bytes.length;
      boolean hasNonZeroByte =
          Arrays.mismatch(bytes, start, endInWindow, ZEROS, 0, endInWindow - start) >= 0;
      if (hasNonZeroByte) {
        while (bytes[endInWindow - 1] == 0) {
          endInWindow--;
        }
        end = windowStart + endInWindow;
      }
    }
    return end;
  }

  /** Throws unless the invalid batch at these offsets is torn, rather than damaged. */
  private void requireTornWrite(long batchNumber, long start, long end) throws IOException {
    boolean followsIntactPart = batchNumber == rebuilder.batchCount() + 1 && start == intactEnd;
    boolean isTorn = followsIntactPart && hasUnwrittenSector(end);
    if (!isTorn) {
      throw corrupted(position, "wrong checksum before the end of batch " + batchNumber);
    }
  }

  /** Whether a sector between the last complete batch and this offset was never written. */
  private boolean hasUnwrittenSector(long end) throws IOException {
    long from = intactEnd;
    while (from < end) {
      long sectorStart = from - from % VolatileDisk.SECTOR_BYTES;
      long to = Math.min(end, sectorStart + VolatileDisk.SECTOR_BYTES);
      // Skip the last sector: it may hold only the trailer, which is intact.
      if (to < end && isZero(from, (int) (to - from))) {
        return true;
      }
      from = to;
    }
    return false;
  }

  private boolean isZero(long offset, int length) throws IOException {
    int at = loadWindow(offset, length);
    return Arrays.mismatch(window.array(), at, at + length, ZEROS, 0, length) < 0;
  }

  /**
   * Loads this byte range into the window.
   *
   * @return the range's position in the window
   */
  private int loadWindow(long offset, int length) throws IOException {
    if (offset < windowStart || offset + length > windowStart + window.capacity()) {
      int readLength = (int) Math.min(fileSize - offset, Math.max(length, WINDOW_BYTES));
      window = ByteBuffer.wrap(file.read(offset, readLength));
      windowStart = offset;
    }
    return (int) (offset - windowStart);
  }

  private LogCorruptedException corrupted(long offset, String reason) {
    return new LogCorruptedException(name, offset, reason);
  }
}

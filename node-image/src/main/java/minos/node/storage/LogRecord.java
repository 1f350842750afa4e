package minos.node.storage;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import minos.raft.Entry;

/**
 * A record of a log segment: length of the payload (4 bytes), CRC32C (4), term and kind (8), index
 * (8), then the payload, padded with zeros to a multiple of 8 bytes. The checksum also covers the
 * checksum of the previous record, so a record is valid only at its position. The records of one
 * fsync form a batch, which ends with a trailer record.
 *
 * @param term the entry's term; for {@link Kind#BATCH_END} the number of the batch
 * @param index the entry's index; for {@link Kind#CUT} the first truncated index; for {@link
 *     Kind#BATCH_END} the offset at which the batch begins
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record LogRecord(Kind kind, long term, long index, byte[] payload) {
  static final int HEADER_BYTES = 24;

  /** The maximum payload length: enough for a command that fills a network frame. */
  static final int MAX_PAYLOAD_BYTES = 17 << 20;

  /** Every record is padded to a multiple of this size. */
  static final int ALIGNMENT_BYTES = 8;

  /** The kind is stored in this many low bits of a long, and the term in the other bits. */
  private static final int KIND_BITS = 8;

  private static final int TRAILER_CHECKSUM_BYTES = 4;

  /** The size of a trailer: the header, and a checksum as its padded payload. */
  static final int BATCH_END_BYTES = HEADER_BYTES + ALIGNMENT_BYTES;

  private static final int CHECKSUM_OFFSET = 4;
  private static final int TERM_AND_KIND_OFFSET = 8;
  private static final int INDEX_OFFSET = 16;

  /** The kinds of records, with their codes in the file. A code must equal its ordinal. */
  enum Kind {
    /** Unused space, which contains zeros and no record. */
    NOTHING(0),
    NO_OP(1),
    COMMAND(2),
    /** Truncates the log from an index on. */
    CUT(3),
    /** The trailer that ends a batch. */
    BATCH_END(4),
    MEMBERSHIP(5);

    private static final Kind[] ALL = values();

    private final long code;

    Kind(long code) {
      this.code = code;
    }

    static Optional<Kind> of(long code) {
      return code > 0 && code < ALL.length ? Optional.of(ALL[(int) code]) : Optional.empty();
    }
  }

  static LogRecord of(Entry entry) {
    Kind kind =
        switch (entry.kind()) {
          case NO_OP -> Kind.NO_OP;
          case COMMAND -> Kind.COMMAND;
          case MEMBERSHIP -> Kind.MEMBERSHIP;
        };
    return new LogRecord(kind, entry.term(), entry.index(), entry.payload().bytes());
  }

  /** Creates a record that removes all entries from this index on. */
  static LogRecord truncation(long index) {
    return new LogRecord(Kind.CUT, /* term= */ 0, index, new byte[0]);
  }

  /**
   * Creates the trailer record of a batch.
   *
   * @param trailerOffset the offset of the trailer itself
   */
  static LogRecord batchEnd(
      SegmentHeader segment, long batchNumber, long batchStart, long trailerOffset) {
    byte[] trailerChecksum =
        ByteBuffer.allocate(TRAILER_CHECKSUM_BYTES)
            .putInt(segment.trailerChecksum(batchNumber, batchStart, trailerOffset))
            .array();
    return new LogRecord(Kind.BATCH_END, batchNumber, batchStart, trailerChecksum);
  }

  int sizeBytes() {
    return sizeBytes(payload.length);
  }

  /** The size of a record with a payload of this length. */
  static int sizeBytes(int payloadBytes) {
    return (HEADER_BYTES + payloadBytes + ALIGNMENT_BYTES - 1) & -ALIGNMENT_BYTES; // rounds up
  }

  /**
   * Appends this record to the buffer.
   *
   * @return its checksum, for the next record
   */
  int writeTo(ByteBuffer buffer, int prevChecksum) {
    int start = buffer.position();
    // The checksum field holds the previous checksum until this record's own is computed.
    buffer.putInt(payload.length).putInt(prevChecksum);
    buffer.putLong(term << KIND_BITS | kind.code).putLong(index).put(payload);
    while (buffer.position() < start + sizeBytes()) {
      buffer.put((byte) 0);
    }
    int checksum = checksum(buffer, start, sizeBytes());
    buffer.putInt(start + CHECKSUM_OFFSET, checksum);
    return checksum;
  }

  static int checksum(ByteBuffer buffer, int start, int length) {
    CRC32C crc = new CRC32C();
    crc.update(buffer.slice(start, length));
    return (int) crc.getValue();
  }

  // Accessors for the record that begins at a given offset of a buffer

  static int payloadBytes(ByteBuffer buffer, int at) {
    return buffer.getInt(at);
  }

  static int storedChecksum(ByteBuffer buffer, int at) {
    return buffer.getInt(at + CHECKSUM_OFFSET);
  }

  /** The record's kind code, even if this build does not know it. */
  static long kindCode(ByteBuffer buffer, int at) {
    return buffer.getLong(at + TERM_AND_KIND_OFFSET) & 0xff;
  }

  static Optional<Kind> kind(ByteBuffer buffer, int at) {
    return Kind.of(kindCode(buffer, at));
  }

  static long term(ByteBuffer buffer, int at) {
    return buffer.getLong(at + TERM_AND_KIND_OFFSET) >>> KIND_BITS;
  }

  static long index(ByteBuffer buffer, int at) {
    return buffer.getLong(at + INDEX_OFFSET);
  }

  static byte[] payload(ByteBuffer buffer, int at) {
    byte[] payload = new byte[payloadBytes(buffer, at)];
    buffer.get(at + HEADER_BYTES, payload);
    return payload;
  }

  /**
   * Whether the record matches its checksum.
   *
   * @param buffer holds the whole record; unchanged afterwards
   */
  static boolean isIntact(ByteBuffer buffer, int at, int prevChecksum) {
    int stored = storedChecksum(buffer, at);
    buffer.putInt(at + CHECKSUM_OFFSET, prevChecksum); // as when writeTo computed the checksum
    int computed = checksum(buffer, at, sizeBytes(payloadBytes(buffer, at)));
    buffer.putInt(at + CHECKSUM_OFFSET, stored);
    return computed == stored;
  }

  /**
   * Whether these bytes are a batch trailer of this segment; the batch itself is not checked. A
   * trailer's checksum covers its offset and file, so a stray copy does not match.
   *
   * @param offset the offset of the bytes in the segment
   */
  static boolean isBatchEnd(ByteBuffer buffer, int at, SegmentHeader segment, long offset) {
    return payloadBytes(buffer, at) == TRAILER_CHECKSUM_BYTES
        && kind(buffer, at).equals(Optional.of(Kind.BATCH_END))
        && buffer.getInt(at + HEADER_BYTES)
            == segment.trailerChecksum(term(buffer, at), index(buffer, at), offset);
  }
}

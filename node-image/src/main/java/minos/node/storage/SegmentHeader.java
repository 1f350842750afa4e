package minos.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import minos.disk.Disk;
import minos.disk.VolatileDisk;
import minos.raft.EntryId;
import minos.raft.NodeId;

/**
 * The header of a segment, which fills its first sector.
 *
 * @param epoch a random id of the server's folder, to recognize foreign files
 * @param number the segment number, from 1
 * @param startsOver whether all earlier segments are obsolete
 * @param base the entry before the segment's first entry
 * @param batches the number of batches before this segment
 * @param prevChecksum the checksum of the last record before this segment
 * @param fileBytes the size of the file, which never shrinks; 0 if unknown
 */
record SegmentHeader(
    long epoch,
    NodeId owner,
    long number,
    boolean startsOver,
    EntryId base,
    long batches,
    int prevChecksum,
    long fileBytes) {
  /** The size of the header: one sector, which a drive writes completely or not at all. */
  static final int BYTES = VolatileDisk.SECTOR_BYTES;

  private static final long MAGIC = 0x4d494e4f534c4f47L; // "MINOSLOG"

  /** The segment format version. Increase it with every new layout, record kind or command kind. */
  private static final int VERSION = 2;

  SegmentHeader withFileBytes(long fileBytes) {
    return new SegmentHeader(
        epoch, owner, number, startsOver, base, batches, prevChecksum, fileBytes);
  }

  byte[] encode() {
    ByteBuffer buffer = VersionedBlock.allocate(BYTES, MAGIC, VERSION);
    buffer.putLong(epoch).putLong(number);
    buffer.put((byte) (startsOver ? 1 : 0)).putLong(base.term()).putLong(base.index());
    buffer.putLong(batches).putInt(prevChecksum);
    VersionedBlock.putName(buffer, owner.name());
    return VersionedBlock.seal(buffer.putLong(fileBytes));
  }

  /**
   * Reads the header of a segment.
   *
   * @param name the file name
   * @return empty if the header is damaged
   * @throws UnsupportedFormatException if the header is intact but has another version
   */
  static Optional<SegmentHeader> read(String name, Disk.File file) throws IOException {
    return file.size() < BYTES
        ? Optional.empty()
        : VersionedBlock.open(name, file.read(0, BYTES), MAGIC, VERSION).map(SegmentHeader::decode);
  }

  private static SegmentHeader decode(ByteBuffer buffer) {
    long epoch = buffer.getLong();
    long number = buffer.getLong();
    boolean startsOver = buffer.get() == 1;
    EntryId base = new EntryId(buffer.getLong(), buffer.getLong());
    long batches = buffer.getLong();
    int prevChecksum = buffer.getInt();
    NodeId owner = new NodeId(VersionedBlock.getName(buffer));
    return new SegmentHeader(
        epoch, owner, number, startsOver, base, batches, prevChecksum, buffer.getLong());
  }

  /** Computes the checksum that identifies the end of a batch at this position. */
  int trailerChecksum(long batch, long start, long end) {
    ByteBuffer buffer = ByteBuffer.allocate(40).putLong(epoch).putLong(number);
    buffer.putLong(batch).putLong(start).putLong(end);
    return VersionedBlock.checksum(buffer.array(), buffer.capacity());
  }
}

package minos.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import minos.disk.Disk;
import minos.disk.VolatileDisk;
import minos.raft.EntryId;
import minos.raft.NodeId;

/**
 * The header of a segment (one file of the log), which fills its first sector.
 *
 * @param folderId a random id of the server's folder, to recognize foreign files
 * @param number the segment number, from 1
 * @param resetsLog whether all earlier segments are obsolete
 * @param base the entry before the segment's first entry
 * @param priorBatches the number of batches (one per fsync) before this segment
 * @param prevChecksum the checksum of the last record before this segment
 * @param fileBytes the size of the file, which never shrinks; 0 if unknown
 */
record SegmentHeader(
    long folderId,
    NodeId owner,
    long number,
    boolean resetsLog,
    EntryId base,
    long priorBatches,
    int prevChecksum,
    long fileBytes) {
  /** The size of the header: one sector, which a drive writes completely or not at all. */
  static final int BYTES = VolatileDisk.SECTOR_BYTES;

  private static final long MAGIC = 0x4d494e4f534c4f47L; // "MINOSLOG"

  /** The segment format version. Increase it with every new layout, record kind or command kind. */
  private static final int VERSION = 2;

  SegmentHeader withFileBytes(long fileBytes) {
    return new SegmentHeader(
        folderId, owner, number, resetsLog, base, priorBatches, prevChecksum, fileBytes);
  }

  byte[] encode() {
    ByteBuffer buffer = VersionedBlock.allocate(BYTES, MAGIC, VERSION);
    buffer.putLong(folderId).putLong(number);
    buffer.put((byte) (resetsLog ? 1 : 0)).putLong(base.term()).putLong(base.index());
    buffer.putLong(priorBatches).putInt(prevChecksum);
    VersionedBlock.putName(buffer, owner.name());
    return VersionedBlock.finishWithChecksum(buffer.putLong(fileBytes));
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
        : VersionedBlock.verifyAndRead(name, file.read(0, BYTES), MAGIC, VERSION)
            .map(SegmentHeader::decode);
  }

  private static SegmentHeader decode(ByteBuffer buffer) {
    long folderId = buffer.getLong();
    long number = buffer.getLong();
    boolean resetsLog = buffer.get() == 1;
    EntryId base = new EntryId(/* term= */ buffer.getLong(), /* index= */ buffer.getLong());
    long priorBatches = buffer.getLong();
    int prevChecksum = buffer.getInt();
    NodeId owner = new NodeId(VersionedBlock.getName(buffer));
    long fileBytes = buffer.getLong();
    return new SegmentHeader(
        folderId, owner, number, resetsLog, base, priorBatches, prevChecksum, fileBytes);
  }

  /** The checksum for a batch's last record; it is valid only in this segment at this offset. */
  int trailerChecksum(long batchNumber, long batchStart, long trailerOffset) {
    ByteBuffer buffer = ByteBuffer.allocate(5 * Long.BYTES).putLong(folderId).putLong(number);
    buffer.putLong(batchNumber).putLong(batchStart).putLong(trailerOffset);
    return VersionedBlock.checksum(buffer.array(), buffer.capacity());
  }
}

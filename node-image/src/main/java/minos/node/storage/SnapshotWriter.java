package minos.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import minos.disk.Disk;
import minos.node.storage.SnapshotStore.SnapshotWriteException;
import minos.raft.SnapshotMetadata;
import minos.wire.MessageCodec;

/**
 * Writes a snapshot file: a header with the metadata and its CRC32C, the state, and a trailer with
 * the length and CRC32C of all preceding bytes. A file without the trailer is invalid.
 *
 * <p>Future versions must keep the header layout (magic number, length, content, checksum), so that
 * a build can tell a newer format from damage.
 */
final class SnapshotWriter implements AutoCloseable {
  /** The magic number of a snapshot; its last character is the format version. */
  static final long MAGIC = 0x4d696e6f73536e32L; // "MinosSn2"

  /** The size of the magic number and of the metadata's length, with which the header begins. */
  static final int PREAMBLE_BYTES = 12;

  static final int HEADER_CRC_BYTES = 4;
  static final int TRAILER_BYTES = 16;
  private static final int TRAILER_MAGIC = 0x456e6421; // "End!"

  private final Disk.File file;
  private final CRC32C checksum = new CRC32C();

  private long size;

  SnapshotWriter(Disk.File file) {
    this.file = file;
  }

  void writeHeader(SnapshotMetadata metadata) throws IOException {
    byte[] bytes = MessageCodec.SNAPSHOT_METADATA.toBytes(metadata);
    ByteBuffer header =
        ByteBuffer.allocate(PREAMBLE_BYTES + bytes.length + HEADER_CRC_BYTES)
            .putLong(MAGIC)
            .putInt(bytes.length)
            .put(bytes);
    header.putInt(VersionedBlock.checksum(header.array(), header.position()));
    append(header.array());
  }

  /**
   * Appends bytes and updates the checksum.
   *
   * @throws SnapshotWriteException if the write fails, for example because the disk is full
   */
  void append(byte[] bytes) throws SnapshotWriteException {
    try {
      file.write(size, bytes);
    } catch (IOException e) {
      throw new SnapshotWriteException(e);
    }
    size += bytes.length;
    checksum.update(bytes);
  }

  void writeTrailer() throws SnapshotWriteException {
    append(trailer((int) checksum.getValue(), size));
  }

  /**
   * Encodes a trailer.
   *
   * @param length the number of bytes before the trailer
   */
  static byte[] trailer(int checksum, long length) {
    return ByteBuffer.allocate(TRAILER_BYTES)
        .putInt(TRAILER_MAGIC)
        .putInt(checksum)
        .putLong(length)
        .array();
  }

  long size() {
    return size;
  }

  void fsync() throws IOException {
    file.fsync();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}

package minos.raft;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A chunk of a snapshot, as sent to a follower.
 *
 * @param offset the offset of its first byte in the snapshot
 * @param last whether it ends the snapshot
 * @param checksum the CRC32C of the other fields
 */
public record SnapshotChunk(long offset, Payload bytes, boolean last, int checksum) {

  public static SnapshotChunk of(long offset, Payload bytes, boolean last) {
    return new SnapshotChunk(offset, bytes, last, checksum(offset, bytes, last));
  }

  /** Whether the chunk matches its checksum. */
  public boolean isIntact() {
    return checksum == checksum(offset, bytes, last);
  }

  /** The offset of the first byte after this chunk. */
  public long endOffset() {
    return offset + bytes.size();
  }

  private static int checksum(long offset, Payload bytes, boolean last) {
    CRC32C crc = new CRC32C();
    crc.update(
        ByteBuffer.allocate(Long.BYTES + 1).putLong(offset).put((byte) (last ? 1 : 0)).flip());
    crc.update(bytes.bytes());
    return (int) crc.getValue();
  }
}

package minos.node.storage;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The layout of a file's header block: magic number (8 bytes), format version (4), content, and a
 * CRC32C of all that (4).
 *
 * <p>The layout never changes, so that a build can tell a newer format from damage.
 */
final class VersionedBlock {
  private static final int CHECKSUM_BYTES = 4;

  private VersionedBlock() {}

  /**
   * Creates a block of this size; the caller adds content, then calls {@link #finishWithChecksum}.
   */
  static ByteBuffer allocate(int bytes, long magic, int version) {
    return ByteBuffer.allocate(bytes).putLong(magic).putInt(version);
  }

  static byte[] finishWithChecksum(ByteBuffer block) {
    byte[] bytes = new byte[block.capacity()];
    block.get(0, bytes);
    int checksumOffset = bytes.length - CHECKSUM_BYTES;
    ByteBuffer.wrap(bytes).putInt(checksumOffset, checksum(bytes, checksumOffset));
    return bytes;
  }

  /**
   * Checks a block and returns its content.
   *
   * @param file the file name, for the message
   * @param supportedVersion the version that this build reads
   * @return the content; empty if the block is damaged or has another magic number
   * @throws UnsupportedFormatException if the block is intact but has another version
   */
  static Optional<ByteBuffer> verifyAndRead(
      String file, byte[] bytes, long magic, int supportedVersion)
      throws UnsupportedFormatException {
    ByteBuffer block = ByteBuffer.wrap(bytes);
    int checksumOffset = bytes.length - CHECKSUM_BYTES;
    if (block.getInt(checksumOffset) != checksum(bytes, checksumOffset)
        || block.getLong() != magic) {
      return Optional.empty();
    }
    int version = block.getInt();
    if (version != supportedVersion) {
      throw new UnsupportedFormatException(file, version, supportedVersion);
    }
    return Optional.of(block);
  }

  /** Computes the CRC32C of the first bytes. */
  static int checksum(byte[] bytes, int length) {
    return LogRecord.checksum(ByteBuffer.wrap(bytes), 0, length);
  }

  static void putName(ByteBuffer buffer, String name) {
    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
    buffer.putInt(bytes.length).put(bytes);
  }

  static String getName(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.getInt()];
    buffer.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}

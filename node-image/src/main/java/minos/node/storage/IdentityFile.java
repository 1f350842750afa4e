package minos.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import minos.disk.Disk;
import minos.disk.VolatileDisk;
import minos.raft.Member;

/**
 * Stores the server's incarnation: a random id generated on first start with an empty disk. A wiped
 * disk gets a new id, so peers notice that the server has lost its state.
 */
public final class IdentityFile {
  /** The name of the file. */
  public static final String FILE = "identity";

  private static final int FILE_BYTES = Long.BYTES + Integer.BYTES; // incarnation, checksum

  /**
   * Identifies a file of a future version, which would be a {@link VersionedBlock} with this magic
   * number. Version 1, which this build writes, has no magic number.
   */
  private static final long MAGIC = 0x4d494e4f5349444eL; // "MINOSIDN"

  private static final int VERSION = 1;

  private IdentityFile() {}

  /**
   * Reads the incarnation, creating the file if needed; a new file is durable after the next {@link
   * Disk#fsyncFolder}. A damaged file is replaced. That is safe, since peers ignore a server whose
   * incarnation has changed.
   *
   * @param randomNumber a random number for a new file
   */
  public static long readOrCreate(Disk disk, long randomNumber) throws IOException {
    try (Disk.File file = disk.open(FILE)) {
      Optional<Long> stored =
          file.size() < FILE_BYTES ? Optional.empty() : decode(file.read(0, FILE_BYTES));
      if (stored.isPresent()) {
        return stored.get();
      }
      long incarnation =
          randomNumber == Member.UNKNOWN_INCARNATION ? 1 : randomNumber; // UNKNOWN is reserved
      file.truncate(0);
      file.write(0, encode(incarnation));
      file.fsync();
      return incarnation;
    }
  }

  /**
   * Checks the format version of the file.
   *
   * @throws UnsupportedFormatException if the file is intact but has another version
   */
  static void requireSupported(Disk.File file) throws IOException {
    boolean mayBeVersionedBlock =
        file.size() > FILE_BYTES && file.size() <= VolatileDisk.SECTOR_BYTES;
    if (mayBeVersionedBlock) {
      // Called only to throw for an intact block of another version.
      Optional<ByteBuffer> ignored =
          VersionedBlock.verifyAndRead(FILE, file.read(0, (int) file.size()), MAGIC, VERSION);
    }
  }

  private static byte[] encode(long incarnation) {
    byte[] bytes = ByteBuffer.allocate(FILE_BYTES).putLong(incarnation).array();
    ByteBuffer.wrap(bytes).putInt(Long.BYTES, VersionedBlock.checksum(bytes, Long.BYTES));
    return bytes;
  }

  private static Optional<Long> decode(byte[] bytes) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    long incarnation = buffer.getLong();
    boolean isIntact = buffer.getInt() == VersionedBlock.checksum(bytes, Long.BYTES);
    return isIntact && incarnation != Member.UNKNOWN_INCARNATION
        ? Optional.of(incarnation)
        : Optional.empty();
  }
}

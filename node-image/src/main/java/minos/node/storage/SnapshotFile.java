package minos.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import minos.bytes.Decoder;
import minos.bytes.MalformedBytesException;
import minos.disk.Disk;
import minos.raft.SnapshotMetadata;
import minos.wire.MessageCodec;

/** Reads a complete snapshot from disk. */
public final class SnapshotFile implements AutoCloseable {
  private static final int CHUNK_BYTES = 1 << 18;
  private static final int SUPPORTED_VERSION = version(SnapshotWriter.MAGIC);

  /** Receives the snapshot's state in chunks. */
  public interface Sink {
    void add(byte[] chunk) throws IOException;
  }

  private final String name;
  private final Disk.File file;
  private final SnapshotMetadata metadata;
  private final long size;
  private final long stateOffset;

  private SnapshotFile(String name, Disk.File file) throws IOException {
    this.name = name;
    this.file = file;
    this.size = file.size();
    ByteBuffer header = ByteBuffer.wrap(read(0, SnapshotWriter.PREAMBLE_BYTES));
    long magic = header.remaining() == SnapshotWriter.PREAMBLE_BYTES ? header.getLong() : 0;
    int version = version(magic);
    boolean isSnapshot = version > 0;
    if (isSnapshot && version < SUPPORTED_VERSION) {
      // Older versions have no header checksum, so they are rejected at once. Newer versions are
      // rejected in readMetadata, once the checksum has ruled out damage.
      throw new UnsupportedFormatException(name, version, SUPPORTED_VERSION);
    }
    int metadataBytes = isSnapshot ? header.getInt() : -1;
    this.stateOffset =
        SnapshotWriter.PREAMBLE_BYTES + (long) metadataBytes + SnapshotWriter.HEADER_CRC_BYTES;
    if (metadataBytes < 0 || stateOffset + SnapshotWriter.TRAILER_BYTES > size) {
      throw new SnapshotCorruptedException(
          name, "damaged header", /* metadata= */ Optional.empty());
    }
    this.metadata = readMetadata(metadataBytes, version);
  }

  /**
   * The format version, which is the last character of the magic number (2 in "MinosSn2"); 0 if the
   * file is not a snapshot.
   */
  private static int version(long magic) {
    boolean isSnapshot = magic >>> Byte.SIZE == SnapshotWriter.MAGIC >>> Byte.SIZE;
    return isSnapshot ? Math.max(0, (int) (magic & 0xff) - '0') : 0;
  }

  private SnapshotMetadata readMetadata(int metadataBytes, int version) throws IOException {
    byte[] header = read(0, (int) stateOffset);
    int checksumOffset = header.length - SnapshotWriter.HEADER_CRC_BYTES;
    int storedChecksum = ByteBuffer.wrap(header).getInt(checksumOffset);
    if (VersionedBlock.checksum(header, checksumOffset) != storedChecksum) {
      throw new SnapshotCorruptedException(name, "wrong checksum of the header", Optional.empty());
    }
    if (version > SUPPORTED_VERSION) {
      throw new UnsupportedFormatException(name, version, SUPPORTED_VERSION);
    }
    try {
      return MessageCodec.SNAPSHOT_METADATA.decode(
          new Decoder(read(SnapshotWriter.PREAMBLE_BYTES, metadataBytes)));
    } catch (MalformedBytesException e) {
      throw new SnapshotCorruptedException(name, "its header " + e.getMessage(), Optional.empty());
    }
  }

  /**
   * Opens a snapshot and reads its header.
   *
   * @throws SnapshotCorruptedException if the header is damaged
   * @throws UnsupportedFormatException if it is intact but has another version
   */
  static SnapshotFile open(Disk disk, String name) throws IOException {
    Disk.File file = disk.open(name);
    try {
      return new SnapshotFile(name, file);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  public SnapshotMetadata metadata() {
    return metadata;
  }

  /** Size of the file in bytes. */
  public long size() {
    return size;
  }

  /** Reads bytes of the file; returns fewer at its end. */
  public byte[] read(long offset, int length) throws IOException {
    int available = (int) Math.clamp(size - offset, 0L, (long) length);
    return available == 0 ? new byte[0] : file.read(offset, available);
  }

  /** The first bytes of the state; fewer at the end of the file. */
  byte[] readStatePrefix(int length) throws IOException {
    return read(stateOffset, length);
  }

  /**
   * Reads the whole state.
   *
   * @throws SnapshotCorruptedException if the checksum is wrong; then discard what the sink
   *     received
   */
  public void readState(Sink sink) throws IOException {
    long trailerOffset = size - SnapshotWriter.TRAILER_BYTES;
    CRC32C checksum = new CRC32C();
    checksum.update(read(0, (int) stateOffset));
    long offset = stateOffset;
    while (offset < trailerOffset) {
      byte[] chunk = read(offset, (int) Math.min(CHUNK_BYTES, trailerOffset - offset));
      checksum.update(chunk);
      sink.add(chunk);
      offset += chunk.length;
    }
    byte[] trailer = read(trailerOffset, SnapshotWriter.TRAILER_BYTES);
    if (!Arrays.equals(trailer, SnapshotWriter.trailer((int) checksum.getValue(), trailerOffset))) {
      throw new SnapshotCorruptedException(name, "wrong checksum", Optional.of(metadata));
    }
  }

  /**
   * Checks the checksum of the whole file.
   *
   * @throws SnapshotCorruptedException if it is damaged
   */
  public void verify() throws IOException {
    readState(chunk -> {});
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}

package minos.fault.inject;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.StoredFiles;
import minos.fault.FileCorruption;
import minos.fault.NodeChange;
import minos.generate.Seed;

/**
 * A file that had a bit flipped, was truncated, or was reverted to an older copy. Holds the data
 * needed to restore it.
 *
 * @param originalBytes the original bytes, starting at {@code position}
 * @param damagedContent the whole content of the damaged file
 * @param evidence a description of the damage, confirmed by reading the file back
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record DamagedFile(
    String file,
    boolean isFlippedBit,
    int position,
    byte[] originalBytes,
    byte[] damagedContent,
    String evidence) {
  private static final int SECTOR_BYTES = 512;

  /**
   * Bit flips avoid this many final bytes of a log: a store cannot tell damage there from a torn,
   * unacknowledged write.
   */
  private static final int PROTECTED_LOG_TAIL_BYTES = SECTOR_BYTES;

  /**
   * Picks a file and its damage: either a bit flip, or the loss of up to half of its written bytes
   * at the end. Empty if no file has enough data.
   */
  static Optional<NodeChange> choose(StoredFiles files, FileCorruption corruption, Seed seed)
      throws FaultNotInjected {
    Map<String, Integer> corruptible = corruptibleBytes(files, corruption);
    if (corruptible.isEmpty()) {
      return Optional.empty();
    }
    String name = seed.pick(List.copyOf(corruptible.keySet()));
    int length = Objects.requireNonNull(corruptible.get(name));
    Seed offsetSeed = seed.child("where");
    if (corruption.flipsBit()) {
      return Optional.of(
          new NodeChange.FlippedBit(
              name, offsetSeed.below(length), seed.child("bit").below(Byte.SIZE)));
    }
    int removedBytes = 1 + offsetSeed.below((length + 1) / 2);
    return Optional.of(new NodeChange.TruncatedFile(name, length - removedBytes));
  }

  /** The number of corruptible bytes, by file name. */
  private static Map<String, Integer> corruptibleBytes(StoredFiles files, FileCorruption corruption)
      throws FaultNotInjected {
    Map<String, Integer> corruptible = new LinkedHashMap<>();
    for (String name : files.list(corruption.fileKind())) {
      int lengthWithoutPadding = StoredFiles.written(files.read(name));
      int protectedTailBytes = corruption == FileCorruption.FLIP_LOG ? PROTECTED_LOG_TAIL_BYTES : 0;
      int bytes = lengthWithoutPadding - protectedTailBytes;
      if (bytes > 0) {
        corruptible.put(name, bytes);
      }
    }
    return corruptible;
  }

  /** Damages a file of a node that is down. */
  static DamagedFile damage(Node node, StoredFiles files, NodeChange change)
      throws FaultNotInjected {
    if (change instanceof NodeChange.FlippedBit(String name, long offset, int bit)) {
      return flip(
          node, files, name, Math.clamp(offset, 0, Integer.MAX_VALUE), /* mask= */ 1 << bit);
    }
    if (change instanceof NodeChange.TruncatedFile(String name, long size)) {
      return truncate(node, files, name, Math.clamp(size, 0, Integer.MAX_VALUE));
    }
    throw change.unsupportedError();
  }

  private static DamagedFile truncate(Node node, StoredFiles files, String name, int size)
      throws FaultNotInjected {
    byte[] before = read(node, files, name);
    require(size < before.length, node, name + " is too short to be cut to " + size + " bytes");
    files.truncate(name, size);
    int newSize = files.read(name).length;
    require(newSize == size, node, name + " has " + newSize + " bytes, not " + size);
    return new DamagedFile(
        name,
        /* isFlippedBit= */ false,
        size,
        Arrays.copyOfRange(before, size, before.length),
        Arrays.copyOf(before, size),
        "%s cut from %d to %d bytes".formatted(name, before.length, newSize));
  }

  static DamagedFile revert(Node node, StoredFiles files, String name, byte[] older)
      throws FaultNotInjected {
    byte[] before = files.read(name);
    files.write(name, 0, older);
    files.truncate(name, older.length);
    require(Arrays.equals(older, files.read(name)), node, name + " is not its older copy");
    return new DamagedFile(
        name,
        /* isFlippedBit= */ false,
        /* position= */ 0,
        before,
        older,
        "%s of %d bytes replaced by its older copy of %d, which differs from byte %d on"
            .formatted(name, before.length, older.length, Arrays.mismatch(before, older)));
  }

  private static DamagedFile flip(Node node, StoredFiles files, String name, int offset, int mask)
      throws FaultNotInjected {
    byte[] before = read(node, files, name);
    require(offset < before.length, node, name + " has no byte at " + offset);
    byte original = before[offset];
    byte flipped = (byte) (original ^ mask);
    byte[] damagedContent = before.clone();
    damagedContent[offset] = flipped;
    files.write(name, offset, new byte[] {flipped});
    byte readBack = files.read(name)[offset];
    require(readBack == flipped, node, name + " at " + offset + " is still " + hex(readBack));
    return new DamagedFile(
        name,
        /* isFlippedBit= */ true,
        offset,
        new byte[] {original},
        damagedContent,
        "%s at %d: %s became %s".formatted(name, offset, hex(original), hex(readBack)));
  }

  private static void require(boolean condition, Node node, String message)
      throws FaultNotInjected {
    if (!condition) {
      throw new FaultNotInjected(node.name() + ": " + message);
    }
  }

  private static String hex(byte value) {
    return HexFormat.of().toHexDigits(value);
  }

  private static boolean isLogOrSnapshot(StoredFiles files, String name) throws FaultNotInjected {
    for (StoredFiles.Kind kind : StoredFiles.Kind.values()) {
      if (files.list(kind).contains(name)) {
        return true;
      }
    }
    return false;
  }

  /** Reads a log or a snapshot. Rejects other files, since a fault script may name any file. */
  private static byte[] read(Node node, StoredFiles files, String name) throws FaultNotInjected {
    require(isLogOrSnapshot(files, name), node, name + " is not one of its logs or snapshots");
    return files.read(name);
  }

  /**
   * Whether the file is unchanged since it was damaged; for a flipped bit, only a sector around it
   * is compared.
   */
  private boolean isUntouched(StoredFiles files) throws FaultNotInjected {
    if (!isLogOrSnapshot(files, file)) {
      return false;
    }
    byte[] current = files.read(file);
    int from = Math.max(0, position - SECTOR_BYTES / 2);
    int to = Math.min(damagedContent.length, from + SECTOR_BYTES);
    return isFlippedBit()
        ? to <= current.length && Arrays.equals(current, from, to, damagedContent, from, to)
        : Arrays.equals(current, damagedContent);
  }

  /**
   * Restores the original bytes. If the server has since changed the file, returns false without
   * writing, to avoid new damage.
   */
  boolean restore(StoredFiles files) throws FaultNotInjected {
    boolean isUntouched = isUntouched(files);
    if (isUntouched) {
      files.write(file, position, originalBytes);
      if (!isFlippedBit) {
        files.truncate(file, position + (long) originalBytes.length);
      }
    }
    return isUntouched;
  }
}

package minos.host.disk;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Block checksums of a folder's files at one moment. Used to count the bytes that a server wrote,
 * and the bytes lost in a power loss. File sizes are not enough, since stores preallocate files.
 */
record DiskContent(Map<Path, Checksums> files) {
  static final DiskContent EMPTY = new DiskContent(Map.of());

  private static final int BLOCK_BYTES = 512;
  private static final int BLOCKS_PER_READ = 256;
  private static final byte[] ZEROS = new byte[BLOCK_BYTES];

  /** The checksum of a block that has only zeros, or is beyond the end of its file. */
  private static final int BLANK = 0;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Checksums(long size, int[] blocks) {
    private static final Checksums NONE = new Checksums(0, new int[0]);

    int checksumAt(int block) {
      return block < blocks.length ? blocks[block] : BLANK;
    }

    long lengthOf(int block) {
      return Math.clamp(size - (long) block * BLOCK_BYTES, 0, BLOCK_BYTES);
    }
  }

  /** Reads a folder while its server may be running; files that vanish meanwhile are left out. */
  static DiskContent scanFolder(Path folder) {
    Map<Path, Checksums> files = new HashMap<>();
    scan(folder, files);
    return new DiskContent(files);
  }

  private static void scan(Path path, Map<Path, Checksums> files) {
    try {
      if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        try (Stream<Path> entries = Files.list(path)) {
          entries.forEach(entry -> scan(entry, files));
        }
      } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
          && !LoopDisk.isMinosFile(path)) {
        files.put(path, read(path));
      }
    } catch (IOException | UncheckedIOException e) {
      // The server has removed the file, or a fault has shut the disk down.
    }
  }

  private static Checksums read(Path file) throws IOException {
    IntStream.Builder blocks = IntStream.builder();
    byte[] buffer = new byte[BLOCK_BYTES * BLOCKS_PER_READ];
    long size = 0;
    try (InputStream in = Files.newInputStream(file)) {
      int length;
      do {
        length = in.readNBytes(buffer, 0, buffer.length);
        for (int from = 0; from < length; from += BLOCK_BYTES) {
          blocks.add(checksum(buffer, from, Math.min(BLOCK_BYTES, length - from)));
        }
        size += length;
      } while (length == buffer.length);
    }
    return new Checksums(size, blocks.build().toArray());
  }

  private static int checksum(byte[] buffer, int from, int length) {
    if (Arrays.equals(buffer, from, from + length, ZEROS, 0, length)) {
      return BLANK;
    }
    CRC32C sum = new CRC32C();
    sum.update(buffer, from, length);
    return (int) sum.getValue();
  }

  /** The number of bytes in non-blank blocks that differ from the baseline. */
  long bytesWrittenSince(DiskContent baseline) {
    return sumOverBlocks((path, block) -> {
      Checksums current = checksumsOf(path);
      int checksum = current.checksumAt(block);
      boolean isWritten =
          checksum != BLANK && checksum != baseline.checksumsOf(path).checksumAt(block);
      return isWritten ? current.lengthOf(block) : 0;
    });
  }

  /**
   * Counts the bytes of this scan that, in the {@code later} scan, are missing or have reverted to
   * the earlier {@code baseline} scan. Other differences do not count, since the server may have
   * overwritten a block between the scans.
   */
  long lostBytes(DiskContent later, DiskContent baseline) {
    return sumOverBlocks((path, block) -> {
      Checksums current = checksumsOf(path);
      Checksums remaining = later.checksumsOf(path);
      if (current.checksumAt(block) == BLANK
          || current.checksumAt(block) == remaining.checksumAt(block)) {
        return 0;
      }
      boolean isGone =
          remaining.checksumAt(block) == BLANK
              || remaining.checksumAt(block) == baseline.checksumsOf(path).checksumAt(block);
      long truncatedBytes = Math.max(0, current.lengthOf(block) - remaining.lengthOf(block));
      return isGone ? current.lengthOf(block) : truncatedBytes;
    });
  }

  private Checksums checksumsOf(Path path) {
    return files.getOrDefault(path, Checksums.NONE);
  }

  private long sumOverBlocks(ToLongBiFunction<Path, Integer> bytesOfBlock) {
    return files.keySet().stream()
        .flatMapToLong(path ->
            IntStream.range(0, checksumsOf(path).blocks.length)
                .mapToLong(block -> bytesOfBlock.applyAsLong(path, block)))
        .sum();
  }
}

package minos.host.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.cluster.StoredFiles;
import minos.time.WallClock;

/**
 * A copy of a disk's files from just before a power loss, used to partly restore their lost tails
 * (torn writes). Only lost bytes are restored, so a store that syncs before acknowledging must
 * survive this.
 */
record UnsyncedTails(Map<Path, byte[]> files) {
  private static final int PAGE_BYTES = 4096;
  private static final long FILE_BYTES_MAX = 128L << 20;

  /** Older changes cannot be lost, because the kernel has already written them to disk. */
  private static final Duration MAX_UNSYNCED_AGE = Duration.ofSeconds(40);

  /**
   * Copies the recently modified files.
   *
   * @param folder a data folder whose server is not running at the moment
   */
  static UnsyncedTails snapshotOf(Path folder) throws FaultNotInjected {
    Instant cutoff = WallClock.now().minus(MAX_UNSYNCED_AGE);
    Map<Path, byte[]> files = new TreeMap<>();
    try (Stream<Path> recentFiles =
        Files.find(
            folder,
            /* maxDepth= */ Integer.MAX_VALUE,
            (file, attributes) ->
                attributes.isRegularFile()
                    && attributes.size() <= FILE_BYTES_MAX
                    && attributes.lastModifiedTime().toInstant().isAfter(cutoff))) {
      for (Path file : recentFiles.toList()) {
        files.put(folder.relativize(file), Files.readAllBytes(file));
      }
    } catch (IOException | UncheckedIOException e) {
      throw new FaultNotInjected("cannot read the files in " + folder + ": " + e.getMessage(), e);
    }
    return new UnsyncedTails(files);
  }

  /**
   * Restores a part of the lost tails.
   *
   * @param folder the data folder after the power loss
   * @return the number of restored bytes
   */
  long restorePartly(Path folder) throws FaultNotInjected {
    long restoredBytes = 0;
    for (Map.Entry<Path, byte[]> entry : files.entrySet()) {
      Path file = folder.resolve(entry.getKey());
      try {
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          restoredBytes += restorePartly(file, entry.getValue());
        }
      } catch (IOException e) {
        throw new FaultNotInjected("cannot tear " + entry.getKey() + ": " + e.getMessage(), e);
      }
    }
    return restoredBytes;
  }

  private static int restorePartly(Path file, byte[] before) throws IOException {
    byte[] after = Files.readAllBytes(file);
    // Both lengths leave out the zeros at the end of a preallocated file.
    int keptBytes = StoredFiles.written(after);
    int lostBytes = StoredFiles.written(before) - keptBytes;
    if (lostBytes < 2 || !Arrays.equals(before, 0, keptBytes, after, 0, keptBytes)) {
      return 0; // too little was lost to tear, or the loss is not confined to the tail
    }
    // Linux writes whole pages, so a torn write ends at a page boundary within the lost bytes.
    int firstLostPage = keptBytes / PAGE_BYTES;
    int lastLostPage = (keptBytes + lostBytes - 1) / PAGE_BYTES;
    int pageBoundaries = lastLostPage - firstLostPage;
    if (pageBoundaries == 0) {
      return 0;
    }
    // A hash of the lost bytes picks the boundary, in place of a random number.
    int hash = Arrays.hashCode(Arrays.copyOfRange(before, keptBytes, keptBytes + lostBytes));
    int lastRestoredPage = firstLostPage + Math.floorMod(hash, pageBoundaries);
    int restoredLength = (lastRestoredPage + 1) * PAGE_BYTES - keptBytes;
    try (RandomAccessFile torn = new RandomAccessFile(file.toFile(), "rw")) {
      torn.seek(keptBytes);
      torn.write(before, keptBytes, restoredLength);
    }
    return restoredLength;
  }
}

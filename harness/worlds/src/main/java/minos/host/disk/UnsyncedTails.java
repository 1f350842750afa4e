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
 * The files of a disk just before a power loss, to give some of them back a part of what they have
 * lost at their ends. Only bytes that the loss really took return, so a store that syncs before it
 * acknowledges must survive this.
 */
record UnsyncedTails(Map<Path, byte[]> files) {
  private static final int PAGE = 4096;
  private static final long FILE_BYTES_MAX = 128L << 20;

  /** The kernel writes older changes to the disk by itself. */
  private static final Duration UNSYNCED_MAX = Duration.ofSeconds(40);

  /**
   * @param folder whose server does not run now
   */
  static UnsyncedTails of(Path folder) throws FaultNotInjected {
    Instant recently = WallClock.now().minus(UNSYNCED_MAX);
    Map<Path, byte[]> files = new TreeMap<>();
    try (Stream<Path> all =
        Files.find(
            folder,
            Integer.MAX_VALUE,
            (file, facts) ->
                facts.isRegularFile()
                    && facts.size() <= FILE_BYTES_MAX
                    && facts.lastModifiedTime().toInstant().isAfter(recently))) {
      for (Path file : all.toList()) {
        files.put(folder.relativize(file), Files.readAllBytes(file));
      }
    } catch (IOException | UncheckedIOException e) {
      throw new FaultNotInjected("cannot read the files in " + folder + ": " + e.getMessage(), e);
    }
    return new UnsyncedTails(files);
  }

  /**
   * @param folder after the power loss
   * @return the number of bytes that have returned
   */
  long tear(Path folder) throws FaultNotInjected {
    long returned = 0;
    for (Map.Entry<Path, byte[]> each : files.entrySet()) {
      Path file = folder.resolve(each.getKey());
      try {
        returned +=
            Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) ? tear(file, each.getValue()) : 0;
      } catch (IOException e) {
        throw new FaultNotInjected("cannot tear " + each.getKey() + ": " + e.getMessage(), e);
      }
    }
    return returned;
  }

  private static int tear(Path file, byte[] before) throws IOException {
    byte[] after = Files.readAllBytes(file);
    int kept = StoredFiles.written(after);
    int lost = StoredFiles.written(before) - kept;
    if (lost < 2 || !Arrays.equals(before, 0, kept, after, 0, kept)) {
      return 0; // it has lost nothing, or not only its end
    }
    // Linux writes whole pages.
    int boundaries = (kept + lost - 1) / PAGE - kept / PAGE;
    if (boundaries == 0) {
      return 0;
    }
    int drawn =
        Math.floorMod(Arrays.hashCode(Arrays.copyOfRange(before, kept, kept + lost)), boundaries);
    int part = (kept / PAGE + 1 + drawn) * PAGE - kept;
    try (RandomAccessFile torn = new RandomAccessFile(file.toFile(), "rw")) {
      torn.seek(kept);
      torn.write(before, kept, part);
    }
    return part;
  }
}

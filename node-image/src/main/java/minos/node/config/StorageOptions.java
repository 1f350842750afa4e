package minos.node.config;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.node.storage.DurableLog;
import minos.raft.CompactionSettings;

/**
 * Options of a server's storage.
 *
 * @param folder the data folder
 * @param diskKind what a kill does to writes without an fsync
 * @param segmentBytes the size of each log file (segment)
 */
public record StorageOptions(
    Path folder, Kind diskKind, CompactionSettings compaction, int segmentBytes) {
  /** Matches a size such as {@code 65536} or {@code 64k}. */
  private static final Pattern SIZE = Pattern.compile("([0-9]{1,9})([kmg]?)");

  private static final Map<String, Long> BYTES_PER_UNIT =
      Map.of("", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30);

  private static final long SEGMENT_MIN = 64 << 10;
  private static final long SEGMENT_MAX = 1 << 30;

  /** What {@code kill -9} does to writes without an fsync. */
  public enum Kind {
    /** The writes survive in the operating system's page cache. */
    REAL,

    /** The writes are lost, as in a power failure. */
    VOLATILE,

    /**
     * The writes are lost except for random sectors, as if power failed while they were written.
     */
    TORN
  }

  static StorageOptions of(CommandLineFlags flags) {
    Path data = CommandLineFlags.path("--data", flags.requiredValue("--data"));
    CompactionSettings defaults = CompactionSettings.DEFAULT;
    long snapshotAfterBytes = parseSize("--snapshot-after", flags, defaults.thresholdBytes());
    long keepLogBytes =
        parseSize("--keep-log", flags, Math.min(defaults.retainedBytes(), snapshotAfterBytes));
    if (snapshotAfterBytes < 1) {
      throw new IllegalArgumentException("--snapshot-after 0: must be at least 1");
    }
    return new StorageOptions(
        data,
        Kind.valueOf(flags.choice("--disk", "real", "volatile", "torn").toUpperCase(Locale.ROOT)),
        new CompactionSettings(snapshotAfterBytes, keepLogBytes, defaults.chunkBytes()),
        checkedSegmentBytes(parseSize("--segment", flags, DurableLog.SEGMENT_BYTES)));
  }

  private static int checkedSegmentBytes(long bytes) {
    if (bytes < SEGMENT_MIN || bytes > SEGMENT_MAX) {
      throw new IllegalArgumentException("--segment " + bytes + ": must be 64k to 1g");
    }
    return (int) bytes;
  }

  private static long parseSize(String option, CommandLineFlags flags, long defaultBytes) {
    return flags.singleValue(option).map(text -> parseSize(option, text)).orElse(defaultBytes);
  }

  private static long parseSize(String option, String text) {
    Matcher matcher = SIZE.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          option + ": '" + text + "' is not a size such as 65536, 64k, 64m or 1g");
    }
    long amount = Long.parseLong(matcher.group(1));
    String unit = matcher.group(2);
    return amount * BYTES_PER_UNIT.getOrDefault(unit, 1L);
  }
}

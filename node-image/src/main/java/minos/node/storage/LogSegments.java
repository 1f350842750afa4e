package minos.node.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.disk.Disk;
import minos.raft.StorageRules;

/**
 * A log's segment files, plus a spare file preallocated for the next segment. The spare is
 * zero-filled and fsynced. This detects a full disk early, and speeds up fsyncs because the file
 * length never changes.
 *
 * <p>{@link #preallocate} may run on a different thread from the one that writes the log.
 */
public final class LogSegments {
  static final String SPARE_FILE = "spare";
  static final String TEMP_FILE = "segment.new";
  public static final String PREFIX = "log-";
  private static final Pattern NAME_PATTERN = Pattern.compile(PREFIX + "([0-9]{10})");
  private static final int CHUNK_BYTES = 256 << 10;

  /** Segments start at 1/16 of the maximum size, and double until they reach it. */
  private static final int FIRST_SEGMENT_DIVISOR = 16;

  /** Later segments simply get the maximum size, since further doubling could overflow. */
  private static final int LAST_DOUBLED_SEGMENT = 16;

  private final Disk disk;
  private final int maxBytes;
  private final StorageRules rules;
  private final Consumer<String> logger;

  /** Size of the spare; 0 if there is none. */
  private long spareBytes;

  private long nextNumber = 1;
  private boolean diskFull;

  /**
   * Manages the segments on a disk.
   *
   * @param maxBytes the maximum size of a segment, unless the records of a single fsync are larger
   */
  LogSegments(Disk disk, int maxBytes, StorageRules rules, Consumer<String> logger) {
    this.logger = logger;
    this.disk = disk;
    this.maxBytes = maxBytes;
    this.rules = rules;
  }

  public static String fileName(long number) {
    return PREFIX + "%010d".formatted(number);
  }

  static boolean isSegment(String name) {
    return NAME_PATTERN.matcher(name).matches();
  }

  /** The names of all segments by number. */
  SortedMap<Long, String> namesByNumber() throws IOException {
    SortedMap<Long, String> names = new TreeMap<>();
    for (String name : disk.names()) {
      Matcher matcher = NAME_PATTERN.matcher(name);
      if (matcher.matches()) {
        names.put(Long.parseLong(matcher.group(1)), name);
      }
    }
    return names;
  }

  /** The size of the segment with this number. */
  long capacity(long number) {
    long firstSegmentBytes = Math.max(SegmentHeader.BYTES, maxBytes / FIRST_SEGMENT_DIVISOR);
    return number > LAST_DOUBLED_SEGMENT
        ? maxBytes
        : Math.min(maxBytes, firstSegmentBytes << (number - 1));
  }

  /** Sets the number of the next segment. */
  synchronized void setNextNumber(long number) {
    nextNumber = number;
  }

  synchronized boolean isSpareReady() {
    return spareBytes > 0;
  }

  /**
   * Allocates the spare file if there is none, which may take long.
   *
   * @param betweenChunks runs after each chunk of the file is written, so that the disk can serve
   *     other writes
   * @return the reason if there is no space for the file
   * @throws IOException if an fsync fails; do not retry
   */
  Optional<String> preallocate(Runnable betweenChunks) throws IOException {
    if (isSpareReady()) {
      return Optional.empty();
    }
    long capacityBytes = nextCapacity();
    disk.delete(SPARE_FILE);
    Optional<String> allocationError = zeroFillSpare(capacityBytes, betweenChunks);
    if (allocationError.isPresent()) {
      disk.delete(SPARE_FILE);
    }
    disk.fsyncFolder();
    recordAllocation(allocationError, capacityBytes);
    return allocationError;
  }

  private synchronized void recordAllocation(Optional<String> allocationError, long capacityBytes) {
    spareBytes = allocationError.isPresent() ? 0 : capacityBytes;
    if (diskFull != allocationError.isPresent()) {
      diskFull = allocationError.isPresent();
      logger.accept(
          allocationError
              .map(why ->
                  SPARE_FILE
                      + ": no disk space for "
                      + capacityBytes
                      + " bytes ("
                      + why
                      + "); a leader rejects writes until there is enough")
              .orElse(SPARE_FILE + ": disk space is available again"));
    }
  }

  /** Whether the last attempt to allocate a segment failed for lack of space. */
  synchronized boolean isDiskFull() {
    return diskFull;
  }

  private synchronized long nextCapacity() {
    return capacity(nextNumber);
  }

  /** Returns the error message if a write fails; empty on success. */
  private Optional<String> zeroFillSpare(long capacityBytes, Runnable betweenChunks)
      throws IOException {
    try (Disk.File spare = disk.open(SPARE_FILE)) {
      for (long at = 0; at < capacityBytes; at += CHUNK_BYTES) {
        ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, capacityBytes - at));
        try {
          spare.write(at, zeros);
        } catch (IOException e) {
          return Optional.of(String.valueOf(e.getMessage()));
        }
        spare.fsync();
        betweenChunks.run();
      }
    }
    return Optional.empty();
  }

  /**
   * Creates the next segment; the file is durable when this returns. Its header records its length,
   * which never changes, so that truncation is noticed.
   *
   * @param requiredBytes the bytes needed for records; a shorter spare is extended
   */
  synchronized Disk.File createSegment(SegmentHeader header, long requiredBytes)
      throws IOException {
    String tempName = isSpareReady() ? SPARE_FILE : TEMP_FILE;
    if (!isSpareReady()) {
      disk.delete(TEMP_FILE);
    }
    long bytes = Math.max(spareBytes, SegmentHeader.BYTES + requiredBytes);
    try (Disk.File file = disk.open(tempName)) {
      file.write(bytes - 1, ByteBuffer.allocate(1)); // extends the file to its final length
      file.write(0, header.withFileBytes(bytes).encode());
      file.fsync();
    }
    spareBytes = 0;
    nextNumber = header.number() + 1;
    disk.rename(tempName, fileName(header.number()));
    if (rules.fsyncsDirectories()) {
      disk.fsyncFolder();
    }
    return disk.open(fileName(header.number()));
  }

  /** Renames a damaged segment, durably, so that it is no longer part of the log. */
  void quarantine(long number, String prefix) throws IOException {
    disk.rename(fileName(number), prefix + fileName(number));
    disk.fsyncFolder();
  }

  /**
   * Removes a segment, durably; callers begin with the oldest, so that a crash never leaves a gap.
   */
  void remove(long number) throws IOException {
    disk.delete(fileName(number));
    disk.fsyncFolder();
  }
}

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
 * The segment files of a log, and a spare file, which was allocated in advance for the next
 * segment. The spare is filled with zeros and fsynced: fsyncs are faster if the length of a file
 * does not change, and a full disk is noticed early.
 *
 * <p>Another thread may call {@link #prepare}.
 */
public final class LogSegments {
  static final String SPARE = "spare";
  static final String UNNAMED = "segment.new";
  public static final String PREFIX = "log-";
  private static final Pattern NAME = Pattern.compile(PREFIX + "([0-9]{10})");
  private static final int PIECE_BYTES = 256 << 10;

  /**
   * The first segment is smaller than the limit by this factor; each is twice as large as the one
   * before.
   */
  private static final int GROWTH = 16;

  private final Disk disk;
  private final int maxBytes;
  private final StorageRules rules;
  private final Consumer<String> notice;

  /** Size of the spare; 0 if there is none. */
  private long spareBytes;

  private long nextNumber = 1;
  private boolean full;

  /**
   * @param maxBytes limit for a segment, unless a single batch is larger
   */
  LogSegments(Disk disk, int maxBytes, StorageRules rules, Consumer<String> notice) {
    this.notice = notice;
    this.disk = disk;
    this.maxBytes = maxBytes;
    this.rules = rules;
  }

  public static String name(long number) {
    return PREFIX + "%010d".formatted(number);
  }

  static boolean isSegment(String name) {
    return NAME.matcher(name).matches();
  }

  /** The names of all segments by number. */
  SortedMap<Long, String> list() throws IOException {
    SortedMap<Long, String> found = new TreeMap<>();
    for (String name : disk.names()) {
      Matcher matcher = NAME.matcher(name);
      if (matcher.matches()) {
        found.put(Long.parseLong(matcher.group(1)), name);
      }
    }
    return found;
  }

  /** The size of the segment with this number. */
  long capacity(long number) {
    long first = Math.max(SegmentHeader.BYTES, maxBytes / GROWTH);
    return number > GROWTH ? maxBytes : Math.min(maxBytes, first << (number - 1));
  }

  /** Sets the number of the next segment. */
  synchronized void expect(long number) {
    nextNumber = number;
  }

  synchronized boolean isSpareReady() {
    return spareBytes > 0;
  }

  /**
   * Allocates the file for the next segment if there is none, which may take long.
   *
   * @param between runs between pieces of the work, so that the disk can serve others
   * @return why there is no space for it, if so
   * @throws IOException if an fsync fails; do not try again
   */
  Optional<String> prepare(Runnable between) throws IOException {
    if (isSpareReady()) {
      return Optional.empty();
    }
    long wanted = expectedCapacity();
    disk.delete(SPARE);
    Optional<String> refused = fill(wanted, between);
    if (refused.isPresent()) {
      disk.delete(SPARE);
    }
    disk.fsyncFolder();
    settle(refused, wanted);
    return refused;
  }

  private synchronized void settle(Optional<String> refused, long wanted) {
    spareBytes = refused.isPresent() ? 0 : wanted;
    if (full != refused.isPresent()) {
      full = refused.isPresent();
      notice.accept(
          refused
              .map(why ->
                  SPARE
                      + ": no disk space for "
                      + wanted
                      + " bytes ("
                      + why
                      + "); a leader rejects writes until there is enough")
              .orElse(SPARE + ": disk space is available again"));
    }
  }

  /** Whether the last attempt to allocate a segment failed for lack of space. */
  synchronized boolean isFull() {
    return full;
  }

  private synchronized long expectedCapacity() {
    return capacity(nextNumber);
  }

  private Optional<String> fill(long wanted, Runnable between) throws IOException {
    try (Disk.File spare = disk.open(SPARE)) {
      for (long at = 0; at < wanted; at += PIECE_BYTES) {
        ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(PIECE_BYTES, wanted - at));
        try {
          spare.write(at, zeros);
        } catch (IOException e) {
          return Optional.of(String.valueOf(e.getMessage()));
        }
        spare.fsync();
        between.run();
      }
    }
    return Optional.empty();
  }

  /**
   * Creates the next segment; the file is durable when this returns. The length never changes, so a
   * missing end is noticed.
   *
   * @param room bytes needed for records; a shorter spare is not used
   */
  synchronized Disk.File make(SegmentHeader header, long room) throws IOException {
    String unnamed = isSpareReady() ? SPARE : UNNAMED;
    if (!isSpareReady()) {
      disk.delete(UNNAMED);
    }
    long bytes = Math.max(spareBytes, SegmentHeader.BYTES + room);
    try (Disk.File file = disk.open(unnamed)) {
      file.write(bytes - 1, ByteBuffer.allocate(1));
      file.write(0, header.of(bytes).encode());
      file.fsync();
    }
    spareBytes = 0;
    nextNumber = header.number() + 1;
    disk.rename(unnamed, name(header.number()));
    if (rules.fsyncsDirectories()) {
      disk.fsyncFolder();
    }
    return disk.open(name(header.number()));
  }

  /** Renames a damaged segment, durably, so that it is no longer part of the log. */
  void putAside(long number, String prefix) throws IOException {
    disk.rename(name(number), prefix + name(number));
    disk.fsyncFolder();
  }

  /**
   * Removes a segment, durably; callers begin with the oldest, so that a crash never leaves a gap.
   */
  void drop(long number) throws IOException {
    disk.delete(name(number));
    disk.fsyncFolder();
  }
}

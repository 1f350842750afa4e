package minos.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * A disk that tests can make slow, full or broken, or that crashes the server at a {@link
 * DiskCrashPoint}. Any thread may send commands.
 */
public final class SabotagedDisk extends ForwardingDisk {
  /** The message of a failed fsync on Linux. */
  private static final String IO_ERROR_MESSAGE = "Input/output error";

  private static final long PAGE_BYTES = 4096;

  private final DiskQuota quota = new DiskQuota();
  private final String kind;
  private final Function<String, FileRole> roleOfFile;
  private final Consumer<DiskCrashPoint> crash;
  private final LongConsumer sleeper;

  /** The armed crash point: where the server will crash, as set by the command {@code crash}. */
  private volatile Optional<DiskCrashPoint> armed = Optional.empty();

  private volatile long fsyncDelayNanos;
  private volatile boolean full;
  private final AtomicLong slowFsyncs = new AtomicLong();
  private final AtomicLong failedOperations = new AtomicLong();

  /**
   * The number of fsyncs that succeed before the injected failure; negative if no failure is
   * pending.
   */
  private final AtomicLong fsyncsBeforeFailure = new AtomicLong(-1);

  /** Files whose fsync was requested but not carried out yet. */
  private final Set<String> deferredFsyncs = ConcurrentHashMap.newKeySet();

  /**
   * The active faults and cumulative counters.
   *
   * @param disk the kind of disk: {@code real}, {@code volatile} or {@code torn}
   * @param armed the crash point at which the server will crash, or empty
   * @param slowed number of slow fsyncs
   * @param failed number of failed operations
   */
  public record Report(
      String disk, String armed, long slowMillis, boolean full, long slowed, long failed) {}

  /**
   * Wraps a disk, initially without faults.
   *
   * @param kind the kind of disk, for the report
   * @param roleOfFile maps a file name to its role
   * @param crash ends the server; must not return normally
   * @param sleeper sleeps for the given number of nanoseconds
   */
  public SabotagedDisk(
      Disk delegate,
      String kind,
      Function<String, FileRole> roleOfFile,
      Consumer<DiskCrashPoint> crash,
      LongConsumer sleeper) {
    super(delegate);
    this.kind = kind;
    this.roleOfFile = roleOfFile;
    this.crash = crash;
    this.sleeper = sleeper;
  }

  /**
   * Executes a command: {@code crash POINT}, {@code slow MILLIS} (delays each fsync), {@code full}
   * (files cannot grow), {@code fail} (the next fsync fails), {@code none} (clears all faults),
   * {@code report}.
   *
   * @return the active faults
   * @throws IllegalArgumentException if the command is unknown
   */
  public Report execute(String command) {
    String[] tokens = command.strip().toLowerCase(Locale.ROOT).split("\\s+", -1);
    String argument = tokens.length == 2 ? tokens[1] : "";
    switch (tokens[0]) {
      case "crash" -> armed = Optional.of(DiskCrashPoint.fromLabel(argument));
      case "slow" -> fsyncDelayNanos = parseMillis(argument).toNanos();
      case "full" -> setFull(true);
      // Fsyncs that were requested before this command still succeed.
      case "fail" -> fsyncsBeforeFailure.set(deferredFsyncs.size());
      case "none" -> clearFaults();
      case "report" -> {}
      default ->
          throw new IllegalArgumentException(
              "unknown command '"
                  + command.strip()
                  + "'; known: crash POINT, slow MILLIS, full, fail, none, report");
    }
    return report();
  }

  long fsyncDelayNanos() {
    return fsyncDelayNanos;
  }

  /** Whether the next fsync will fail. */
  boolean failsNextFsync() {
    return fsyncsBeforeFailure.get() == 0;
  }

  /** Limits the total file size. The commands {@code full} and {@code none} reset the limit. */
  void limitTo(long bytes) {
    quota.limitTo(bytes);
  }

  private static Duration parseMillis(String text) {
    if (!text.matches("[0-9]{1,5}")) {
      throw new IllegalArgumentException(
          "slow needs milliseconds, up to 99999, not '" + text + "'");
    }
    return Duration.ofMillis(Long.parseLong(text));
  }

  private void clearFaults() {
    deferredFsyncs.clear();
    armed = Optional.empty();
    fsyncDelayNanos = 0;
    setFull(false);
    fsyncsBeforeFailure.set(-1);
  }

  private void setFull(boolean isFull) {
    full = isFull;
    quota.limitTo(isFull ? 0 : Long.MAX_VALUE);
  }

  private Report report() {
    return new Report(
        kind,
        armed.map(DiskCrashPoint::label).orElse(""),
        Duration.ofNanos(fsyncDelayNanos).toMillis(),
        full,
        slowFsyncs.get(),
        failedOperations.get());
  }

  /**
   * Records that an fsync of this file was requested, and will be carried out later. If the server
   * is to crash before that fsync, it crashes now.
   */
  void recordDeferredFsync(String name) {
    crashIfArmed(DiskCrashPoint.ofFsync(roleOfFile.apply(name), /* before= */ true));
    deferredFsyncs.add(name);
  }

  private IOException recordFailure(String reason) {
    failedOperations.incrementAndGet();
    return new IOException(reason);
  }

  private void crashIfArmed(Optional<DiskCrashPoint> point) {
    if (point.isPresent() && point.equals(armed)) {
      armed = Optional.empty();
      crash.accept(point.get());
    }
  }

  @Override
  protected File wrap(String name, File file) throws IOException {
    quota.recordOpen(name, file.size());
    return new SabotagedFile(name, file);
  }

  @Override
  public void delete(String name) throws IOException {
    super.delete(name);
    quota.recordDelete(name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    crashIfArmed(DiskCrashPoint.ofRename(roleOfFile.apply(to), /* before= */ true));
    super.rename(from, to);
    quota.recordRename(from, to);
    crashIfArmed(DiskCrashPoint.ofRename(roleOfFile.apply(to), /* before= */ false));
  }

  private final class SabotagedFile extends ForwardingFile {
    private final String name;

    SabotagedFile(String name, File file) {
      super(file);
      this.name = name;
    }

    @Override
    public void write(long position, ByteBuffer bytes) throws IOException {
      if (!quota.tryGrow(name, position + bytes.remaining())) {
        writeFirstPage(position, bytes);
        throw recordFailure("No space left on device");
      }
      super.write(position, bytes);
      crashIfArmed(DiskCrashPoint.ofWrite(roleOfFile.apply(name)));
    }

    /** Linux copies a write page by page, so a full disk may have taken the first part. */
    private void writeFirstPage(long position, ByteBuffer bytes) throws IOException {
      int toEndOfPage = (int) Math.floorMod(-position, PAGE_BYTES);
      if (toEndOfPage > 0 && toEndOfPage < bytes.remaining()) {
        super.write(position, bytes.slice(bytes.position(), toEndOfPage));
        quota.recordOpen(name, size());
      }
    }

    @Override
    public void truncate(long size) throws IOException {
      super.truncate(size);
      quota.recordTruncate(name, size);
    }

    @Override
    public void fsync() throws IOException {
      long delayNanos = fsyncDelayNanos;
      if (delayNanos > 0) {
        slowFsyncs.incrementAndGet();
        sleeper.accept(delayNanos);
      }
      boolean wasDeferred = deferredFsyncs.remove(name);
      if (!wasDeferred) {
        crashIfArmed(DiskCrashPoint.ofFsync(roleOfFile.apply(name), /* before= */ true));
      }
      boolean mustFail = fsyncsBeforeFailure.getAndDecrement() == 0;
      if (mustFail) {
        throw recordFailure(IO_ERROR_MESSAGE);
      }
      super.fsync();
      crashIfArmed(DiskCrashPoint.ofFsync(roleOfFile.apply(name), /* before= */ false));
    }
  }

  /** Limits the total size of the files that were opened on a disk. Thread-safe. */
  private static final class DiskQuota {
    private final Map<String, Long> sizes = new HashMap<>();
    private long limit = Long.MAX_VALUE;

    synchronized void limitTo(long bytes) {
      limit = bytes;
    }

    synchronized void recordOpen(String name, long size) {
      sizes.put(name, size);
    }

    /**
     * Grows the file's recorded size to {@code end}; returns false if that would exceed the limit.
     */
    synchronized boolean tryGrow(String name, long end) {
      long growth = end - sizes.getOrDefault(name, 0L);
      if (growth > 0 && totalSize() + growth > limit) {
        return false;
      }
      sizes.merge(name, end, Math::max);
      return true;
    }

    private long totalSize() {
      return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    synchronized void recordTruncate(String name, long size) {
      sizes.merge(name, size, Math::min);
    }

    synchronized void recordDelete(String name) {
      sizes.remove(name);
    }

    synchronized void recordRename(String from, String to) {
      sizes.put(to, sizes.getOrDefault(from, 0L));
      sizes.remove(from);
    }
  }
}

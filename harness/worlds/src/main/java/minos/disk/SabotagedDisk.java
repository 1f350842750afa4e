package minos.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Locale;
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
  private static final String BROKEN = "Input/output error";

  private final DiskQuota quota = new DiskQuota();
  private final String kind;
  private final Function<String, FileRole> roles;
  private final Consumer<DiskCrashPoint> crash;
  private final LongConsumer wait;

  private volatile Optional<DiskCrashPoint> armed = Optional.empty();
  private volatile long slowNanos;
  private volatile boolean full;
  private final AtomicLong slowed = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();

  /** How many more fsyncs succeed before one fails; negative if none will. */
  private final AtomicLong fsyncsBeforeFailure = new AtomicLong(-1);

  /** Files whose fsync was requested but not carried out yet. */
  private final Set<String> requestedFsyncs = ConcurrentHashMap.newKeySet();

  /**
   * The active faults, and counters since the start.
   *
   * @param disk {@code real}, {@code volatile} or {@code torn}
   * @param armed the crash point that is waited for, if any
   * @param slowed number of slow fsyncs
   * @param failed number of failed operations
   */
  public record Report(
      String disk, String armed, long slowMillis, boolean full, long slowed, long failed) {}

  /**
   * @param kind for the report
   * @param roles of the files, by their names
   * @param crash ends the server; must not return normally
   * @param wait sleeps for so many nanoseconds
   */
  public SabotagedDisk(
      Disk below,
      String kind,
      Function<String, FileRole> roles,
      Consumer<DiskCrashPoint> crash,
      LongConsumer wait) {
    super(below);
    this.kind = kind;
    this.roles = roles;
    this.crash = crash;
    this.wait = wait;
  }

  /**
   * Carries out a command: {@code crash POINT}, {@code slow MILLIS} (delays each fsync), {@code
   * full} (files cannot grow), {@code fail} (the next fsync fails), {@code none} (ends all faults),
   * {@code report}.
   *
   * @return the active faults
   * @throws IllegalArgumentException with one line if there is no such command
   */
  public Report obey(String order) {
    String[] words = order.strip().toLowerCase(Locale.ROOT).split("\\s+", -1);
    String argument = words.length == 2 ? words[1] : "";
    switch (words[0]) {
      case "crash" -> armed = Optional.of(DiskCrashPoint.labelled(argument));
      case "slow" -> slowNanos = millis(argument).toNanos();
      case "full" -> limit(true);
      case "fail" -> fsyncsBeforeFailure.set(requestedFsyncs.size());
      case "none" -> obeyNothing();
      case "report" -> {}
      default ->
          throw new IllegalArgumentException(
              "unknown command '"
                  + order.strip()
                  + "'; known: crash POINT, slow MILLIS, full, fail, none, report");
    }
    return report();
  }

  long slowNanos() {
    return slowNanos;
  }

  /** Whether the next fsync will fail. */
  boolean failsNextFsync() {
    return fsyncsBeforeFailure.get() == 0;
  }

  /** Limits the total size of the files until the command {@code full} or {@code none}. */
  void limitTo(long bytes) {
    quota.limitTo(bytes);
  }

  private static Duration millis(String text) {
    if (!text.matches("[0-9]{1,5}")) {
      throw new IllegalArgumentException(
          "slow needs milliseconds, up to 99999, not '" + text + "'");
    }
    return Duration.ofMillis(Long.parseLong(text));
  }

  private void obeyNothing() {
    requestedFsyncs.clear();
    armed = Optional.empty();
    slowNanos = 0;
    limit(false);
    fsyncsBeforeFailure.set(-1);
  }

  private void limit(boolean none) {
    full = none;
    quota.limitTo(none ? 0 : Long.MAX_VALUE);
  }

  private Report report() {
    return new Report(
        kind,
        armed.map(DiskCrashPoint::label).orElse(""),
        Duration.ofNanos(slowNanos).toMillis(),
        full,
        slowed.get(),
        failed.get());
  }

  /**
   * Records that an fsync of this file was requested, which is carried out later; a crash point
   * before the fsync takes effect now.
   */
  void beginFsync(String name) {
    reach(DiskCrashPoint.ofForce(roles.apply(name), true));
    requestedFsyncs.add(name);
  }

  private IOException failure(String reason) {
    failed.incrementAndGet();
    return new IOException(reason);
  }

  private void reach(Optional<DiskCrashPoint> point) {
    if (point.isPresent() && point.equals(armed)) {
      armed = Optional.empty();
      crash.accept(point.get());
    }
  }

  @Override
  protected File filtered(String name, File file) throws IOException {
    quota.opened(name, file.size());
    return new SabotagedFile(name, file);
  }

  @Override
  public void delete(String name) throws IOException {
    super.delete(name);
    quota.deleted(name);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    reach(DiskCrashPoint.ofRename(roles.apply(to), true));
    super.rename(from, to);
    quota.renamed(from, to);
    reach(DiskCrashPoint.ofRename(roles.apply(to), false));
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
        throw failure("No space left on device");
      }
      super.write(position, bytes);
      reach(DiskCrashPoint.ofWrite(roles.apply(name)));
    }

    @Override
    public void truncate(long size) throws IOException {
      super.truncate(size);
      quota.truncated(name, size);
    }

    @Override
    public void fsync() throws IOException {
      long more = slowNanos;
      if (more > 0) {
        slowed.incrementAndGet();
        wait.accept(more);
      }
      if (!requestedFsyncs.remove(name)) {
        reach(DiskCrashPoint.ofForce(roles.apply(name), true));
      }
      if (fsyncsBeforeFailure.getAndDecrement() == 0) {
        throw failure(BROKEN);
      }
      super.fsync();
      reach(DiskCrashPoint.ofForce(roles.apply(name), false));
    }
  }
}

package minos.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * A disk in memory whose fsyncs take virtual time. After {@link #beginSlowFsyncs}, an fsync returns
 * at once, but takes effect with {@link #finishFsyncs} or when another one begins. Writes survive a
 * crash of the process, but not a power failure. A failed fsync also discards the data that it
 * should have written, as some file systems do (Rebello et al.: Can applications recover from fsync
 * failures?, ATC 2020).
 */
public final class SimulatedDisk extends ForwardingDisk {
  private final VolatileDisk cache;
  private final SabotagedDisk disk;
  private Optional<Work> asked = Optional.empty();
  private boolean slow;

  /** An operation on the disk, such as an fsync. */
  public interface Work {
    void run() throws IOException;
  }

  /**
   * @param roles of the files, by their names
   * @param crash ends the process by throwing something that is no IOException
   */
  public SimulatedDisk(Function<String, FileRole> roles, Consumer<DiskCrashPoint> crash) {
    this(new VolatileDisk(new MemoryDisk()), roles, crash);
  }

  private SimulatedDisk(
      VolatileDisk cache, Function<String, FileRole> roles, Consumer<DiskCrashPoint> crash) {
    this(cache, new SabotagedDisk(cache, "volatile", roles, crash, nanos -> {}));
  }

  private SimulatedDisk(VolatileDisk cache, SabotagedDisk disk) {
    super(disk);
    this.cache = cache;
    this.disk = disk;
  }

  /**
   * Prepares the disk for a new process: fsyncs take no time until it runs, and earlier commands
   * have no effect.
   */
  public void beginInstantFsyncs() {
    slow = false;
    asked = Optional.empty();
    SabotagedDisk.Report ignored = disk.obey("none");
  }

  /** See {@link SabotagedDisk#obey}. */
  public SabotagedDisk.Report obey(String order) {
    return disk.obey(order);
  }

  /** The additional time that a fault adds to each fsync. */
  public long slowNanos() {
    return disk.slowNanos();
  }

  /** The files as the operating system sees them, so that faults can corrupt them. */
  public Disk files() {
    return cache;
  }

  public void beginSlowFsyncs() {
    slow = true;
  }

  /** Runs an operation whose fsyncs take effect at once, since their time has already passed. */
  public void withInstantFsyncs(Work work) throws IOException {
    boolean before = slow;
    slow = false;
    work.run();
    slow = before;
  }

  /** Limits the total size of all files. */
  public void limitTo(long bytes) {
    disk.limitTo(bytes);
  }

  public void finishFsyncs() throws IOException {
    if (asked.isPresent()) {
      asked.get().run();
      asked = Optional.empty();
    }
  }

  /** Simulates a power failure, see {@link VolatileDisk#crash}. */
  public void losePower(RandomGenerator random) {
    try {
      cache.crash(random);
    } catch (IOException e) {
      throw new UncheckedIOException("a disk in memory cannot fail", e);
    }
  }

  private void ask(Work force) throws IOException {
    finishFsyncs(); // fsyncs take effect in the order of the calls
    if (slow) {
      asked = Optional.of(force);
    } else {
      force.run();
    }
  }

  @Override
  public void fsyncFolder() throws IOException {
    ask(super::fsyncFolder);
  }

  @Override
  protected File filtered(String name, File file) {
    return new SlowFile(name, file);
  }

  private final class SlowFile extends ForwardingFile {
    private final String name;

    SlowFile(String name, File file) {
      super(file);
      this.name = name;
    }

    @Override
    public void fsync() throws IOException {
      finishFsyncs(); // earlier fsyncs have taken effect by now
      if (slow) {
        disk.beginFsync(name);
      }
      if (disk.failsNextFsync()) {
        cache.loseUnforced(name);
        super.fsync();
      } else {
        ask(super::fsync);
      }
    }
  }
}

package minos.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * An in-memory disk whose fsyncs take virtual time. After {@link #beginDeferringFsyncs}, an fsync
 * is deferred: the call returns immediately, but takes effect only at {@link #finishPendingFsync}
 * or at the next fsync. Unsynced writes survive a process crash, but not a power failure. A failed
 * fsync discards the unsynced data, as some file systems do (Rebello et al.: Can applications
 * recover from fsync failures?, ATC 2020).
 */
public final class SimulatedDisk extends ForwardingDisk {
  private final Observer observer;
  private final VolatileDisk cache;
  private final SabotagedDisk sabotagedDisk;
  private Optional<Work> pendingFsync = Optional.empty();
  private boolean defersFsyncs;

  /** An operation on the disk, such as an fsync. */
  public interface Work {
    void run() throws IOException;
  }

  /** Sees what happens to the data, below the injected faults. */
  public interface Observer {
    default Disk wrap(Disk cache) {
      return cache;
    }

    default void afterFailedFsync(String name, File file) throws IOException {}

    default void afterPowerLoss(Disk durable) throws IOException {}
  }

  /**
   * Creates an empty disk.
   *
   * @param roleOfFile maps a file name to its role
   * @param crash ends the process by throwing something other than an IOException
   */
  public SimulatedDisk(Function<String, FileRole> roleOfFile, Consumer<DiskCrashPoint> crash) {
    this(roleOfFile, crash, new Observer() {});
  }

  public SimulatedDisk(
      Function<String, FileRole> roleOfFile, Consumer<DiskCrashPoint> crash, Observer observer) {
    this(roleOfFile, crash, observer, new VolatileDisk(new MemoryDisk()));
  }

  private SimulatedDisk(
      Function<String, FileRole> roleOfFile,
      Consumer<DiskCrashPoint> crash,
      Observer observer,
      VolatileDisk cache) {
    super(
        new SabotagedDisk(
            observer.wrap(cache),
            /* kind= */ "volatile",
            roleOfFile,
            crash,
            /* sleeper= */ nanos -> {}));
    this.observer = observer;
    this.cache = cache;
    this.sabotagedDisk = (SabotagedDisk) delegate;
  }

  /**
   * Prepares the disk for a new process: clears all faults, and makes fsyncs take no time while the
   * process starts.
   */
  public void resetForNewProcess() {
    defersFsyncs = false;
    pendingFsync = Optional.empty();
    SabotagedDisk.Report ignored = sabotagedDisk.execute("none");
  }

  /** Injects or clears disk faults; see {@link SabotagedDisk#execute}. */
  public SabotagedDisk.Report executeFaultCommand(String command) {
    return sabotagedDisk.execute(command);
  }

  /** The injected delay per fsync. */
  public long fsyncDelayNanos() {
    return sabotagedDisk.fsyncDelayNanos();
  }

  /** The files as the operating system sees them, so that faults can corrupt them. */
  public Disk files() {
    return sabotagedDisk.delegate;
  }

  public void beginDeferringFsyncs() {
    defersFsyncs = true;
  }

  /** Runs an operation whose virtual time has already elapsed, so its fsyncs are not deferred. */
  public void withInstantFsyncs(Work work) throws IOException {
    boolean wasDeferring = defersFsyncs;
    defersFsyncs = false;
    work.run();
    defersFsyncs = wasDeferring;
  }

  /** Limits the total size of all files. */
  public void limitTo(long bytes) {
    sabotagedDisk.limitTo(bytes);
  }

  public void finishPendingFsync() throws IOException {
    if (pendingFsync.isPresent()) {
      pendingFsync.get().run();
      pendingFsync = Optional.empty();
    }
  }

  /** Simulates a power failure, see {@link VolatileDisk#crash}. */
  public void losePower(RandomGenerator random) {
    try {
      cache.crash(random);
      observer.afterPowerLoss(cache.backingDisk);
    } catch (IOException e) {
      throw new UncheckedIOException("a disk in memory cannot fail", e);
    }
  }

  private void requestFsync(Work fsync) throws IOException {
    finishPendingFsync(); // fsyncs take effect in the order of the calls
    if (defersFsyncs) {
      pendingFsync = Optional.of(fsync);
    } else {
      fsync.run();
    }
  }

  @Override
  public void fsyncFolder() throws IOException {
    requestFsync(super::fsyncFolder);
  }

  @Override
  protected File wrap(String name, File file) {
    return new DeferredFsyncFile(name, file);
  }

  private final class DeferredFsyncFile extends ForwardingFile {
    private final String name;

    DeferredFsyncFile(String name, File file) {
      super(file);
      this.name = name;
    }

    @Override
    public void fsync() throws IOException {
      finishPendingFsync(); // earlier fsyncs have taken effect by now
      if (defersFsyncs) {
        sabotagedDisk.recordDeferredFsync(name);
      }
      if (sabotagedDisk.failsNextFsync()) {
        cache.loseUnsynced(name);
        observer.afterFailedFsync(name, cache.open(name));
        super.fsync(); // throws the injected failure
      } else {
        requestFsync(super::fsync);
      }
    }
  }
}

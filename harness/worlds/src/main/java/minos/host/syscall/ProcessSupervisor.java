package minos.host.syscall;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import minos.cluster.PowerLossRule;
import minos.cluster.Saboteur;
import minos.cluster.SystemCalls.Spared;
import minos.host.syscall.SystemCall.Effect;
import minos.host.unsynced.UnsyncedData;
import minos.local.LocalProgram;

/**
 * Intercepts the system calls of a plain process (one outside containers), and injects its disk and
 * network faults by delaying, failing or redirecting calls. {@link SupervisedServer} sets the
 * rules.
 */
public final class ProcessSupervisor extends Supervisor {
  private static final int ENOSYS = 38;
  private static final int STANDARD_ERROR = 2;

  private final Path socket;
  private final WatchOptions options;
  private final WatchedData watchedData;
  private DiskRule diskRule = DiskRule.HEALTHY;

  /**
   * Whether the running server's seccomp filter intercepts every write, which is slower. Otherwise
   * Minos gives data files {@link HighDescriptors high descriptor numbers}, and misses all writes
   * to low ones.
   */
  private boolean interceptsAllWrites;

  /** Whether to intercept every write after the server's next start. */
  private boolean interceptsAllWritesAtNextStart;

  private volatile boolean hasRefusedAsynchronousIo;
  private boolean expectsPowerLoss;
  private long slowedCalls;
  private long failedCalls;

  /**
   * The settings of a run's supervisors.
   *
   * @param calls the system calls on files to watch
   * @param allowsAsynchronousIo whether the server may use io_uring and AIO, whose syncs bypass
   *     seccomp
   * @param redirects maps a peer's address to the port of the TCP relay that injects network
   *     faults; empty disables redirects
   * @param isDiagnosticLog matches non-data files, such as the server's diagnostic log
   */
  public record WatchOptions(
      WatchedCalls calls,
      PowerLossRule powerLoss,
      boolean allowsAsynchronousIo,
      Optional<Function<InetSocketAddress, OptionalInt>> redirects,
      Predicate<Path> isDiagnosticLog,
      SyscallStatistics statistics) {
    private boolean watches(SystemCall call) {
      if (call == SystemCall.CONNECT) {
        return redirects.isPresent();
      }
      return call != SystemCall.EXIT_GROUP && calls != WatchedCalls.NONE;
    }
  }

  /**
   * How the disk behaves.
   *
   * @param syncDelayMillis how much longer a sync takes
   * @param failsSync whether the next sync fails
   */
  record DiskRule(long syncDelayMillis, boolean isFull, boolean failsSync) {
    static final DiskRule HEALTHY =
        new DiskRule(/* syncDelayMillis= */ 0, /* isFull= */ false, /* failsSync= */ false);

    /** Every sync blocks until the power loss. */
    static final DiskRule STALLED =
        new DiskRule(Long.MAX_VALUE, /* isFull= */ false, /* failsSync= */ false);
  }

  /**
   * Creates a supervisor that does not listen yet.
   *
   * @param folder the server's data folder
   * @param workFolder a new working folder for the supervisor, on the same file system as the data
   */
  public ProcessSupervisor(Path folder, Path workFolder, WatchOptions options) throws IOException {
    super(
        folder.toRealPath(),
        options.isDiagnosticLog(),
        options.statistics(),
        /* canFailSyncs= */ true);
    this.socket = Files.createDirectories(workFolder).resolve("socket");
    this.options = options;
    this.watchedData =
        new WatchedData(
            dataFolder,
            new UnsyncedData(
                dataFolder, workFolder, options.powerLoss(), options.isDiagnosticLog()),
            options.isDiagnosticLog(),
            statistics);
    this.interceptsAllWritesAtNextStart =
        !HighDescriptors.ARE_SUPPORTED || options.calls() == WatchedCalls.ALL_WRITES;
  }

  /** Starts listening, and wraps a program in a Perl launcher that installs the seccomp filter. */
  public synchronized LocalProgram prepareLaunch(LocalProgram program) throws IOException {
    String name = program.commandLine().getFirst();
    Optional<Path> candidate =
        name.contains("/")
            ? Optional.of(program.folder().toAbsolutePath().resolve(name))
            : LocalProgram.find(name);
    Optional<Path> executable =
        candidate.filter(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    if (executable.isEmpty()) {
      return program; // so that its start fails with the usual message
    }
    flushCallCache();
    watchedData.beforeStart();
    sightings.ifPresent(CallSightings::beforeStart);
    expectsPowerLoss = false;
    // If Minos has seen no writes so far, the server may be writing through low, duplicated
    // descriptors.
    boolean isRestart = listener().isPresent();
    interceptsAllWritesAtNextStart |= isRestart && writtenBytes() == 0;
    interceptsAllWrites = interceptsAllWritesAtNextStart;
    restartListenerAt(socket);
    byte[] filter =
        new CallFilter(options::watches, interceptsAllWrites, /* watchesAllOpens= */ false)
            .program();
    String perl = LocalProgram.find("perl").orElseThrow().toString();
    return new LocalProgram(List.of(perl), program.folder(), program.environment())
        .withEnvironment(PERL_BADLANG, "0")
        .withArguments(
            CallListener.launcherArguments(
                socket, filter, executable.get().toString(), program.commandLine()));
  }

  @Override
  void handle(CallListener.Call call) {
    try {
      if (call.syscall.effect == Effect.ASYNCHRONOUS && !options.allowsAsynchronousIo()) {
        hasRefusedAsynchronousIo = true;
        call.completeWith(ENOSYS); // mimic an older kernel; most programs then fall back
      } else if (call.syscall == SystemCall.CONNECT) {
        boolean isRedirected = ConnectRedirect.tryRedirect(call, options.redirects().orElseThrow());
        if (!isRedirected) {
          call.proceed();
        }
      } else {
        Optional<FileCall> fileCall = FileCall.decode(call, dataFolder, /* isInContainer= */ false);
        Runnable answer =
            fileCall.isPresent()
                ? () -> applyDiskRule(call, fileCall.orElseThrow())
                : () -> passNonDataCall(call);
        // A trap, which waits for a certain system call to inject a fault, may hold the answer.
        answerUnlessTrapped(call, fileCall, answer);
      }
    } catch (IOException | RuntimeException e) {
      handleUndecodedCall(call, e);
    }
  }

  @Override
  boolean allowsCaching() {
    // A cached sync also covers the next writes, and so would hide a sync that the store skips.
    return diskRule.equals(DiskRule.HEALTHY)
        && !expectsPowerLoss
        && !watchedData.hasFailedSync()
        && sightings.filter(CallSightings::hasSeenUnsyncedWrite).isEmpty();
  }

  @Override
  void onCachedSync(Path file) {
    watchedData.recordCachedSync(file);
  }

  @Override
  void recordWrite(CallListener.Call call, FileCall write) throws IOException {
    watchedData.record(call, write);
  }

  @Override
  void recordFailedSync(CallListener.Call call, FileCall sync) throws IOException {
    watchedData.recordFailedSync(call, sync);
  }

  @Override
  boolean wouldAppendRepair(FileCall sync) {
    return watchedData.wouldAppendRepair(sync);
  }

  private void passNonDataCall(CallListener.Call call) {
    if (call.syscall.effect == Effect.FSYNC) {
      watchedData.recordSyncOutsideDataFolder(call);
      sightings.ifPresent(CallSightings::recordOtherSync);
    }
    call.proceed();
  }

  /**
   * Handles a call that Minos cannot decode. If it could be a sync, conservatively treats all data
   * as synced; while syncs are stalled, leaves it blocked instead.
   */
  private synchronized void handleUndecodedCall(CallListener.Call call, Exception cause) {
    boolean isStandardStreamWrite =
        call.syscall.effect == Effect.WRITE && call.descriptor() <= STANDARD_ERROR;
    if (call.syscall == SystemCall.CONNECT || isStandardStreamWrite || !call.isWaiting()) {
      call.proceed();
    } else if (!diskRule.equals(DiskRule.STALLED)) {
      flushCallCache();
      watchedData.recordUndecodedCall(call.syscall, cause);
      sightings.ifPresent(CallSightings::markUnwatched);
      if (FileCall.mayOpenSynchronously(call)) {
        onLowDsyncDescriptor();
      }
      call.proceed();
    }
  }

  private void applyDiskRule(CallListener.Call call, FileCall fileCall) {
    boolean needsSpace = fileCall.isWrite() || fileCall.effect() == Effect.ALLOCATE;
    if (diskRule.isFull() && (needsSpace || fileCall.createsFile())) {
      failedCalls++;
      call.completeWith(ENOSPC);
    } else if (diskRule.failsSync() && fileCall.isSync()) {
      failedCalls++;
      diskRule = DiskRule.HEALTHY;
      failSync(call, fileCall);
    } else if (diskRule.syncDelayMillis() > 0 && fileCall.isSync()) {
      slowedCalls++;
      if (!diskRule.equals(DiskRule.STALLED)) {
        CompletableFuture.delayedExecutor(diskRule.syncDelayMillis(), TimeUnit.MILLISECONDS)
            .execute(() -> recordAndProceed(call, fileCall));
      }
    } else {
      recordAndProceed(call, fileCall);
    }
  }

  private void failSync(CallListener.Call call, FileCall sync) {
    try {
      recordFailedSync(call, sync);
      call.completeWith(EIO);
    } catch (IOException e) {
      handleUndecodedCall(call, e);
    }
  }

  private synchronized void recordAndProceed(CallListener.Call call, FileCall fileCall) {
    try {
      watchedData.record(call, fileCall);
      sightings.ifPresent(it -> it.record(call, fileCall));
      if (!interceptsAllWrites && fileCall.opensForWriting()) {
        openWithHighDescriptor(call, fileCall);
        return;
      }
      if (fileCall.effect() == Effect.DUPLICATE
          && !copiesToStandardDescriptor(call)
          && OpenDescriptor.of(call).isSynchronous()) {
        onLowDsyncDescriptor();
      }
      call.proceed();
    } catch (IOException | RuntimeException e) {
      handleUndecodedCall(call, e);
    }
  }

  private static boolean copiesToStandardDescriptor(CallListener.Call call) {
    int newDescriptorArgument = 1;
    return (call.syscall == SystemCall.DUP2 || call.syscall == SystemCall.DUP3)
        && (int) call.argument(newDescriptorArgument) <= STANDARD_ERROR;
  }

  private void openWithHighDescriptor(CallListener.Call call, FileCall openCall)
      throws IOException {
    boolean gotHighDescriptor = false;
    if (HighDescriptors.canOpenFor(call)) {
      gotHighDescriptor = HighDescriptors.openFor(call, openCall);
    } else {
      interceptsAllWritesAtNextStart = true;
      call.proceed();
    }
    if (!gotHighDescriptor && openCall.hasOpenFlag(FileCall.O_DSYNC) && canSucceed(openCall)) {
      onLowDsyncDescriptor();
    }
  }

  private static boolean canSucceed(FileCall openCall) {
    return openCall.hasOpenFlag(FileCall.O_CREAT) || Files.exists(openCall.file());
  }

  /**
   * Called if an O_DSYNC descriptor is not one of the {@link HighDescriptors}. Each write to it is
   * a sync, which Minos misses unless it intercepts every write.
   */
  private void onLowDsyncDescriptor() {
    if (!interceptsAllWrites) {
      watchedData.markUntrackable(Spared.UNSEEN_SYNCHRONOUS_WRITES);
      sightings.ifPresent(CallSightings::markUnwatched);
      interceptsAllWritesAtNextStart = true;
    }
  }

  /** Marks all current data as durable. */
  public synchronized void syncAll() throws IOException {
    flushCallCache();
    watchedData.syncAll();
  }

  /** Records that Minos itself may change the files; a power loss must not undo these changes. */
  public synchronized void expectExternalChanges() {
    watchedData.expectExternalChanges();
    sightings.ifPresent(CallSightings::expectUnseenChanges);
  }

  public boolean hasRefusedAsynchronousIo() {
    return hasRefusedAsynchronousIo;
  }

  synchronized void setDiskRule(DiskRule next) {
    flushCallCache();
    diskRule = next;
  }

  synchronized Saboteur.Report report() {
    return new Saboteur.Report(
        /* disk= */ "real",
        /* armed= */ "",
        diskRule.syncDelayMillis(),
        diskRule.isFull(),
        slowedCalls,
        failedCalls);
  }

  /**
   * The number of bytes written. If no write was seen (as with mmap), returns the size of the files
   * opened for writing.
   */
  synchronized long estimateWrittenBytes() throws IOException {
    return writtenBytes() > 0 ? writtenBytes() : watchedData.writableBytes();
  }

  /**
   * Disables the cache of decoded calls ({@link DecodedCallCache}), since with it, writes just
   * after a sync count as durable.
   */
  synchronized void expectPowerLoss() {
    flushCallCache();
    expectsPowerLoss = true;
  }

  /** Blocks all syncs from now on, so that a power loss can also undo overwrites. */
  synchronized void stallSyncs(Instant changedSince) throws IOException {
    setDiskRule(DiskRule.STALLED);
    watchedData.copyFilesInUse(changedSince);
  }

  synchronized boolean isStalled() {
    return diskRule.equals(DiskRule.STALLED);
  }

  /** Simulates a power loss; see {@link UnsyncedData#dropUnsynced}. */
  WatchedData.PowerLoss dropUnsynced(Optional<SplittableRandom> random) throws IOException {
    listener().ifPresent(CallListener::awaitEnd);
    synchronized (this) {
      flushCallCache();
      WatchedData.PowerLoss loss = watchedData.dropUnsynced(random);
      sightings.ifPresent(it -> it.afterPowerLoss(loss.lostData()));
      return loss;
    }
  }
}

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
 * Watches a plain process, and stands in for its disk and its network: a call goes on, waits,
 * fails, or connects elsewhere. {@link SupervisedServer} sets the rules for that.
 */
public final class ProcessSupervisor extends Supervisor {
  private static final int EIO = 5;

  private static final int ENOSYS = 38;
  private static final int STANDARD_ERROR = 2;

  private final Path socket;
  private final Watch watch;
  private final WatchedData files;
  private DiskRule rule = DiskRule.HEALTHY;

  /** Whether the running server has the slower filter, which needs no {@link HighDescriptors}. */
  private boolean seesAllWrites;

  /** Whether its next start gets that filter. */
  private boolean needsAllWrites;

  private volatile boolean hasRefusedAsynchronousIo;
  private boolean expectsPowerLoss;
  private long slowed;
  private long failed;

  /**
   * What a run needs of its supervisors.
   *
   * @param calls on files, that are watched
   * @param allowsAsynchronousIo whether the server may use io_uring and AIO, whose syncs no filter
   *     sees
   * @param redirects the port of the relay for a peer's address; empty if connections are left
   *     alone
   * @param isLog files that are no data, such as the server's messages
   */
  public record Watch(
      WatchedCalls calls,
      PowerLossRule powerLoss,
      boolean allowsAsynchronousIo,
      Optional<Function<InetSocketAddress, OptionalInt>> redirects,
      Predicate<Path> isLog,
      CallKinds kinds) {
    private boolean has(SystemCall call) {
      return call == SystemCall.CONNECT ? redirects.isPresent() : calls != WatchedCalls.NONE;
    }
  }

  /**
   * How the disk behaves.
   *
   * @param syncMillis how much longer a sync takes
   */
  record DiskRule(long syncMillis, boolean isFull, boolean failsSync) {
    static final DiskRule HEALTHY = new DiskRule(0, false, false);

    /** No sync ends before the power does. */
    static final DiskRule STALLED = new DiskRule(Long.MAX_VALUE, false, false);
  }

  /**
   * Creates one that does not listen yet.
   *
   * @param own a new folder for itself, in the file system of the data
   */
  public ProcessSupervisor(Path folder, Path own, Watch watch) throws IOException {
    super(folder.toRealPath(), watch.isLog(), watch.kinds());
    this.socket = Files.createDirectories(own).resolve("socket");
    this.watch = watch;
    this.files =
        new WatchedData(
            data,
            new UnsyncedData(data, own, watch.powerLoss(), watch.isLog()),
            watch.isLog(),
            kinds);
    this.needsAllWrites = !HighDescriptors.ARE_POSSIBLE || watch.calls() == WatchedCalls.ALL_WRITES;
  }

  /** The command that runs a program under this supervisor. */
  public synchronized LocalProgram around(LocalProgram program) throws IOException {
    String name = program.words().getFirst();
    Optional<Path> executable =
        (name.contains("/")
                ? Optional.of(program.folder().toAbsolutePath().resolve(name))
                : LocalProgram.find(name))
            .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    if (executable.isEmpty()) {
      return program; // so that its start fails with the usual message
    }
    forgetRepeats();
    files.beforeStart();
    expectsPowerLoss = false;
    // It may write through copies of its descriptors, which have low numbers.
    needsAllWrites |= listener().isPresent() && writtenBytes() == 0;
    seesAllWrites = needsAllWrites;
    listenAt(socket);
    byte[] filter = new CallFilter(watch::has, seesAllWrites, false).program();
    return new LocalProgram(
            List.of(LocalProgram.find("perl").orElseThrow().toString()),
            program.folder(),
            program.environment())
        .with(QUIET_PERL, "0")
        .and(CallListener.launching(socket, filter, executable.get().toString(), program.words()));
  }

  @Override
  void handle(CallListener.Call call) {
    try {
      if (call.which.effect == Effect.ASYNCHRONOUS && !watch.allowsAsynchronousIo()) {
        hasRefusedAsynchronousIo = true;
        call.endWith(ENOSYS); // as on an older kernel, for which most programs have a fallback
      } else if (call.which != SystemCall.CONNECT) {
        Optional<FileCall> onFile = FileCall.of(call, data, false);
        unlessTrapped(
            call,
            onFile,
            () -> onFile.ifPresentOrElse(it -> obeyRule(call, it), () -> passElsewhere(call)));
      } else if (!ConnectRedirect.answer(call, watch.redirects().orElseThrow())) {
        call.proceed();
      }
    } catch (IOException | RuntimeException e) {
      passUnread(call, e);
    }
  }

  @Override
  boolean letsRepeatsPass() {
    return rule.equals(DiskRule.HEALTHY) && !expectsPowerLoss;
  }

  @Override
  void afterRepeatedSync(Path file) {
    files.recordRepeatedSync(file);
  }

  private void passElsewhere(CallListener.Call call) {
    if (call.which.effect == Effect.FSYNC) {
      files.recordSyncElsewhere(call);
    }
    call.proceed();
  }

  /** Treats a call that is not understood as a sync of everything, if it could be one at all. */
  private synchronized void passUnread(CallListener.Call call, Exception why) {
    boolean isOutput = call.which.effect == Effect.WRITE && call.descriptor() <= STANDARD_ERROR;
    if (call.which == SystemCall.CONNECT || isOutput || !call.isWaiting()) {
      call.proceed();
    } else if (!rule.equals(DiskRule.STALLED)) {
      forgetRepeats();
      files.missed(call.which, why);
      if (FileCall.mayOpenSynchronously(call)) {
        afterLowSynchronousDescriptor();
      }
      call.proceed();
    }
  }

  private void obeyRule(CallListener.Call call, FileCall onFile) {
    boolean grows = onFile.isWrite() || onFile.effect() == Effect.ALLOCATE;
    if (rule.isFull() && (grows || onFile.creates())) {
      failed++;
      call.endWith(ENOSPC);
    } else if (rule.failsSync() && onFile.isSync()) {
      failed++;
      rule = DiskRule.HEALTHY;
      kinds.spare(Spared.FAILED_SYNC);
      call.endWith(EIO);
    } else if (rule.syncMillis() > 0 && onFile.isSync()) {
      slowed++;
      if (!rule.equals(DiskRule.STALLED)) {
        CompletableFuture.delayedExecutor(rule.syncMillis(), TimeUnit.MILLISECONDS)
            .execute(() -> perform(call, onFile));
      }
    } else {
      perform(call, onFile);
    }
  }

  private synchronized void perform(CallListener.Call call, FileCall onFile) {
    try {
      files.record(call, onFile);
      if (!seesAllWrites && onFile.has(FileCall.WRITE_MODES)) {
        openForServer(call, onFile);
        return;
      }
      if (onFile.effect() == Effect.DUPLICATE
          && !copiesToStandardDescriptor(call)
          && OpenDescriptor.of(call).isSynchronous()) {
        afterLowSynchronousDescriptor();
      }
      call.proceed();
    } catch (IOException | RuntimeException e) {
      passUnread(call, e);
    }
  }

  private static boolean copiesToStandardDescriptor(CallListener.Call call) {
    return (call.which == SystemCall.DUP2 || call.which == SystemCall.DUP3)
        && (int) call.argument(1) <= STANDARD_ERROR;
  }

  private void openForServer(CallListener.Call call, FileCall opening) throws IOException {
    boolean isHigh = false;
    if (HighDescriptors.canOpenFor(call)) {
      isHigh = HighDescriptors.open(call, opening);
    } else {
      needsAllWrites = true;
      call.proceed();
    }
    if (!isHigh
        && opening.has(FileCall.SYNCHRONOUS)
        && (opening.has(FileCall.CREATE) || Files.exists(opening.file()))) {
      afterLowSynchronousDescriptor();
    }
  }

  /** Each write through such a descriptor is a sync, and only the slower filter sees it. */
  private void afterLowSynchronousDescriptor() {
    if (!seesAllWrites) {
      files.blindTo(Spared.UNSEEN_SYNCHRONOUS_WRITES);
      needsAllWrites = true;
    }
  }

  /** Takes all data for durable as it is now. */
  public synchronized void syncAll() throws IOException {
    forgetRepeats();
    files.syncAll();
  }

  /** Says that Minos itself may change the files, which no power loss must undo. */
  public synchronized void expectForeignChanges() {
    files.expectForeignChanges();
  }

  public boolean hasRefusedAsynchronousIo() {
    return hasRefusedAsynchronousIo;
  }

  synchronized void use(DiskRule next) {
    forgetRepeats();
    rule = next;
  }

  synchronized Saboteur.Report report() {
    return new Saboteur.Report("real", "", rule.syncMillis(), rule.isFull(), slowed, failed);
  }

  /** If it has seen no write, as with mapped files, the size of what was opened for writing. */
  synchronized long written() throws IOException {
    return writtenBytes() > 0 ? writtenBytes() : files.writableBytes();
  }

  /**
   * Looks at every call from now on, so that the loss also takes a write just after the last sync.
   */
  synchronized void expectPowerLoss() {
    forgetRepeats();
    expectsPowerLoss = true;
  }

  /** From now on no sync ends, so that a power loss can also take what is overwritten. */
  synchronized void stall(Instant changedSince) throws IOException {
    use(DiskRule.STALLED);
    files.copyFilesInUse(changedSince);
  }

  synchronized boolean isStalled() {
    return rule.equals(DiskRule.STALLED);
  }

  /** See {@link UnsyncedData#lose}. */
  WatchedData.PowerLoss lose(Optional<SplittableRandom> random) throws IOException {
    listener().ifPresent(CallListener::awaitEnd);
    synchronized (this) {
      forgetRepeats();
      return files.lose(random);
    }
  }
}

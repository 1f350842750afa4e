package minos.host.syscall;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import minos.cluster.SystemCalls.Spared;
import minos.host.unsynced.UnsyncedData;
import minos.log.MinosLog;
import minos.time.WallClock;

/**
 * Feeds a server's system calls into its {@link UnsyncedData}. If Minos may have missed the sync of
 * some data, a power loss must keep that data, which is called <em>sparing</em> it. This class
 * tracks such cases, for example an <em>undecodable</em> system call, whose effect on the files
 * Minos could not determine. Guarded by the lock of the {@link Supervisor}.
 */
final class WatchedData {
  private static final MinosLog LOG = MinosLog.of(WatchedData.class);
  private static final int FALLOC_FL_KEEP_SIZE = 1;

  /** By default, Linux looks every 5 s for data that has been dirty for 30 s. */
  private static final Duration WRITE_BACK_DELAY = Duration.ofSeconds(35);

  private final Path folder;
  private final UnsyncedData unsynced;
  private final Predicate<Path> isDiagnosticLog;
  private final SyscallStatistics statistics;

  /** Why the running server may sync data without Minos seeing it. */
  private Optional<Spared> untrackableReason = Optional.empty();

  /** The time of the first undecodable call since the server started. */
  private Optional<Instant> firstUndecodedAt = Optional.empty();

  /** Set by an undecodable call; cleared by the next decoded write or sync. */
  private boolean isTrackingLost;

  /** Whether {@link #copyFilesInUse} had to skip a file because of its size. */
  private boolean isCopyIncomplete;

  /** Whether Minos itself may have changed the files; a power loss must not undo that. */
  private boolean expectsExternalChanges;

  /** The sync that has failed since the server started. */
  private Optional<Sync> failedSync = Optional.empty();

  private record Sync(Path file, long process, int descriptor) {
    static Sync of(CallListener.Call call, FileCall sync) throws IOException {
      return new Sync(sync.file(), call.processId(), call.descriptor());
    }
  }

  /**
   * The result of a power loss.
   *
   * @param sparedReason why unsynced data had to be kept; empty if the fault was effective
   */
  record PowerLoss(UnsyncedData.Loss lostData, Optional<Spared> sparedReason) {}

  WatchedData(
      Path folder,
      UnsyncedData unsynced,
      Predicate<Path> isDiagnosticLog,
      SyscallStatistics statistics) {
    this.folder = folder;
    this.unsynced = unsynced;
    this.isDiagnosticLog = isDiagnosticLog;
    this.statistics = statistics;
  }

  /** Records a system call, just before the kernel executes it. */
  void record(CallListener.Call call, FileCall fileCall) throws IOException {
    unsynced.endPreviousCall(call.threadId);
    if (isDiagnosticLog.test(fileCall.file())) {
      return;
    }
    Path file = fileCall.file();
    // The new name in a rename or link; for a call on a descriptor, its path in /proc.
    Path secondPath = fileCall.secondPath();
    switch (fileCall.effect()) {
      case OPEN -> recordOpen(fileCall);
      case WRITE ->
          unsynced.beforeWrite(
              secondPath, OpenDescriptor.of(call).writeRange(call, fileCall.sizeOrFlags()));
      case SYNCHRONOUS_WRITE ->
          unsynced.beforeSynchronousWrite(
              secondPath, OpenDescriptor.of(call).writeRange(call, fileCall.sizeOrFlags()));
      case MAP -> recordMmap(call, secondPath);
      case TRUNCATE -> unsynced.beforeTruncate(file, secondPath, fileCall.sizeOrFlags());
      case ALLOCATE -> recordFallocate(call, fileCall);
      case FSYNC -> recordSync(call, fileCall);
      case SYNC_RANGE -> recordMsync(call);
      case SYNC_ALL -> unsynced.syncAll();
      case RENAME -> recordRename(file, secondPath);
      case LINK, SYMLINK -> unsynced.beforeLink(file, secondPath);
      case MKDIR -> unsynced.beforeCreateFolder(file);
      case UNLINK -> unsynced.beforeRemove(file);
      case ASYNCHRONOUS -> markUntrackable(Spared.ASYNCHRONOUS_IO);
      case DUPLICATE, CONNECT, EXIT -> {}
    }
    if (fileCall.isWrite() || fileCall.isSync()) {
      isTrackingLost = false;
    }
  }

  private void recordSync(CallListener.Call call, FileCall sync) throws IOException {
    boolean followsFailure = failedSync.filter(it -> it.file().equals(sync.file())).isPresent();
    if (followsFailure && !failedSync.equals(Optional.of(Sync.of(call, sync)))) {
      // Linux would report the error to this descriptor, too. Since it succeeds, it must write.
      unsynced.forgetFailedSyncs();
    }
    boolean isDataOnly = call.syscall == SystemCall.FDATASYNC;
    unsynced.sync(sync.file(), sync.secondPath(), isDataOnly);
  }

  void recordFailedSync(CallListener.Call call, FileCall sync) throws IOException {
    // Direct writes are in the cache of the device, which the next sync flushes.
    if (sync.effect() == SystemCall.Effect.FSYNC && !OpenDescriptor.of(call).bypassesPageCache()) {
      failedSync = Optional.of(Sync.of(call, sync));
      unsynced.failSync(sync.secondPath());
    }
  }

  boolean hasFailedSync() {
    return failedSync.isPresent();
  }

  boolean wouldAppendRepair(FileCall sync) {
    return unsynced.wouldAppendRepair(sync.secondPath());
  }

  private void recordOpen(FileCall call) throws IOException {
    if (call.createsFile()) {
      unsynced.beforeCreate(call.file());
    } else if (!call.hasOpenFlag(FileCall.O_EXCL) && Files.isWritable(call.file())) {
      unsynced.beforeOpenForWriting(call.file());
      if (call.hasOpenFlag(FileCall.O_TRUNC)) {
        unsynced.beforeTruncate(call.file(), call.file(), /* size= */ 0);
      }
    }
  }

  private void recordMmap(CallListener.Call call, Path descriptorPath) throws IOException {
    if (OpenDescriptor.of(call).isWritable()) {
      unsynced.beforeMapShared(descriptorPath);
    }
  }

  private void recordFallocate(CallListener.Call call, FileCall fileCall) throws IOException {
    // The call is fallocate(fd, mode, offset, length).
    int mode = (int) call.argument(1);
    boolean mayChangeContent = (mode & ~FALLOC_FL_KEEP_SIZE) != 0;
    if (mayChangeContent) {
      // The simulated power loss cannot undo a punched hole, so treat earlier writes as synced.
      unsynced.sync(fileCall.file(), fileCall.secondPath(), /* isDataOnly= */ false);
    }
    boolean keepsSize = (mode & FALLOC_FL_KEEP_SIZE) != 0;
    long minimumSize = keepsSize ? 0 : call.argument(2) + call.argument(3);
    unsynced.beforeAllocate(fileCall.file(), fileCall.secondPath(), minimumSize);
  }

  private void recordMsync(CallListener.Call call) throws IOException {
    for (MappedRange range : MappedRange.syncedBy(call, folder)) {
      if (!Files.exists(range.file())) {
        // The file may still exist under another name, so treat the call as undecodable.
        throw new NoSuchFileException(range.file().toString());
      }
      unsynced.syncRange(range.file(), range.from(), range.to());
    }
  }

  private void recordRename(Path from, Path to) throws IOException {
    boolean canUndo = unsynced.beforeRename(from, to);
    if (!canUndo) {
      statistics.recordWhyDataSurvived(Spared.FOLDER_RENAME);
    }
  }

  void recordSyncOutsideDataFolder(CallListener.Call call) {
    unsynced.syncExternalFile(call.procFile("fd/" + call.descriptor()));
  }

  /**
   * Records a sync that was not decoded again, since {@link DecodedCallCache} had cached its file.
   */
  void recordCachedSync(Path file) {
    try {
      unsynced.sync(file, file, /* isDataOnly= */ true);
    } catch (IOException e) {
      recordUndecodedCall(SystemCall.FSYNC, e);
    }
  }

  /** Records an undecodable call by treating all earlier writes as synced. */
  void recordUndecodedCall(SystemCall call, Exception cause) {
    if (firstUndecodedAt.isEmpty()) {
      LOG.warn("the call {} in {} was not understood: {}", call, folder, cause.toString());
      firstUndecodedAt = Optional.of(WallClock.now());
    }
    isTrackingLost = true;
    try {
      unsynced.syncAll();
    } catch (IOException e) {
      markUntrackable(Spared.UNREADABLE_CALLS);
    }
  }

  void markUntrackable(Spared reason) {
    untrackableReason = Optional.of(reason);
  }

  void expectExternalChanges() {
    expectsExternalChanges = true;
  }

  void syncAll() throws IOException {
    unsynced.syncAll();
  }

  void beforeStart() throws IOException {
    syncUnseenChanges();
    unsynced.afterExit();
    // To exit after a failed sync is correct, although the next start cannot tell what it lost.
    unsynced.forgetFailedSyncs();
    failedSync = Optional.empty();
    untrackableReason = Optional.empty();
    firstUndecodedAt = Optional.empty();
    isTrackingLost = false;
    isCopyIncomplete = false;
  }

  private void syncUnseenChanges() throws IOException {
    if (expectsExternalChanges || untrackableReason.isPresent()) {
      unsynced.syncAll();
      expectsExternalChanges = false;
    }
  }

  void copyFilesInUse(Instant changedSince) throws IOException {
    isCopyIncomplete = !unsynced.copyFilesInUse(changedSince);
  }

  long writableBytes() throws IOException {
    return unsynced.writableBytes();
  }

  /** Simulates a power loss; see {@link UnsyncedData#dropUnsynced}. */
  PowerLoss dropUnsynced(Optional<SplittableRandom> random) throws IOException {
    Optional<Spared> sparedReason =
        untrackableReason.isPresent() ? untrackableReason : reasonToSpareFiles();
    syncUnseenChanges();
    unsynced.writeBack(WallClock.now().minus(WRITE_BACK_DELAY));
    UnsyncedData.Loss lostData = unsynced.dropUnsynced(random);
    if (sparedReason.isEmpty() && isTrackingLost && lostData.bytes() == 0) {
      sparedReason = Optional.of(Spared.UNREADABLE_CALLS);
    }
    sparedReason.ifPresent(statistics::recordWhyDataSurvived);
    return new PowerLoss(lostData, sparedReason);
  }

  private Optional<Spared> reasonToSpareFiles() throws IOException {
    if (firstUndecodedAt.isPresent() && unsynced.hasUntrackedChanges(firstUndecodedAt.get())) {
      return Optional.of(Spared.UNREADABLE_CALLS);
    }
    if (unsynced.hasFileOfUnknownOrigin()) {
      return Optional.of(Spared.MOVED_IN_FILE);
    }
    return isCopyIncomplete ? Optional.of(Spared.LARGE_FILE) : Optional.empty();
  }
}

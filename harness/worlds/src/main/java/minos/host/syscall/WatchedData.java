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
 * Forwards the calls of a server to its {@link UnsyncedData}, and tracks which data a power loss
 * must keep because Minos could not observe it. Used under the lock of its supervisor.
 */
final class WatchedData {
  private static final MinosLog LOG = MinosLog.of(WatchedData.class);
  private static final int FALLOC_FL_KEEP_SIZE = 1;

  /** By default, Linux looks every 5 s for data that has been dirty for 30 s. */
  private static final Duration WRITE_BACK_DELAY = Duration.ofSeconds(35);

  private final Path folder;
  private final UnsyncedData data;
  private final Predicate<Path> isLog;
  private final CallKinds kinds;

  /** Why the running server may sync anything without a call that Minos sees. */
  private Optional<Spared> untrackableReason = Optional.empty();

  /** The time of the first undecodable call since the server started. */
  private Optional<Instant> firstUndecodedAt = Optional.empty();

  /** Whether no write or sync has been decoded since the latest undecodable call. */
  private boolean isInDoubt;

  private boolean isCopyIncomplete;
  private boolean expectsForeignChanges;

  /**
   * The result of a power loss.
   *
   * @param spared why it proves nothing; empty if it is effective
   */
  record PowerLoss(UnsyncedData.Loss lostData, Optional<Spared> spared) {}

  WatchedData(Path folder, UnsyncedData data, Predicate<Path> isLog, CallKinds kinds) {
    this.folder = folder;
    this.data = data;
    this.isLog = isLog;
    this.kinds = kinds;
  }

  /** Called just before a call takes place. */
  void record(CallListener.Call call, FileCall fileCall) throws IOException {
    data.endCallOf(call.thread);
    if (isLog.test(fileCall.file())) {
      return;
    }
    Path name = fileCall.file();
    Path other = fileCall.other();
    switch (fileCall.effect()) {
      case OPEN -> open(fileCall);
      case WRITE -> data.write(other, OpenDescriptor.of(call).locate(call, fileCall.amount()));
      case SYNCHRONOUS_WRITE ->
          data.writeSynchronously(other, OpenDescriptor.of(call).locate(call, fileCall.amount()));
      case MAP -> map(call, other);
      case TRUNCATE -> data.truncate(name, other, fileCall.amount());
      case ALLOCATE -> allocate(call, fileCall);
      case FSYNC -> data.sync(name, other, call.syscall == SystemCall.FDATASYNC);
      case SYNC_RANGE -> syncMappings(call);
      case SYNC_ALL -> data.syncAll();
      case RENAME -> rename(name, other);
      case LINK, SYMLINK -> data.link(name, other);
      case MKDIR -> data.createFolder(name);
      case UNLINK -> data.remove(name);
      case ASYNCHRONOUS -> markUntrackable(Spared.ASYNCHRONOUS_IO);
      case DUPLICATE, CONNECT -> {}
    }
    if (fileCall.isWrite() || fileCall.isSync()) {
      isInDoubt = false;
    }
  }

  private void open(FileCall call) throws IOException {
    if (call.creates()) {
      data.create(call.file());
    } else if (!call.hasOpenFlag(FileCall.EXCLUSIVE) && Files.isWritable(call.file())) {
      data.openForWriting(call.file());
      if (call.hasOpenFlag(FileCall.TRUNCATE)) {
        data.truncate(call.file(), call.file(), 0);
      }
    }
  }

  private void map(CallListener.Call call, Path handle) throws IOException {
    if (OpenDescriptor.of(call).isWritable()) {
      data.mapShared(handle);
    }
  }

  private void allocate(CallListener.Call call, FileCall fileCall) throws IOException {
    int mode = (int) call.argument(1);
    if ((mode & ~FALLOC_FL_KEEP_SIZE) != 0) {
      // No power loss undoes a punched hole, so earlier writes must survive, too.
      data.sync(fileCall.file(), fileCall.other(), false);
    }
    long size = (mode & FALLOC_FL_KEEP_SIZE) == 0 ? call.argument(2) + call.argument(3) : 0;
    data.allocate(fileCall.file(), fileCall.other(), size);
  }

  private void syncMappings(CallListener.Call call) throws IOException {
    for (MappedRange range : MappedRange.of(call, folder)) {
      if (!Files.exists(range.file())) {
        throw new NoSuchFileException(range.file().toString()); // it may live on under another name
      }
      data.syncRange(range.file(), range.from(), range.to());
    }
  }

  private void rename(Path from, Path to) throws IOException {
    if (!data.rename(from, to)) {
      kinds.recordSpared(Spared.FOLDER_RENAME);
    }
  }

  void recordSyncElsewhere(CallListener.Call call) {
    data.syncElsewhere(call.proc("fd/" + call.descriptor()));
  }

  /** Records a sync that has passed as one of the {@link RepeatedCalls}. */
  void recordRepeatedSync(Path file) {
    try {
      data.sync(file, file, true);
    } catch (IOException e) {
      recordUndecodedCall(SystemCall.FSYNC, e);
    }
  }

  /** Records an undecodable call, which may have synced any earlier write, but no later write. */
  void recordUndecodedCall(SystemCall call, Exception why) {
    if (firstUndecodedAt.isEmpty()) {
      LOG.warn("the call {} in {} was not understood: {}", call, folder, why.toString());
      firstUndecodedAt = Optional.of(WallClock.now());
    }
    isInDoubt = true;
    try {
      data.syncAll();
    } catch (IOException e) {
      markUntrackable(Spared.UNREADABLE_CALLS);
    }
  }

  void markUntrackable(Spared unseen) {
    untrackableReason = Optional.of(unseen);
  }

  void expectForeignChanges() {
    expectsForeignChanges = true;
  }

  void syncAll() throws IOException {
    data.syncAll();
  }

  void beforeStart() throws IOException {
    keepUnseenChanges();
    data.afterExit();
    untrackableReason = Optional.empty();
    firstUndecodedAt = Optional.empty();
    isInDoubt = false;
    isCopyIncomplete = false;
  }

  private void keepUnseenChanges() throws IOException {
    if (expectsForeignChanges || untrackableReason.isPresent()) {
      data.syncAll();
      expectsForeignChanges = false;
    }
  }

  void copyFilesInUse(Instant changedSince) throws IOException {
    isCopyIncomplete = !data.copyFilesInUse(changedSince);
  }

  long writableBytes() throws IOException {
    return data.writableBytes();
  }

  /** See {@link UnsyncedData#dropUnsynced}. */
  PowerLoss dropUnsynced(Optional<SplittableRandom> random) throws IOException {
    Optional<Spared> spared =
        untrackableReason.isPresent() ? untrackableReason : reasonToSpareFiles();
    keepUnseenChanges();
    data.writeBack(WallClock.now().minus(WRITE_BACK_DELAY));
    UnsyncedData.Loss lostData = data.dropUnsynced(random);
    if (spared.isEmpty() && isInDoubt && lostData.bytes() == 0) {
      spared = Optional.of(Spared.UNREADABLE_CALLS);
    }
    spared.ifPresent(kinds::recordSpared);
    return new PowerLoss(lostData, spared);
  }

  private Optional<Spared> reasonToSpareFiles() throws IOException {
    if (firstUndecodedAt.isPresent() && data.hasUntrackedChanges(firstUndecodedAt.get())) {
      return Optional.of(Spared.UNREADABLE_CALLS);
    }
    if (data.hasFileOfUnknownOrigin()) {
      return Optional.of(Spared.MOVED_IN_FILE);
    }
    return isCopyIncomplete ? Optional.of(Spared.LARGE_FILE) : Optional.empty();
  }
}

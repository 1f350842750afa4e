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
 * Passes the calls of a server on to its {@link UnsyncedData}, and knows what a power loss must
 * spare because Minos could not see it. Used under the lock of its supervisor.
 */
final class WatchedData {
  private static final MinosLog LOG = MinosLog.of(WatchedData.class);
  private static final int FALLOC_FL_KEEP_SIZE = 1;

  /** By default, Linux looks every 5 s for data that has been dirty for 30 s. */
  private static final Duration WRITE_BACK = Duration.ofSeconds(35);

  private final Path folder;
  private final UnsyncedData data;
  private final Predicate<Path> isLog;
  private final CallKinds kinds;

  /** Why the running server may sync anything without a call that Minos sees. */
  private Optional<Spared> blindness = Optional.empty();

  /** When a call was first not understood, since the server has started. */
  private Optional<Instant> firstMiss = Optional.empty();

  /** Whether no write or sync was understood since the latest call that was not. */
  private boolean isInDoubt;

  private boolean isCopyIncomplete;
  private boolean expectsForeignChanges;

  /**
   * The result of a power loss.
   *
   * @param spared why it proves nothing; empty if it is effective
   */
  record PowerLoss(UnsyncedData.Loss taken, Optional<Spared> spared) {}

  WatchedData(Path folder, UnsyncedData data, Predicate<Path> isLog, CallKinds kinds) {
    this.folder = folder;
    this.data = data;
    this.isLog = isLog;
    this.kinds = kinds;
  }

  /** Called just before a call takes place. */
  void record(CallListener.Call call, FileCall onFile) throws IOException {
    data.endCallOf(call.thread);
    if (isLog.test(onFile.file())) {
      return;
    }
    Path name = onFile.file();
    Path other = onFile.other();
    switch (onFile.effect()) {
      case OPEN -> open(onFile);
      case WRITE -> data.write(other, OpenDescriptor.of(call).locate(call, onFile.amount()));
      case SYNCHRONOUS_WRITE ->
          data.writeSynchronously(other, OpenDescriptor.of(call).locate(call, onFile.amount()));
      case MAP -> map(call, other);
      case TRUNCATE -> data.truncate(name, other, onFile.amount());
      case ALLOCATE -> allocate(call, onFile);
      case FSYNC -> data.sync(name, other, call.which == SystemCall.FDATASYNC);
      case SYNC_RANGE -> syncMappings(call);
      case SYNC_ALL -> data.syncAll();
      case RENAME -> rename(name, other);
      case LINK, SYMLINK -> data.link(name, other);
      case MKDIR -> data.createFolder(name);
      case UNLINK -> data.remove(name);
      case ASYNCHRONOUS -> blindTo(Spared.ASYNCHRONOUS_IO);
      case DUPLICATE, CONNECT -> {}
    }
    if (onFile.isWrite() || onFile.isSync()) {
      isInDoubt = false;
    }
  }

  private void open(FileCall call) throws IOException {
    if (call.creates()) {
      data.create(call.file());
    } else if (!call.has(FileCall.EXCLUSIVE) && Files.isWritable(call.file())) {
      data.openForWriting(call.file());
      if (call.has(FileCall.TRUNCATE)) {
        data.truncate(call.file(), call.file(), 0);
      }
    }
  }

  private void map(CallListener.Call call, Path handle) throws IOException {
    if (OpenDescriptor.of(call).isWritable()) {
      data.mapShared(handle);
    }
  }

  private void allocate(CallListener.Call call, FileCall onFile) throws IOException {
    int mode = (int) call.argument(1);
    if ((mode & ~FALLOC_FL_KEEP_SIZE) != 0) {
      // No power loss undoes a punched hole, so what came before it must stay, too.
      data.sync(onFile.file(), onFile.other(), false);
    }
    long size = (mode & FALLOC_FL_KEEP_SIZE) == 0 ? call.argument(2) + call.argument(3) : 0;
    data.allocate(onFile.file(), onFile.other(), size);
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
      kinds.spare(Spared.FOLDER_RENAME);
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
      missed(SystemCall.FSYNC, e);
    }
  }

  /**
   * A call that is not understood may have synced anything so far, but nothing that comes later.
   */
  void missed(SystemCall call, Exception why) {
    if (firstMiss.isEmpty()) {
      LOG.warn("the call {} in {} was not understood: {}", call, folder, why.toString());
      firstMiss = Optional.of(WallClock.now());
    }
    isInDoubt = true;
    try {
      data.syncAll();
    } catch (IOException e) {
      blindTo(Spared.UNREADABLE_CALLS);
    }
  }

  void blindTo(Spared unseen) {
    blindness = Optional.of(unseen);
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
    blindness = Optional.empty();
    firstMiss = Optional.empty();
    isInDoubt = false;
    isCopyIncomplete = false;
  }

  private void keepUnseenChanges() throws IOException {
    if (expectsForeignChanges || blindness.isPresent()) {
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

  /** See {@link UnsyncedData#lose}. */
  PowerLoss lose(Optional<SplittableRandom> random) throws IOException {
    Optional<Spared> spared = blindness.isPresent() ? blindness : sparedFiles();
    keepUnseenChanges();
    data.writeBack(WallClock.now().minus(WRITE_BACK));
    UnsyncedData.Loss taken = data.lose(random);
    if (spared.isEmpty() && isInDoubt && taken.bytes() == 0) {
      spared = Optional.of(Spared.UNREADABLE_CALLS);
    }
    spared.ifPresent(kinds::spare);
    return new PowerLoss(taken, spared);
  }

  private Optional<Spared> sparedFiles() throws IOException {
    if (firstMiss.isPresent() && data.hasUntrackedChanges(firstMiss.get())) {
      return Optional.of(Spared.UNREADABLE_CALLS);
    }
    if (data.hasFileOfUnknownOrigin()) {
      return Optional.of(Spared.MOVED_IN_FILE);
    }
    return isCopyIncomplete ? Optional.of(Spared.LARGE_FILE) : Optional.empty();
  }
}

package minos.host.syscall;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import minos.cluster.CallPoint;
import minos.cluster.CallPoint.Action;
import minos.cluster.ErrorPathCounts;
import minos.cluster.SystemCalls;
import minos.sighting.MarkedFiles;

/**
 * Intercepts one server's system calls, across restarts. Counts them by {@link SyscallStatistics
 * kind}, such as {@code fsync *.wal after write}, and blocks the call that a fault's {@link
 * CallTrap} waits for. Subclasses answer all other calls: they let them proceed, or supply a
 * result.
 */
public abstract sealed class Supervisor implements AutoCloseable
    permits ContainerSupervisor, ProcessSupervisor {
  /**
   * Servers start through a Perl script that installs the seccomp filter. Setting this environment
   * variable to 0 silences Perl's locale warnings.
   */
  public static final String PERL_BADLANG = "PERL_BADLANG";

  static final int EIO = 5;
  static final int ENOSPC = 28;

  final Path dataFolder;
  final SyscallStatistics statistics;
  final SeenPoints points;
  Optional<CallSightings> sightings = Optional.empty();

  /** Matches files that are not data, such as the server's diagnostic log. */
  private final Predicate<Path> isDiagnosticLog;

  private final Map<String, String> lastCallByFilePattern = new HashMap<>();
  private final DecodedCallCache callCache = new DecodedCallCache(this::expireCallCache);
  private volatile Optional<CallListener> listener = Optional.empty();
  private Optional<CallTrap> trap = Optional.empty();
  private long writtenBytes;
  private volatile boolean isSteadyLeader;

  /** The file that a short write has filled; its next write or sync fails. */
  private Optional<Path> fullFile = Optional.empty();

  /** The file to which no write succeeds any more, so that no retry makes up for a failed one. */
  private Optional<Path> unwritableFile = Optional.empty();

  /** The file whose next write would hide what its failed sync has left, and so is not answered. */
  private Optional<Path> stalledFile = Optional.empty();

  /** After a torn write, no call is answered: another thread could append behind its first part. */
  private boolean awaitsPowerLoss;

  /**
   * Creates the supervisor of a server that has not started yet.
   *
   * @param canFailSyncs whether {@link #recordFailedSync} keeps later syncs from writing its pages
   */
  Supervisor(
      Path dataFolder,
      Predicate<Path> isDiagnosticLog,
      SyscallStatistics statistics,
      boolean canFailSyncs) {
    this.points = new SeenPoints(canFailSyncs);
    this.dataFolder = dataFolder;
    this.isDiagnosticLog = isDiagnosticLog;
    this.statistics = statistics;
  }

  /** Follows marks through the server's files. Call this before its first start. */
  public synchronized void reportTo(MarkedFiles files) {
    sightings = Optional.of(new CallSightings(dataFolder, isDiagnosticLog, files));
  }

  /** Decodes a call and answers it, usually through {@link #answerUnlessTrapped}. */
  abstract void handle(CallListener.Call call);

  /** Whether cached calls ({@link DecodedCallCache}) may bypass {@link #handle}. */
  boolean allowsCaching() {
    return true;
  }

  /** Called for each file that a cached call synced, or that the kernel would have written back. */
  void onCachedSync(Path file) {}

  /** Called before Minos writes in the caller's place. */
  void recordWrite(CallListener.Call call, FileCall write) throws IOException {}

  /** Called before a sync fails. */
  void recordFailedSync(CallListener.Call call, FileCall sync) throws IOException {}

  /** Whether the next append and its sync would make up for a failure of this sync. */
  boolean wouldAppendRepair(FileCall sync) {
    return false;
  }

  /** Replaces the listener with a new one for the next start of the server. */
  public synchronized void restartListenerAt(Path socket) throws IOException {
    close();
    lastCallByFilePattern.clear();
    points.beforeStart();
    fullFile = Optional.empty();
    unwritableFile = Optional.empty();
    stalledFile = Optional.empty();
    awaitsPowerLoss = false;
    listener = Optional.of(new CallListener(socket, this::receive));
  }

  Optional<CallListener> listener() {
    return listener;
  }

  private void receive(CallListener.Call call) {
    synchronized (this) {
      if (callCache.isInvalidatedBy(call)) {
        flushCallCache();
      }
      if (callCache.proceedIfCached(call)) {
        return;
      }
    }
    handle(call);
  }

  synchronized void flushCallCache() {
    callCache.clear().forEach(this::onCachedSync);
  }

  private synchronized void expireCallCache() {
    if (callCache.isExpired()) {
      flushCallCache();
    }
  }

  /**
   * Counts a call, and answers it now or when the trap releases it.
   *
   * @param fileCall empty if the call is not on a file in the data folder
   */
  synchronized void answerUnlessTrapped(
      CallListener.Call call, Optional<FileCall> fileCall, Runnable answer) {
    if (fileCall.filter(this::waitsForPowerLoss).isPresent()) {
      return;
    }
    if (fileCall.filter(this::needsSpaceInFullFile).isPresent()) {
      fullFile = Optional.empty();
      call.completeWith(ENOSPC);
      return;
    }
    Optional<String> kind = fileCall.flatMap(decoded -> recordCall(call, decoded));
    if (trap.isEmpty()) {
      answer.run();
      return;
    }
    String file = kind.isEmpty() ? "" : relativePath(fileCall.orElseThrow()).toString();
    CallTrap.Call answers =
        kind.isEmpty() ? answer::run : new DataCall(call, fileCall.orElseThrow(), answer);
    boolean isHeld = trap.get().tryHold(call.threadId, kind, file, answers);
    if (!isHeld) {
      answer.run();
    }
  }

  /** Whether a write may be waiting for the end of the server, which then cannot be paused. */
  synchronized boolean holdsWrites() {
    return stalledFile.isPresent();
  }

  private boolean waitsForPowerLoss(FileCall call) {
    return awaitsPowerLoss || (call.isWrite() && stalledFile.equals(Optional.of(call.file())));
  }

  /**
   * After a short write, a sync fails, too. So a server that overlooks the short count, but checks
   * its sync, acknowledges nothing.
   */
  private boolean needsSpaceInFullFile(FileCall call) {
    Optional<Path> file = Optional.of(call.file());
    return (fullFile.equals(file) && (call.isWrite() || call.isSync()))
        || (unwritableFile.equals(file) && call.isWrite());
  }

  /** The answers that a fault can give to a call on a data file. */
  private final class DataCall implements CallTrap.Call {
    private final CallListener.Call call;
    private final FileCall fileCall;
    private final Runnable ordinaryAnswer;

    DataCall(CallListener.Call call, FileCall fileCall, Runnable ordinaryAnswer) {
      this.call = call;
      this.fileCall = fileCall;
      this.ordinaryAnswer = ordinaryAnswer;
    }

    @Override
    public void proceed() {
      ordinaryAnswer.run();
    }

    @Override
    public boolean allows(Action action) {
      return !action.cutsWrite()
          || PartialWrite.of(call, fileCall)
              .filter(part -> action == Action.TORN_WRITE || part.canComplete())
              .isPresent();
    }

    @Override
    public boolean isHarmless(Action action) {
      return action == Action.FAILED_SYNC && wouldAppendRepair(fileCall);
    }

    @Override
    public void answer(Action action) throws IOException {
      // Another thread may have moved the end of the file since the call was chosen.
      Optional<PartialWrite> part =
          action.cutsWrite() ? PartialWrite.of(call, fileCall) : Optional.empty();
      if (part.isPresent()) {
        recordWrite(call, part.get().asCall());
      }
      if (action == Action.TORN_WRITE) {
        awaitsPowerLoss = true;
        if (part.isPresent()) {
          part.get().write(/* reachesDisk= */ true);
          onCachedSync(fileCall.file());
        }
      } else if (part.isPresent()) {
        fullFile = Optional.of(fileCall.file());
        part.get().complete();
      } else if (action == Action.FAILED_SYNC) {
        stalledFile = Optional.of(fileCall.file()).filter(any -> wouldAppendRepair(fileCall));
        recordFailedSync(call, fileCall);
        call.completeWith(EIO);
      } else if (action == Action.IO_ERROR) {
        stalledFile = Optional.of(fileCall.file());
        call.completeWith(EIO);
      } else {
        if (action == Action.FULL_DISK) {
          unwritableFile = Optional.of(fileCall.file());
        }
        call.completeWith(ENOSPC);
      }
    }
  }

  /** Counts a call and returns its kind; empty if faults never target this call. */
  private Optional<String> recordCall(CallListener.Call call, FileCall fileCall) {
    String name = fileCall.kindName();
    if (name.isEmpty() || isDiagnosticLog.test(fileCall.file())) {
      return Optional.empty();
    }
    Path file = relativePath(fileCall);
    writtenBytes += fileCall.isWrite() ? fileCall.sizeOrFlags() : 0;
    if (trap.isEmpty() && fullFile.isEmpty() && allowsCaching()) {
      callCache.cache(
          call,
          fileCall,
          repeat -> {
            writtenBytes += fileCall.isWrite() ? repeat.argument(2) : 0;
            sightings.ifPresent(it -> it.record(repeat, fileCall));
            points.add(statistics.recordCall(name, file, lastCallByFilePattern, isSteadyLeader));
          });
    }
    String kind = statistics.recordCall(name, file, lastCallByFilePattern, isSteadyLeader);
    points.add(kind);
    if (!points.canCutWrites(kind) && PartialWrite.mayOccurAt(call, fileCall)) {
      points.allowCutWrites(kind);
    }
    return Optional.of(kind);
  }

  /** Uses the second path, such as a rename's target, if the first is outside the data folder. */
  private Path relativePath(FileCall call) {
    return dataFolder.relativize(
        call.file().startsWith(dataFolder) ? call.file() : call.secondPath());
  }

  /** The total size of all observed writes to data files. */
  synchronized long writtenBytes() {
    return writtenBytes;
  }

  synchronized CallTrap setTrap(CallPoint target) {
    flushCallCache();
    trap = Optional.of(new CallTrap(target, statistics, points));
    return trap.get();
  }

  /** Removes a trap if it is still set, and then answers the call that it holds. */
  synchronized void removeTrap(CallTrap expectedTrap, Consumer<CallTrap> answer) {
    if (trap.equals(Optional.of(expectedTrap))) {
      trap = Optional.empty();
      answer.accept(expectedTrap);
    }
  }

  synchronized void removeUnlessTriggered(CallTrap expectedTrap) {
    if (!expectedTrap.triggered.isDone()) {
      removeTrap(expectedTrap, /* answer= */ any -> {}); // it holds no call
    }
  }

  synchronized void beginLoad(ErrorPathCounts counts) {
    points.beginLoad(counts);
  }

  /** Sets whether this server leads a working cluster, so that its calls count as routine. */
  void setSteadyLeader(boolean steady) {
    isSteadyLeader = steady;
  }

  synchronized Optional<String> lastRareCall() {
    return points.latestBeside(statistics.busiestFiles());
  }

  SystemCalls.Kinds kindCounts() {
    return statistics.summary();
  }

  @Override
  public void close() {
    listener.ifPresent(CallListener::close);
  }
}

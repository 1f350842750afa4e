package minos.host.syscall;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import minos.cluster.CallPoint;
import minos.cluster.SystemCalls;

/**
 * Watches the system calls of one server, over all its restarts: counts their kinds, and holds the
 * one that a {@link CallTrap} waits for. A subclass answers the others.
 */
public abstract sealed class Supervisor implements AutoCloseable
    permits ContainerSupervisor, ProcessSupervisor {
  /** With 0 in this variable, Perl does not complain of a locale that it lacks. */
  public static final String QUIET_PERL = "PERL_BADLANG";

  static final int ENOSPC = 28;

  final Path data;
  final CallKinds kinds;

  private final Predicate<Path> isLog;
  private final Map<String, String> latestCalls = new HashMap<>();
  private final RepeatedCalls repeats = new RepeatedCalls(this::expireRepeats);
  private volatile Optional<CallListener> listener = Optional.empty();
  private Optional<CallTrap> trap = Optional.empty();
  private long writtenBytes;
  private volatile boolean isSteady;

  Supervisor(Path data, Predicate<Path> isLog, CallKinds kinds) {
    this.data = data;
    this.isLog = isLog;
    this.kinds = kinds;
  }

  /**
   * Finds out what a call is about, and then answers it, usually through {@link #unlessTrapped}.
   */
  abstract void handle(CallListener.Call call);

  /** Whether {@link RepeatedCalls} may pass without {@link #handle}. */
  boolean letsRepeatsPass() {
    return true;
  }

  /** Gets a file whose syncs have passed in that way. */
  void afterRepeatedSync(Path file) {}

  /** Waits for the next start of the server, in place of the previous one. */
  public synchronized void listenAt(Path next) throws IOException {
    close();
    latestCalls.clear();
    listener = Optional.of(new CallListener(next, this::receive));
  }

  Optional<CallListener> listener() {
    return listener;
  }

  private void receive(CallListener.Call call) {
    synchronized (this) {
      if (repeats.areOutdatedBy(call)) {
        forgetRepeats();
      }
      if (repeats.passes(call)) {
        return;
      }
    }
    handle(call);
  }

  synchronized void forgetRepeats() {
    repeats.forget().forEach(this::afterRepeatedSync);
  }

  private synchronized void expireRepeats() {
    if (repeats.areExpired()) {
      forgetRepeats();
    }
  }

  /**
   * Counts a call, and answers it now or when its trap lets it go.
   *
   * @param onFile empty if it is on no file of the data folder
   */
  synchronized void unlessTrapped(
      CallListener.Call call, Optional<FileCall> onFile, Runnable answer) {
    Optional<String> kind = onFile.flatMap(it -> count(call, it));
    if (trap.isEmpty()
        || !trap.get()
            .holds(
                call.thread,
                kind,
                kind.isEmpty() ? "" : within(onFile.orElseThrow()).toString(),
                answer,
                () -> call.endWith(ENOSPC))) {
      answer.run();
    }
  }

  /** Returns its kind; empty for calls that are no crash points. */
  private Optional<String> count(CallListener.Call call, FileCall onFile) {
    String name = onFile.name();
    if (name.isEmpty() || isLog.test(onFile.file())) {
      return Optional.empty();
    }
    Path file = within(onFile);
    writtenBytes += onFile.isWrite() ? onFile.amount() : 0;
    if (trap.isEmpty() && letsRepeatsPass()) {
      repeats.remember(
          call,
          onFile,
          bytes -> {
            writtenBytes += bytes;
            String unused = kinds.count(name, file, latestCalls, isSteady);
          });
    }
    return Optional.of(kinds.count(name, file, latestCalls, isSteady));
  }

  private Path within(FileCall call) {
    return data.relativize(call.file().startsWith(data) ? call.file() : call.other());
  }

  /** The bytes of all writes to the data that it has seen. */
  synchronized long writtenBytes() {
    return writtenBytes;
  }

  synchronized CallTrap set(CallPoint wanted) {
    forgetRepeats();
    trap = Optional.of(new CallTrap(wanted, kinds));
    return trap.get();
  }

  /** Removes a trap if it is still set, and then answers the call that it holds. */
  synchronized void remove(CallTrap set, Consumer<CallTrap> answer) {
    if (trap.equals(Optional.of(set))) {
      trap = Optional.empty();
      answer.accept(set);
    }
  }

  synchronized void removeUnlessSprung(CallTrap set) {
    if (!set.sprung.isDone()) {
      remove(set, any -> {});
    }
  }

  void setSteady(boolean steady) {
    isSteady = steady;
  }

  SystemCalls.Kinds kinds() {
    return kinds.count();
  }

  @Override
  public void close() {
    listener.ifPresent(CallListener::close);
  }
}

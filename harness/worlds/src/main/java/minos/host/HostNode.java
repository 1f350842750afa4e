package minos.host;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import minos.cluster.DiskUse;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node.State;
import minos.cluster.NodeClock;
import minos.cluster.Saboteur;
import minos.cluster.ServerExit;
import minos.cluster.capability.HasClock;
import minos.cluster.capability.HasPowerSupply;
import minos.cluster.capability.HasRealProcess;
import minos.cluster.capability.HasSaboteur;
import minos.host.ServerProcess.Signal;
import minos.host.disk.LoopDiskSaboteur;
import minos.time.Polling;

/**
 * A node that is a server on a {@link Host}; it keeps its address and data when it is restarted.
 */
public class HostNode implements ServerNode, HasClock, HasSaboteur, HasPowerSupply, HasRealProcess {
  private static final Duration STATE_CHANGE_TIMEOUT = Duration.ofSeconds(10);

  private final Host host;
  private final ServerProcess process;
  private final List<ServerExit> unexpectedExits = new CopyOnWriteArrayList<>();
  private Optional<StartListener> startListener = Optional.empty();
  private Optional<Saboteur> saboteur = Optional.empty();
  private Optional<LoopDiskSaboteur> loopDisk = Optional.empty();
  private Optional<NodeClock> clock = Optional.empty();
  private volatile boolean shouldBeRunning;
  private int startCount;
  private volatile Runnable launchListener = () -> {};
  private Optional<Pattern> expectedExitPattern = Optional.empty();
  private boolean isExitRecorded;
  private volatile boolean mayExit;
  private volatile boolean isDownForGood;
  private volatile boolean mayExitCleanly;

  /** Empty until the server reports it. Unless it is "real", a kill loses unsynced writes. */
  private volatile String diskKind = "";

  /** Injects or heals the faults that a host missed while its server was down. */
  public interface StartListener {
    void beforeRestart(Host host) throws FaultNotInjected;

    void afterStart(Host host) throws FaultNotInjected;
  }

  public HostNode(Host host, ServerProcess process) {
    this.host = host;
    this.process = process;
  }

  public Host host() {
    return host;
  }

  @Override
  public String name() {
    return host.name();
  }

  /** Sets the listener; call this before the first start. */
  public void setStartListener(StartListener newListener) {
    startListener = Optional.of(newListener);
  }

  /** Enables clock faults. */
  public void enableFaults(NodeClock nodeClock) {
    clock = Optional.of(nodeClock);
  }

  /** Enables the faults that the server injects into itself. */
  public void enableFaults(Saboteur builtInSaboteur) {
    saboteur = Optional.of(builtInSaboteur);
  }

  /**
   * Enables disk faults on loop disks: the node's private file systems, each backed by a file.
   *
   * @param folders the mount points of the node's loop disks on this machine, keyed by the paths
   *     that the server sees
   */
  public void enableLoopDiskFaults(Map<String, Path> folders) {
    loopDisk = Optional.of(new LoopDiskSaboteur(this, folders));
    enableFaults(loopDisk.get());
  }

  @Override
  public synchronized void start() throws FaultNotInjected {
    if (state() != State.GONE) {
      return;
    }
    recordUnexpectedExit();
    awaitExit();
    boolean isRestart = startCount > 0;
    if (isRestart && startListener.isPresent()) {
      startListener.get().beforeRestart(host);
    }
    process.start();
    shouldBeRunning = true;
    startCount++;
    isExitRecorded = false;
    if (startListener.isPresent()) {
      startListener.get().afterStart(host);
    }
    if (state() == State.GONE) {
      throw new FaultNotInjected(describeExit(" immediately after its start"));
    }
    launchListener.run();
  }

  @Override
  public void onLaunch(Runnable listener) {
    launchListener = listener;
  }

  /**
   * Marks the server's next exit as expected, for faults that end the server from outside its host.
   */
  protected final synchronized void expectNextExit() throws FaultNotInjected {
    recordUnexpectedExit();
    shouldBeRunning = false;
  }

  /** Notifies the listener that the server was restarted externally, on a new host. */
  protected final void onExternalRestart() throws FaultNotInjected {
    if (startListener.isPresent()) {
      startListener.get().afterStart(host);
    }
  }

  /** Starts the server at cluster startup; tolerates an immediate exit if exits are allowed. */
  public void startInitially() throws FaultNotInjected {
    try {
      start();
    } catch (FaultNotInjected e) {
      // start() sets shouldBeRunning only once the process has been launched.
      boolean isToleratedExit = mayExit && shouldBeRunning;
      if (!isToleratedExit) {
        throw e;
      }
    }
  }

  @Override
  public synchronized void kill() throws FaultNotInjected {
    expectNextExit();
    process.signal(Signal.KILL);
    awaitExit();
  }

  @Override
  public synchronized void stop() throws FaultNotInjected {
    expectNextExit();
    process.signal(Signal.TERM);
    process.signal(Signal.CONT); // A paused process receives the signal only when it resumes.
    awaitExit();
  }

  @Override
  public void pause() throws FaultNotInjected {
    if (state() == State.GONE) {
      throw new FaultNotInjected(name() + " is down and cannot be paused");
    }
    // Repeat the signal: a server such as PostgreSQL may fork while its processes are being listed.
    awaitState(
        "PAUSED after SIGSTOP",
        () -> {
          process.signal(Signal.STOP);
          return state() == State.PAUSED;
        });
  }

  @Override
  public void resume() throws FaultNotInjected {
    if (state() == State.PAUSED) {
      process.signal(Signal.CONT);
      awaitState("RUNNING after SIGCONT", () -> state() == State.RUNNING);
    }
  }

  @Override
  public State state() throws FaultNotInjected {
    if (isDownForGood) {
      return State.LOST;
    }
    State current = process.state();
    if (current == State.GONE && shouldBeRunning && mayExitCleanly) {
      awaitExit();
      isDownForGood = process.exitedCleanly();
    }
    return isDownForGood ? State.LOST : current;
  }

  @Override
  public void keepDown(boolean down) {
    isDownForGood = down;
  }

  @Override
  public void allowCleanExit() {
    mayExitCleanly = true;
  }

  @Override
  public NodeClock clock() throws FaultNotInjected {
    return clock.orElseThrow(() ->
        new FaultNotInjected(
            name() + " was started without libfaketime, so its clocks cannot be set"));
  }

  @Override
  public String program() throws FaultNotInjected {
    return process.program();
  }

  @Override
  public void followOutput(Consumer<String> lines) {
    process.followOutput(lines);
  }

  @Override
  public String lastWords() {
    return process.logTail();
  }

  @Override
  public String dumpStacks() throws FaultNotInjected {
    expectNextExit();
    return StackDumper.dump(process, localPids());
  }

  /** The exit code and the last error of the process. */
  public String describeExit() {
    return describeExit(/* when= */ "");
  }

  private String describeExit(String when) {
    return "%s %s%s; last output: %s"
        .formatted(name(), process.exitDescription(), when, lastWords());
  }

  @Override
  public synchronized void expectExits(Pattern pattern) {
    expectedExitPattern = Optional.of(pattern);
  }

  /** The number of times that the server has exited by itself, not counting expected exits. */
  public int unexpectedExitCount() {
    return unexpectedExits.size();
  }

  @Override
  public void killForGood() throws FaultNotInjected {
    kill();
    isDownForGood = true;
  }

  /**
   * The first exit of this node that no fault explains, with its last output; empty if there was
   * none.
   */
  public synchronized Optional<ServerExit> firstUnexpectedExit() throws FaultNotInjected {
    recordUnexpectedExit();
    String countSuffix =
        unexpectedExits.size() < 2 ? "" : "; it exited %d times".formatted(unexpectedExits.size());
    return unexpectedExits.stream()
        .findFirst()
        .map(first -> first.withMessage(first.message() + countSuffix));
  }

  private synchronized void recordUnexpectedExit() throws FaultNotInjected {
    if (!isExitRecorded && hasExitedByItself()) {
      isExitRecorded = true;
      String description = describeExit(startCount > 1 ? " after a restart" : "");
      boolean isExpected =
          expectedExitPattern.isPresent() && expectedExitPattern.get().matcher(description).find();
      if (!isExpected) {
        unexpectedExits.add(
            new ServerExit(
                name(),
                description,
                process.exitDescription(),
                process.exitNanos(),
                unexpectedExits.isEmpty() ? process.recentOutput() : "",
                /* coreDumpStack= */ ""));
      }
    }
  }

  /** Whether the server has exited without an injected fault. */
  public synchronized boolean hasExitedByItself() throws FaultNotInjected {
    return state() == State.GONE && shouldBeRunning && !mayExit;
  }

  /** Restarts the server if it has exited without an injected fault, as systemd would. */
  public synchronized void restartIfExited() throws FaultNotInjected {
    if (hasExitedByItself()) {
      try {
        start();
      } finally {
        shouldBeRunning = true; // so that a failed start is retried
      }
    }
  }

  @Override
  public void mayEnd(boolean isAllowed) {
    try {
      if (isAllowed) {
        recordUnexpectedExit(); // a fault does not excuse an earlier crash
      }
    } catch (FaultNotInjected e) {
      // The host does not answer, so the fault will fail with the same error.
    }
    mayExit = isAllowed;
  }

  /** Pauses the server if it has a loop disk. Returns false: the caller must not resume it. */
  @Override
  public boolean preparePowerLoss() throws FaultNotInjected {
    if (loopDisk.isPresent()) {
      pause();
    }
    return false;
  }

  @Override
  public void losePower() throws FaultNotInjected {
    if (loopDisk.isPresent()) {
      recordUnexpectedExit();
      shouldBeRunning = false; // the server may exit as soon as its writes fail
      loopDisk.get().losePower();
      kill();
      return;
    }
    if (diskKind.isEmpty() && state() == State.RUNNING) {
      diskKind = saboteur().report().disk();
    }
    if (diskKind.isEmpty() || diskKind.equals("real")) {
      throw new FaultNotInjected(
          name() + " cannot simulate a power loss, because its disk keeps all writes");
    }
    kill();
  }

  /** Without a loop disk, the server's simulated disk produces the torn writes. */
  @Override
  public void losePowerTearing() throws FaultNotInjected {
    if (loopDisk.isEmpty()) {
      losePower();
      return;
    }
    pause(); // freeze the files between the snapshot and the power loss
    loopDisk.get().snapshotFiles();
    losePower();
    loopDisk.get().tearWrites();
  }

  /** Asks the running node for its kind of disk, which decides what survives a kill. */
  public String queryDiskKind() throws FaultNotInjected {
    diskKind = saboteur().report().disk();
    return diskKind;
  }

  @Override
  public Saboteur saboteur() throws FaultNotInjected {
    return saboteur.orElseThrow(
        () -> new FaultNotInjected(name() + " cannot have faults injected inside its process"));
  }

  @Override
  public Optional<DiskUse> diskUse() throws FaultNotInjected {
    return loopDisk.isPresent() ? Optional.of(loopDisk.get().measureDiskUse()) : Optional.empty();
  }

  public Optional<LoopDiskSaboteur> loopDisk() {
    return loopDisk;
  }

  private void awaitState(String expectedState, Polling.Condition<FaultNotInjected> condition)
      throws FaultNotInjected {
    if (!Polling.until(STATE_CHANGE_TIMEOUT, condition)) {
      throw new FaultNotInjected(
          "%s is still %s, not %s, after %d s"
              .formatted(name(), state(), expectedState, STATE_CHANGE_TIMEOUT.toSeconds()));
    }
  }

  private void awaitExit() throws FaultNotInjected {
    awaitState("down", process::hasEnded);
  }
}

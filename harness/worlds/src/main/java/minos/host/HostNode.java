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
import minos.host.ServerProcess.Signal;
import minos.host.disk.LoopDiskSaboteur;
import minos.time.Polling;

/**
 * A node that is a server on a {@link Host}; it keeps its address and data when it is restarted.
 */
public class HostNode implements ServerNode {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final Host host;
  private final ServerProcess process;
  private final List<ServerExit> deaths = new CopyOnWriteArrayList<>();
  private Optional<StartListener> listener = Optional.empty();
  private Optional<Saboteur> saboteur = Optional.empty();
  private Optional<LoopDiskSaboteur> ownDisk = Optional.empty();
  private Optional<NodeClock> clock = Optional.empty();
  private volatile boolean started;
  private int starts;
  private Optional<Pattern> expectedExit = Optional.empty();
  private boolean deathNoted;
  private volatile boolean mayEnd;
  private volatile boolean lost;
  private volatile boolean mayFinish;

  /** What a kill leaves on its disk; empty until known. */
  private volatile String disk = "";

  /** Brings a host up to date with the faults that began or ended while its server was down. */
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

  /** Sets the listener, before the first start. */
  public void onStart(StartListener next) {
    listener = Optional.of(next);
  }

  /** Enables clock faults. */
  public void use(NodeClock settable) {
    clock = Optional.of(settable);
  }

  /** Enables the faults that the server injects into itself. */
  public void use(Saboteur inside) {
    saboteur = Optional.of(inside);
  }

  /**
   * Enables disk faults.
   *
   * @param folders mount points of its loop disks on this machine, by their paths for the server
   */
  public void useDisks(Map<String, Path> folders) {
    ownDisk = Optional.of(new LoopDiskSaboteur(this, folders));
    use(ownDisk.get());
  }

  @Override
  public synchronized void start() throws FaultNotInjected {
    if (state() != State.GONE) {
      return;
    }
    noteDeath();
    requireGone();
    if (starts > 0 && listener.isPresent()) {
      listener.get().beforeRestart(host);
    }
    process.start();
    started = true;
    starts++;
    deathNoted = false;
    if (listener.isPresent()) {
      listener.get().afterStart(host);
    }
    if (state() == State.GONE) {
      throw new FaultNotInjected(howItEnded(" immediately after its start"));
    }
  }

  /** For faults that end the server from outside its host: its next exit is explained. */
  protected final synchronized void expectEnd() throws FaultNotInjected {
    noteDeath();
    started = false;
  }

  /** For a server that somebody else has started again, on a new host. */
  protected final void hasReturned() throws FaultNotInjected {
    if (listener.isPresent()) {
      listener.get().afterStart(host);
    }
  }

  /** Starts it while the cluster starts, when it may be allowed to exit at once. */
  public void startFirst() throws FaultNotInjected {
    try {
      start();
    } catch (FaultNotInjected e) {
      if (!mayEnd || !started) {
        throw e;
      }
    }
  }

  @Override
  public synchronized void kill() throws FaultNotInjected {
    expectEnd();
    process.signal(Signal.KILL);
    requireGone();
  }

  @Override
  public synchronized void stop() throws FaultNotInjected {
    expectEnd();
    process.signal(Signal.TERM);
    process.signal(Signal.CONT); // A paused process receives the signal only when it resumes.
    requireGone();
  }

  @Override
  public void pause() throws FaultNotInjected {
    if (state() == State.GONE) {
      throw new FaultNotInjected(name() + " is down and cannot be paused");
    }
    process.signal(Signal.STOP);
    require("PAUSED after SIGSTOP", () -> state() == State.PAUSED);
  }

  @Override
  public void resume() throws FaultNotInjected {
    if (state() == State.PAUSED) {
      process.signal(Signal.CONT);
      require("RUNNING after SIGCONT", () -> state() == State.RUNNING);
    }
  }

  @Override
  public State state() throws FaultNotInjected {
    if (lost) {
      return State.LOST;
    }
    State now = process.state();
    if (now == State.GONE && started && mayFinish) {
      requireGone();
      lost = process.hasSucceeded();
    }
    return lost ? State.LOST : now;
  }

  @Override
  public void keepDown(boolean down) {
    lost = down;
  }

  @Override
  public void allowToFinish() {
    mayFinish = true;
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
    return process.lastWords();
  }

  /** The ids of its processes; empty if it is down, or does not run on this machine. */
  public List<Long> localProcesses() throws FaultNotInjected {
    return List.of();
  }

  @Override
  public String dumpStacks() throws FaultNotInjected {
    expectEnd();
    return StackDumper.dump(process, localProcesses());
  }

  /** The exit code and the last error of the process. */
  public String howItEnded() {
    return howItEnded("");
  }

  private String howItEnded(String when) {
    return "%s %s%s; last output: %s".formatted(name(), process.fate(), when, lastWords());
  }

  @Override
  public synchronized void expectExits(Pattern pattern) {
    expectedExit = Optional.of(pattern);
  }

  /** How often it has exited by itself, without the exits that were expected. */
  public int failures() {
    return deaths.size();
  }

  @Override
  public void killForGood() throws FaultNotInjected {
    kill();
    lost = true;
  }

  /**
   * The first exit of this node that no fault explains, with its last output; empty if there was
   * none.
   */
  public synchronized Optional<ServerExit> death() throws FaultNotInjected {
    noteDeath();
    String more = deaths.size() < 2 ? "" : "; it exited %d times".formatted(deaths.size());
    return deaths.stream().findFirst().map(first -> first.describedAs(first.sentence() + more));
  }

  private synchronized void noteDeath() throws FaultNotInjected {
    if (!deathNoted && hasExited()) {
      deathNoted = true;
      String how = howItEnded(starts > 1 ? " after a restart" : "");
      if (expectedExit.filter(it -> it.matcher(how).find()).isEmpty()) {
        deaths.add(
            new ServerExit(
                name(),
                how,
                process.fate(),
                process.exitNanos(),
                deaths.isEmpty() ? process.recentOutput() : "",
                ""));
      }
    }
  }

  /** Whether it has exited and no fault explains that. */
  public synchronized boolean hasExited() throws FaultNotInjected {
    return state() == State.GONE && started && !mayEnd;
  }

  /** Starts it again if it has exited and no fault explains that, as a supervisor would. */
  public synchronized void restartIfExited() throws FaultNotInjected {
    if (hasExited()) {
      try {
        start();
      } finally {
        started = true; // if that failed, a supervisor tries again
      }
    }
  }

  @Override
  public void mayEnd(boolean may) {
    mayEnd = may;
  }

  /** Simulates a power loss: kills the process, and drops all writes not yet fsynced. */
  @Override
  public boolean preparePowerLoss() throws FaultNotInjected {
    if (ownDisk.isPresent()) {
      pause();
    }
    return false;
  }

  @Override
  public void losePower() throws FaultNotInjected {
    if (ownDisk.isPresent()) {
      noteDeath();
      started = false; // it may exit as soon as its writes fail
      ownDisk.get().losePower();
      kill();
      return;
    }
    if (disk.isEmpty() && state() == State.RUNNING) {
      disk = saboteur().report().disk();
    }
    if (disk.isEmpty() || disk.equals("real")) {
      throw new FaultNotInjected(
          name() + " cannot simulate a power loss, because its disk keeps all writes");
    }
    kill();
  }

  /** A server that simulates its disk tears its writes itself. */
  @Override
  public void losePowerTearing() throws FaultNotInjected {
    if (ownDisk.isEmpty()) {
      losePower();
      return;
    }
    pause(); // so that its files do not change between their copy and the loss
    ownDisk.get().rememberFiles();
    losePower();
    ownDisk.get().tear();
  }

  /**
   * Asks the running node what a kill leaves on its disk; a paused or dead node cannot answer that.
   */
  public String learnDisk() throws FaultNotInjected {
    disk = saboteur().report().disk();
    return disk;
  }

  @Override
  public Saboteur saboteur() throws FaultNotInjected {
    return saboteur.orElseThrow(
        () -> new FaultNotInjected(name() + " cannot have faults injected inside its process"));
  }

  @Override
  public Optional<DiskUse> diskUse() throws FaultNotInjected {
    return ownDisk.isPresent() ? Optional.of(ownDisk.get().use()) : Optional.empty();
  }

  public Optional<LoopDiskSaboteur> ownDisk() {
    return ownDisk;
  }

  private void require(String wanted, Polling.Condition<FaultNotInjected> condition)
      throws FaultNotInjected {
    if (!Polling.until(LIMIT, condition)) {
      throw new FaultNotInjected(
          "%s is still %s, not %s, after %d s"
              .formatted(name(), state(), wanted, LIMIT.toSeconds()));
    }
  }

  private void requireGone() throws FaultNotInjected {
    require("down", process::hasEnded);
  }
}

package minos.docker;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import minos.cluster.DiskUse;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.Resources;
import minos.cluster.Saboteur;
import minos.cluster.StoredFiles;
import minos.time.Polling;

/** A node in a container, which keeps its address and volume when it is killed and restarted. */
final class ContainerNode implements Node {
  /** A task to run as soon as the process is running. */
  interface AfterStart {
    void onStart(ContainerNode node) throws FaultNotInjected;
  }

  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final Engine engine;
  private final NodeShell shell;
  private volatile ContainerSpec.NodeSpec spec;
  private volatile String id;
  private final String address;
  private final Optional<NetworkSidecar> network;
  private volatile ContainerProcesses processes;
  private AfterStart afterStart = node -> {};
  private Optional<Saboteur> saboteur = Optional.empty();
  private Optional<LoopDiskSaboteur> ownDisk = Optional.empty();
  private Optional<ContainerClock> clock = Optional.empty();
  private volatile boolean started;
  private boolean deathNoted;
  private volatile boolean mayEnd;
  private volatile boolean lost;

  /** What a kill leaves on its disk; empty until known. */
  private volatile String disk = "";

  /** Containers that another one has replaced, oldest first. */
  private final List<String> earlier = new CopyOnWriteArrayList<>();

  private final List<String> deaths = new CopyOnWriteArrayList<>();

  /**
   * @param network that it joins; empty if it has one of its own
   */
  ContainerNode(
      Engine engine,
      NodeShell shell,
      ContainerSpec.NodeSpec spec,
      String id,
      String address,
      Optional<NetworkSidecar> network) {
    this.engine = engine;
    this.shell = shell;
    this.spec = spec;
    this.id = id;
    this.address = address;
    this.network = network;
    this.processes = new ContainerProcesses(engine, id, spec.name());
    if (spec.settings().settableClocks()) {
      clock = Optional.of(new ContainerClock(this, new PreloadedLibraryClockProbe(this)));
    }
  }

  /**
   * @param afterStart called after every start; set before the first one
   */
  void afterStart(AfterStart afterStart) {
    this.afterStart = afterStart;
  }

  /**
   * @param told controls the node's process; set before any fault
   * @param time true time, if its clocks can be set
   */
  void controlledBy(NodeControl told, Optional<SelfReportedClockProbe.TrueTime> time) {
    saboteur = Optional.of(told);
    clock = time.map(right -> new ContainerClock(this, new SelfReportedClockProbe(told, right)));
  }

  @Override
  public String name() {
    return spec.name();
  }

  String id() {
    return id;
  }

  /** The ids of all containers that this node has used, the current one last. */
  List<String> allIds() {
    return Stream.concat(earlier.stream(), Stream.of(id)).toList();
  }

  /** Replaces the container of this node, which must be down; {@link #start} starts the new one. */
  void moveTo(String container, ContainerSpec.NodeSpec other) {
    earlier.add(id);
    id = container;
    spec = other;
    processes = new ContainerProcesses(engine, container, other.name());
  }

  String address() {
    return address;
  }

  ContainerSpec.NodeSpec spec() {
    return spec;
  }

  @Override
  public synchronized void kill() throws FaultNotInjected {
    noteDeath();
    started = false;
    processes.signal("KILL");
    requireGone();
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
  synchronized Optional<String> death() throws FaultNotInjected {
    noteDeath();
    String more = deaths.size() < 2 ? "" : "; it exited %d times".formatted(deaths.size());
    return deaths.stream().findFirst().map(first -> first + more);
  }

  private synchronized void noteDeath() throws FaultNotInjected {
    if (!deathNoted && hasExited()) {
      deathNoted = true;
      deaths.add(howItEnded());
    }
  }

  /** Whether it has exited and no fault explains that. */
  synchronized boolean hasExited() throws FaultNotInjected {
    return state() == State.GONE && started && !mayEnd;
  }

  /** Starts it again if it has exited and no fault explains that, as a supervisor would. */
  synchronized void restartIfExited() throws FaultNotInjected {
    if (hasExited()) {
      try {
        start();
      } finally {
        started = true; // if that failed, a supervisor tries again
      }
    }
  }

  /** The exit code and the last error of the process. */
  String howItEnded() {
    return "%s %s; last output: %s".formatted(name(), processes.fate(), lastWords());
  }

  @Override
  public void mayEnd(boolean may) {
    mayEnd = may;
  }

  @Override
  public synchronized void stop() throws FaultNotInjected {
    noteDeath();
    started = false;
    processes.signal("TERM");
    // A paused process receives the signal only when it resumes.
    processes.signalOthers("CONT");
    processes.signal("CONT");
    requireGone();
  }

  /** Simulates a power loss: kills the process, and drops all writes not yet fsynced. */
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

  /**
   * Asks the running node what a kill leaves on its disk; a paused or dead node cannot answer that.
   */
  String learnDisk() throws FaultNotInjected {
    disk = saboteur().report().disk();
    return disk;
  }

  @Override
  public ContainerClock clock() throws FaultNotInjected {
    return clock.orElseThrow(() ->
        new FaultNotInjected(
            name() + " was started without libfaketime, so its clocks cannot be set"));
  }

  @Override
  public Saboteur saboteur() throws FaultNotInjected {
    return saboteur.orElseThrow(
        () -> new FaultNotInjected(name() + " cannot have faults injected inside its process"));
  }

  @Override
  public Resources resources() {
    return new Cgroup(engine, this);
  }

  @Override
  public StoredFiles files() throws FaultNotInjected {
    if (state() != State.GONE) {
      throw new FaultNotInjected(name() + " is running, so its files cannot be changed");
    }
    return HostDataFolders.files(engine, this);
  }

  @Override
  public boolean hasFile(StoredFiles.Kind kind) throws FaultNotInjected {
    return !HostDataFolders.files(engine, this).list(kind).isEmpty();
  }

  @Override
  public Optional<DiskUse> diskUse() throws FaultNotInjected {
    return ownDisk.isPresent() ? Optional.of(ownDisk.get().use()) : Optional.empty();
  }

  Optional<LoopDiskSaboteur> ownDisk() {
    return ownDisk;
  }

  /** Enables disk faults, if the container was created with a disk of its own. */
  void takeOwnDisk() throws FaultNotInjected {
    LoopDiskSaboteur outside = new LoopDiskSaboteur(this, HostDataFolders.of(engine, this));
    ownDisk = Optional.of(outside);
    saboteur = Optional.of(outside);
  }

  /**
   * Writes a file into the container that has this node's tools, which need not be running: the
   * node's own one, or its {@link NetworkSidecar}.
   */
  void put(String folder, String file, String text) throws FaultNotInjected {
    try {
      String tools = network.map(NetworkSidecar::id).orElse(id);
      ContainerFileWriter.put(engine, tools, folder, file, text);
    } catch (IOException | RuntimeException e) {
      throw new FaultNotInjected(name() + ": " + folder + "/" + file + ": " + e.getMessage(), e);
    }
  }

  @Override
  public synchronized void start() throws FaultNotInjected {
    if (state() != State.GONE) {
      return;
    }
    noteDeath();
    requireGone();
    if (network.isPresent()) {
      network.get().prepare();
    }
    try {
      engine.client().startContainerCmd(id).exec();
      started = true;
      deathNoted = false;
      afterStart.onStart(this);
    } catch (RuntimeException e) {
      throw new FaultNotInjected(name() + " does not start: " + Engine.reason(e), e);
    }
    if (state() == State.GONE) {
      throw new FaultNotInjected(howItEnded().replaceFirst(";", " immediately after its start;"));
    }
  }

  @Override
  public void pause() throws FaultNotInjected {
    if (state() == State.GONE) {
      throw new FaultNotInjected(name() + " is down and cannot be paused");
    }
    processes.signal("STOP");
    // The engine signals only the first process, not its descendants.
    processes.signalOthers("STOP");
    require(State.PAUSED, "SIGSTOP");
  }

  @Override
  public void resume() throws FaultNotInjected {
    if (state() != State.PAUSED) {
      return;
    }
    processes.signalOthers("CONT");
    processes.signal("CONT");
    require(State.RUNNING, "SIGCONT");
  }

  @Override
  public String program() throws FaultNotInjected {
    try {
      return "image " + engine.client().inspectContainerCmd(id).exec().getConfig().getImage();
    } catch (RuntimeException e) {
      throw new FaultNotInjected(name() + ": " + Engine.reason(e), e);
    }
  }

  @Override
  public State state() throws FaultNotInjected {
    return lost ? State.LOST : processes.state();
  }

  /** Starts a program in the container; it ends when the container ends. */
  void launch(List<String> words) throws FaultNotInjected {
    try {
      shell.launch(network.map(NetworkSidecar::id).orElse(id), words);
    } catch (RuntimeException e) {
      throw new FaultNotInjected(
          name() + ": " + words.getFirst() + " does not start: " + Engine.reason(e), e);
    }
  }

  /** Whether the image of this node has a shell and the programs that faults need. */
  boolean hasTools() {
    return network.isEmpty();
  }

  /** The files of its container, as the Docker host sees them. */
  Path rootFolder() throws FaultNotInjected {
    return Path.of("/proc", String.valueOf(processes.pid()), "root");
  }

  LocalCommand.Result run(String script) throws FaultNotInjected {
    return network.isPresent() ? network.get().run(script) : shell.run(id, processes.pid(), script);
  }

  /**
   * Waits until the process has ended and the engine has noticed it, because the engine restarts
   * the container only then.
   */
  private void requireGone() throws FaultNotInjected {
    require("down", () -> processes.areGone() && state() == State.GONE);
  }

  private void require(State wanted, String after) throws FaultNotInjected {
    require(wanted + " after " + after, () -> state() == wanted);
  }

  private void require(String wanted, Polling.Condition<FaultNotInjected> condition)
      throws FaultNotInjected {
    if (!Polling.until(LIMIT, condition)) {
      throw new FaultNotInjected(
          "%s is still %s, not %s, after %d s"
              .formatted(name(), state(), wanted, LIMIT.toSeconds()));
    }
  }

  @Override
  public String output() {
    return ContainerLogs.sinceStart(engine, id);
  }

  @Override
  public String lastWords() {
    return ContainerLogs.lastWords(engine, id);
  }
}

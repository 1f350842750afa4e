package minos.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.ServerExit;
import minos.cluster.StoredFiles;
import minos.cluster.capability.ServerHealth;
import minos.host.ParallelTasks;
import minos.host.ServerNode;
import minos.host.clock.VdsoClock;
import minos.host.cluster.ClusterReadiness;
import minos.host.syscall.ProcessSupervisor;
import minos.local.Folders;
import minos.local.MachineLoad;
import minos.time.Time;

/**
 * The programs of one cluster, and the folder with their output. Subclasses say how a program is
 * launched, and connect the programs.
 */
public abstract class ClusterPrograms implements ServerHealth, AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration EXIT_POLL_INTERVAL = Duration.ofMillis(200);

  /** How often output file sizes are polled. This is the resolution of the log timestamps. */
  private static final Duration OUTPUT_POLL_INTERVAL = Duration.ofMillis(5);

  protected final ProgramOutput outputFiles;
  private final List<ProcessNode> nodes;
  private final OutputArrivalRecorder outputArrivals;
  protected final Time time;
  private final CleanupWatchdog watchdog;
  private final Optional<Path> logFolder;

  private boolean isPolling;

  /**
   * Creates the nodes without starting them.
   *
   * @param logFolder the run's log folder, if it keeps logs
   * @param folder the folder for their output, removed at the end
   */
  @SuppressWarnings("this-escape") // the nodes call back only once they are started
  protected ClusterPrograms(List<String> names, Optional<Path> logFolder, Path folder, Time time) {
    this.logFolder = logFolder;
    this.time = time;
    this.watchdog = new CleanupWatchdog(folder);
    this.outputFiles = new ProgramOutput(folder);

    this.outputArrivals = new OutputArrivalRecorder(outputFiles, names);
    this.nodes =
        names.stream()
            .map(name -> new ProcessNode(name, this, outputFiles, outputArrivals))
            .toList();
  }

  public static Path createFolder() throws ClusterFailed {
    try {
      return Files.createTempDirectory("minos-programs");
    } catch (IOException e) {
      throw new ClusterFailed(
          "cannot create a folder for the output of the programs: " + e.getMessage(), e);
    }
  }

  /**
   * Starts the program of a node, and does not wait until it is ready.
   *
   * @param violations receives the program's protocol violations
   */
  protected abstract RunningProgram launch(String node, ProtocolViolations violations)
      throws IOException;

  /** See {@link minos.cluster.capability.HasFiles#files()}. */
  protected StoredFiles files(String node) throws FaultNotInjected {
    throw new FaultNotInjected(node + " has no data folder");
  }

  /** The time limit for a program to become ready. */
  protected Duration startTimeoutOf(String node) {
    return START_TIMEOUT;
  }

  /** Whether Minos restarts a program that ends by itself. */
  protected boolean shouldRestart(String node) {
    return false;
  }

  /** Enables the faults at a node's system calls on files; call this before its first start. */
  protected final void supervise(String node, ProcessSupervisor supervisor) {
    processNode(node).superviseWith(supervisor);
  }

  /**
   * Starts some programs and waits until they are ready.
   *
   * @throws ClusterFailed with the last output of the first program that is not ready
   */
  protected final void start(List<String> names) throws ClusterFailed {
    List<ProcessNode> startingNodes =
        nodes.stream().filter(node -> names.contains(node.name())).toList();
    try {
      for (ProcessNode node : startingNodes) {
        node.setStartGroup(names);
        node.launch();
      }
    } catch (FaultNotInjected e) {
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    }
    if (!isPolling) {
      isPolling = true;
      pollExits(); // Also wakes the wait below when a program exits.
      pollOutput();
    }
    Duration maxTimeout =
        names.stream().map(this::startTimeoutOf).max(Duration::compareTo).orElse(Duration.ZERO);
    Optional<String> timeoutDescription =
        ClusterReadiness.awaitAllowingForLoad(
            maxTimeout,
            MachineLoad::local,
            limit ->
                time.await(
                    limit, () -> startingNodes.stream().allMatch(ProcessNode::isReadyOrGone)));
    for (ProcessNode node : startingNodes) {
      if (!node.isReady() && node.state() != Node.State.LOST) {
        throw notReadyError(
            node.name(), node.whyNotReady(timeoutDescription.orElse("after its start")));
      }
    }
  }

  /**
   * Checks that no program has failed.
   *
   * @throws ClusterFailed with the last output of the first program that has ended or violated its
   *     protocol
   */
  public void requireRunning() throws ClusterFailed {
    for (ProcessNode node : nodes) {
      Optional<String> diagnosis = node.diagnosis();
      if (diagnosis.isPresent()) {
        throw notReadyError(node.name(), diagnosis.get());
      }
    }
  }

  /**
   * Creates the exception for a failed node. If its output shows a crash reason and the run keeps
   * logs, copies all output there and names the node's file in the message.
   */
  public ClusterFailed notReadyError(String node, String why) {
    if (logFolder.isEmpty() || outputFiles.crashReason(node).isEmpty()) {
      return new ClusterFailed(why);
    }
    try {
      copyOutput(logFolder.get());
      return new ClusterFailed(
          why + "; full output: " + outputFiles.pathOfCopy(logFolder.get(), node));
    } catch (IOException e) {
      return new ClusterFailed(why); // The message already contains the node's last output.
    }
  }

  private void pollExits() {
    nodes.forEach(ProcessNode::killIfOutputTooLong);
    nodes.forEach(ProcessNode::restartIfDied);
    time.after(EXIT_POLL_INTERVAL.toNanos(), this::pollExits);
  }

  private void pollOutput() {
    outputArrivals.poll();
    time.after(OUTPUT_POLL_INTERVAL.toNanos(), this::pollOutput);
  }

  public List<Node> nodes() {
    return List.copyOf(nodes);
  }

  public ServerNode node(String name) {
    return processNode(name);
  }

  private ProcessNode processNode(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
  }

  /** Tests whether the clocks of these nodes can be changed; see {@link VdsoClock#selfTest()}. */
  public Map<Capability, String> prepareClocks(List<String> names) {
    try {
      ParallelTasks.forEach(
          names, FaultNotInjected.class, name -> processNode(name).clock().selfTest());
      return Map.of();
    } catch (FaultNotInjected e) {
      return Map.of(Capability.CLOCK_WALL, String.valueOf(e.getMessage()));
    }
  }

  /** Process ids by node. */
  protected final Map<String, List<Long>> pidsByNode() {
    return nodes.stream().collect(Collectors.toMap(ProcessNode::name, ProcessNode::pids));
  }

  @Override
  public Optional<String> overload() {
    return MachineLoad.local().filter(MachineLoad::isHeavy).map(MachineLoad::toString);
  }

  @Override
  public boolean isExtinct() {
    return nodes.stream().allMatch(ProcessNode::hasDiedPermanently);
  }

  /** One line for each program that has exited unexpectedly or violated its protocol. */
  @Override
  public List<String> deaths() {
    return nodes.stream().flatMap(node -> node.diagnosis().stream()).toList();
  }

  @Override
  public List<ServerExit> exits() {
    return nodes.stream().flatMap(node -> node.exits().stream()).toList();
  }

  /** The core dumps by their names. */
  protected final Map<String, Path> coreDumps() {
    return nodes.stream()
        .map(node -> outputFiles.coreFile(node.name()))
        .filter(Files::exists)
        .collect(Collectors.toMap(core -> core.getFileName().toString(), core -> core));
  }

  protected final void copyOutput(Path target) throws IOException {
    outputArrivals.flush();
    for (ProcessNode node : nodes) {
      outputFiles.copyTo(target, node.name());
    }
  }

  protected final void killAll() {
    nodes.forEach(ProcessNode::close);
  }

  /** Kills all programs and removes the folder. */
  @Override
  public void close() {
    killAll();
    outputArrivals.close();
    watchdog.close();
    Folders.deleteTemporary(outputFiles.folder());
  }
}

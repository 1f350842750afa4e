package minos.docker.node;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node.State;
import minos.docker.Engine;
import minos.docker.engine.ContainerLogs;
import minos.host.ServerProcess;
import minos.host.ServerProcess.Signal;
import minos.host.net.HostRelay;
import minos.local.LocalProgram;
import minos.time.Polling;
import minos.time.RealTime;
import minos.time.WallClock;

/** The processes of one container. */
final class ContainerProcesses implements ServerProcess {
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(2);

  // Process states of proc(5).
  private static final char STOPPED = 'T';
  private static final char ZOMBIE = 'Z';
  private static final char DEAD = 'X';

  private final Engine engine;
  private final String name;
  private final Optional<ContainerProcesses> networkOwner;

  /** The ids of the containers that have been replaced, oldest first. */
  private final List<String> replacedIds = new CopyOnWriteArrayList<>();

  private volatile String id;
  private volatile long lastPid;

  /** The time of the last output before the latest start. */
  private volatile Instant earlierOutputEnd = Instant.MIN;

  private volatile Optional<Consumer<String>> outputListener = Optional.empty();

  /**
   * Wraps an existing container.
   *
   * @param id the container's id
   * @param name the node's name, for messages
   * @param networkOwner the container whose network this container joins; empty if it has its own
   *     network
   */
  ContainerProcesses(
      Engine engine, String id, String name, Optional<ContainerProcesses> networkOwner) {
    this.engine = engine;
    this.id = id;
    this.name = name;
    this.networkOwner = networkOwner;
  }

  String id() {
    return id;
  }

  boolean hasNetworkOwner() {
    return networkOwner.isPresent();
  }

  /** The ids of all containers so far, the current one last. */
  List<String> allIds() {
    return Stream.concat(replacedIds.stream(), Stream.of(id)).toList();
  }

  void replaceContainer(String container) {
    replacedIds.add(id);
    id = container;
  }

  @Override
  public void start() throws FaultNotInjected {
    if (networkOwner.isPresent() && networkOwner.get().hasEnded()) {
      networkOwner.get().start();
    }
    try {
      earlierOutputEnd = ContainerLogs.lastOutputTime(engine, id);
      engine.client().startContainerCmd(id).exec();
      outputListener.ifPresent(listener -> ContainerLogs.follow(engine, id, listener));
    } catch (RuntimeException e) {
      throw new FaultNotInjected(name + " does not start: " + Engine.reason(e), e);
    }
  }

  @Override
  public String program() throws FaultNotInjected {
    try {
      return "image " + engine.inspect(id).getConfig().getImage();
    } catch (RuntimeException e) {
      throw new FaultNotInjected(name + ": " + Engine.reason(e), e);
    }
  }

  @Override
  public void followOutput(Consumer<String> listener) {
    outputListener = Optional.of(listener);
    ContainerLogs.follow(engine, id, listener);
  }

  @Override
  public OptionalLong exitNanos() {
    try {
      Instant exitTime =
          Instant.parse(String.valueOf(engine.inspect(id).getState().getFinishedAt()));
      long nowNanos = RealTime.systemNanos();
      Duration sinceExit = Duration.between(exitTime, WallClock.now());
      return OptionalLong.of(nowNanos - sinceExit.toNanos());
    } catch (DockerException | DateTimeParseException | ArithmeticException e) {
      return OptionalLong.empty(); // the engine has not recorded the exit yet
    }
  }

  @Override
  public String recentOutput() {
    return ContainerLogs.tail(engine, id, earlierOutputEnd);
  }

  @Override
  public String logTail() {
    return ContainerLogs.lastErrorOrOutput(engine, id, earlierOutputEnd);
  }

  @Override
  public State state() throws FaultNotInjected {
    long pid = pid();
    if (pid == 0) {
      return State.GONE;
    }
    List<Character> stateCodes =
        NodeShell.isLocalProcessOf(id, pid) ? statesFromProc(pid) : statesFromEngine();
    if (stateCodes.isEmpty()) {
      return State.GONE;
    }
    return stateCodes.stream().allMatch(stateCode -> stateCode == STOPPED)
        ? State.PAUSED
        : State.RUNNING;
  }

  /** The host pid of the container's main process; 0 if it is down. */
  long pid() throws FaultNotInjected {
    long pid = lastPid;
    // Reuse the last pid while it is valid: asking the engine takes 5 ms, or 100 ms under load.
    if (!NodeShell.isLocalProcessOf(id, pid)) {
      pid = pidFromEngine();
      lastPid = pid;
    }
    return pid;
  }

  /** Whether the engine has noticed the exit. The container cannot be restarted until then. */
  @Override
  public boolean hasEnded() throws FaultNotInjected {
    return pidFromEngine() == 0;
  }

  private long pidFromEngine() throws FaultNotInjected {
    try {
      ContainerState state = engine.inspect(id).getState();
      Long pid = Boolean.TRUE.equals(state.getRunning()) ? state.getPidLong() : null;
      return pid == null ? 0 : pid;
    } catch (NotFoundException e) {
      return 0;
    } catch (RuntimeException e) {
      throw new FaultNotInjected(
          name + ": Docker does not report its state: " + Engine.reason(e), e);
    }
  }

  @Override
  public String exitDescription() {
    return exitCode().map(code -> "exited with code " + code).orElse("ended");
  }

  @Override
  public boolean exitedCleanly() {
    return exitCode().equals(Optional.of(0L));
  }

  private Optional<Long> exitCode() {
    try {
      return Optional.ofNullable(engine.inspect(id).getState().getExitCodeLong());
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }

  /**
   * The proc(5) state codes (R running, S sleeping, T stopped) of a local process and its
   * descendants. Omits exited processes.
   */
  private static List<Character> statesFromProc(long pid) {
    Stream<Long> descendants =
        ProcessHandle.of(pid).stream().flatMap(ProcessHandle::descendants).map(ProcessHandle::pid);
    return Stream.concat(Stream.of(pid), descendants)
        .map(ContainerProcesses::stateCode)
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<Character> stateCode(long pid) {
    try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid + "/status"))) {
      return lines
          .filter(line -> line.startsWith("State:"))
          .map(line -> line.substring("State:".length()).strip().charAt(0))
          .filter(stateCode -> stateCode != ZOMBIE && stateCode != DEAD)
          .findFirst();
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty();
    }
  }

  private List<Character> statesFromEngine() throws FaultNotInjected {
    try {
      String[][] rows =
          engine.client().topContainerCmd(id).withPsArgs("-eo pid,stat,args").exec().getProcesses();
      int statColumn = 1;
      int argsColumn = 2;
      return Stream.of(rows)
          .filter(row -> !row[argsColumn].contains(HostRelay.PROCESS_NAME))
          .map(row -> row[statColumn].charAt(0))
          .filter(stateCode -> stateCode != ZOMBIE)
          .toList();
    } catch (ConflictException e) {
      return List.of(); // The container is down.
    } catch (RuntimeException e) {
      // While a container exits, the engine may return a container runtime error.
      if (Polling.until(EXIT_TIMEOUT, this::hasEnded)) {
        return List.of();
      }
      throw new FaultNotInjected(
          name + ": Docker does not report its state: " + Engine.reason(e), e);
    }
  }

  /**
   * The engine signals only the main process, so this method itself sends STOP and CONT to the
   * descendants.
   */
  @Override
  public void signal(Signal signal) throws FaultNotInjected {
    if (signal == Signal.CONT) {
      signalDescendants(signal);
    }
    signalMainProcess(signal);
    if (signal == Signal.STOP) {
      signalDescendants(signal);
    }
  }

  private void signalMainProcess(Signal signal) throws FaultNotInjected {
    try {
      engine.client().killContainerCmd(id).withSignal(signal.name()).exec();
    } catch (ConflictException e) {
      // The container is already down; the caller checks the state.
    } catch (RuntimeException e) {
      throw new FaultNotInjected(name + ": SIG" + signal + ": " + Engine.reason(e), e);
    }
  }

  /** Sends a signal to all descendants of the main process; works only on the Docker host. */
  private void signalDescendants(Signal signal) throws FaultNotInjected {
    long pid = pid();
    if (NodeShell.isLocalProcessOf(id, pid)) {
      ProcessHandle.of(pid).stream()
          .flatMap(ProcessHandle::descendants)
          .forEach(process ->
              LocalProgram.of("kill", "-" + signal, Long.toString(process.pid()))
                  .run(KILL_TIMEOUT));
    }
  }
}

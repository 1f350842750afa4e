package minos.docker;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node.State;
import minos.time.Polling;

/** Reads the state of the processes of one container, and sends them signals. */
final class ContainerProcesses {
  private static final Duration KILL_LIMIT = Duration.ofSeconds(10);

  private static final Duration END_LIMIT = Duration.ofSeconds(2);

  private final Engine engine;
  private final String id;
  private final String name;
  private volatile long lastPid;

  /**
   * @param id of the container
   * @param name name of the node, for messages
   */
  ContainerProcesses(Engine engine, String id, String name) {
    this.engine = engine;
    this.id = id;
    this.name = name;
  }

  State state() throws FaultNotInjected {
    long pid = pid();
    if (pid == 0) {
      return State.GONE;
    }
    List<Character> letters = NodeShell.isHere(id, pid) ? ProcessStates.of(pid) : lettersThere();
    if (letters.isEmpty()) {
      return State.GONE;
    }
    return letters.stream().allMatch(letter -> letter == 'T') ? State.PAUSED : State.RUNNING;
  }

  /** The id of the first process on the Docker host; 0 if the container is down. */
  long pid() throws FaultNotInjected {
    long known = lastPid;
    // Asking the engine takes 5 ms, or 100 on a busy machine; the process table is faster.
    if (!NodeShell.isHere(id, known)) {
      known = pidByEngine();
      lastPid = known;
    }
    return known;
  }

  /**
   * Whether the engine has noticed that the processes have ended; it can restart the container only
   * then.
   */
  boolean areGone() throws FaultNotInjected {
    return pidByEngine() == 0;
  }

  private long pidByEngine() throws FaultNotInjected {
    try {
      ContainerState state = engine.client().inspectContainerCmd(id).exec().getState();
      Long pid = Boolean.TRUE.equals(state.getRunning()) ? state.getPidLong() : null;
      return pid == null ? 0 : pid;
    } catch (NotFoundException e) {
      return 0;
    } catch (RuntimeException e) {
      throw new FaultNotInjected(
          name + ": Docker does not report its state: " + Engine.reason(e), e);
    }
  }

  /** How the first process ended: {@code exited with code 1}. */
  String fate() {
    try {
      Long code = engine.client().inspectContainerCmd(id).exec().getState().getExitCodeLong();
      return code == null ? "ended" : "exited with code " + code;
    } catch (RuntimeException e) {
      return "ended";
    }
  }

  private List<Character> lettersThere() throws FaultNotInjected {
    try {
      String[][] rows =
          engine.client().topContainerCmd(id).withPsArgs("-eo pid,stat,args").exec().getProcesses();
      return Stream.of(rows)
          .filter(row -> !row[2].contains(ContainerRelay.PROCESS))
          .map(row -> row[1].charAt(0))
          .filter(letter -> letter != 'Z')
          .toList();
    } catch (ConflictException e) {
      return List.of();
    } catch (RuntimeException e) {
      // While a container ends, the engine may answer with an error of its runtime.
      if (Polling.until(END_LIMIT, this::areGone)) {
        return List.of();
      }
      throw new FaultNotInjected(
          name + ": Docker does not report its state: " + Engine.reason(e), e);
    }
  }

  /** Sends a signal to the first process. */
  void signal(String signal) throws FaultNotInjected {
    try {
      engine.client().killContainerCmd(id).withSignal(signal).exec();
    } catch (ConflictException e) {
      // It is down already; the caller checks the state.
    } catch (RuntimeException e) {
      throw new FaultNotInjected(name + ": SIG" + signal + ": " + Engine.reason(e), e);
    }
  }

  /** Sends a signal to all descendants of the first process; works only on the Docker host. */
  void signalOthers(String signal) throws FaultNotInjected {
    long pid = pid();
    if (NodeShell.isHere(id, pid)) {
      ProcessHandle.of(pid).stream()
          .flatMap(ProcessHandle::descendants)
          .forEach(process ->
              LocalCommand.of(KILL_LIMIT, "kill", "-" + signal, Long.toString(process.pid()))
                  .run(""));
    }
  }
}

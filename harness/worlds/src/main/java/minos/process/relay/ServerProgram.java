package minos.process.relay;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.FaultNotInjected;
import minos.host.cluster.ListeningPorts;
import minos.host.cluster.ServerLocation;
import minos.local.LocalProgram;
import minos.process.ProcessTree;
import minos.process.ProgramOutput;
import minos.process.RunningProgram;
import minos.time.Polling;
import minos.time.Time;

/**
 * A running server that was not written for Minos; it counts as ready when it accepts connections.
 */
final class ServerProgram implements RunningProgram {
  private static final Duration PORT_CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final ServerLocation location;
  private final ProcessTree processTree;
  private final CompletableFuture<Boolean> ready = new CompletableFuture<>();

  /** The ports on which the server listens at its node's own address, not just on 127.0.0.1. */
  private final Set<String> portNamesAtNodeAddress = ConcurrentHashMap.newKeySet();

  private volatile List<String> closedPorts = List.of();

  /**
   * Starts a server.
   *
   * @param startTimeout how long to wait until it listens
   * @param onListening runs when the wait ends, even if the server does not listen; the server
   *     counts as ready only afterward
   */
  ServerProgram(
      ServerLocation location,
      LocalProgram command,
      Duration startTimeout,
      Time time,
      ProgramOutput outputFiles,
      Runnable onListening)
      throws IOException {
    this.location = location;
    this.processTree = ProcessTree.startServer(command, outputFiles, location.node());
    time.offload(
        () -> Polling.until(startTimeout, () -> ready.isDone() || pollPorts()),
        pollResult -> {
          onListening.run();
          ready.complete(closedPorts.isEmpty());
        });
  }

  /** Returns whether the wait is over: the server listens on its ports, or has exited. */
  private boolean pollPorts() {
    closedPorts = location.closedPorts();
    if (closedPorts.isEmpty()) {
      ListeningPorts serverPorts = listeningPorts();
      location.recordListeningPorts(serverPorts);
      location
          .ports()
          .forEach((name, port) -> {
            if (serverPorts.accepts(location.address(), port)) {
              portNamesAtNodeAddress.add(name);
            }
          });
    }
    return closedPorts.isEmpty() || processTree.state().isGone();
  }

  /** The server's listening ports; empty if they cannot be determined. */
  private ListeningPorts listeningPorts() {
    try {
      return new ConnectionOwners(() -> Map.of(location.node(), processTree.pids()))
          .listeningPorts();
    } catch (IOException e) {
      return new ListeningPorts(new TreeMap<>());
    }
  }

  @Override
  public ProcessTree processTree() {
    return processTree;
  }

  @Override
  public CompletableFuture<Boolean> ready() {
    return ready;
  }

  @Override
  public String notReadyReason() {
    if (closedPorts.isEmpty()) {
      return "it listened too late; raise 'start: {within: 20s}'";
    }
    String actualPorts = listeningPorts().toString();
    return "it does not listen on port "
        + String.join(", ", closedPorts)
        + (actualPorts.isEmpty() ? "" : ", but on " + actualPorts);
  }

  /**
   * Checks, after a kill or a pause, that no other process listens on the node's ports. A test
   * connection would not prove a pause, since the kernel still accepts connections for a paused
   * server.
   */
  @Override
  public void requireNotServing() throws FaultNotInjected {
    boolean isGone = processTree.state().isGone();
    if (!isGone && !ConnectionOwners.isSupported()) {
      return;
    }
    // The descendants of a killed process may take a moment longer to end.
    Duration timeout = isGone ? PORT_CLOSE_TIMEOUT : Duration.ZERO;
    if (!Polling.until(timeout, () -> foreignPorts().isEmpty())) {
      throw new FaultNotInjected(
          "%s: another process listens on port %s; 'command' must run the server itself, in the foreground"
              .formatted(location.node(), foreignPorts().getFirst()));
    }
  }

  /** The names of the node's ports on which some other process is listening. */
  private List<String> foreignPorts() {
    List<String> openPorts = location.openPorts(portNamesAtNodeAddress);
    Set<Integer> serverPorts =
        openPorts.isEmpty() ? Set.of() : listeningPorts().addressesByPort().keySet();
    return openPorts.stream()
        .filter(name -> !serverPorts.contains(location.ports().get(name)))
        .toList();
  }

  @Override
  public boolean isKnownToServe() {
    boolean hasRequiredPort = location.ports().size() > location.optionalPorts().size();
    return hasRequiredPort && ConnectionOwners.isSupported();
  }

  @Override
  public void releaseResources() {
    ready.complete(false);
  }
}

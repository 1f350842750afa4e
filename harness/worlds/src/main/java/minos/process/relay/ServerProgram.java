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
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);

  private final ServerLocation site;
  private final ProcessTree program;
  private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
  private final Set<String> atOwnAddress = ConcurrentHashMap.newKeySet();
  private volatile List<String> silent = List.of();

  /**
   * @param startLimit how long to wait until it listens
   * @param onListening runs before it counts as ready
   */
  ServerProgram(
      ServerLocation site,
      LocalProgram command,
      Duration startLimit,
      Time time,
      ProgramOutput outputFiles,
      Runnable onListening)
      throws IOException {
    this.site = site;
    this.program = ProcessTree.startServer(command, outputFiles, site.node());
    time.offload(
        () -> Polling.until(startLimit, () -> ready.isDone() || listens()),
        listening -> {
          onListening.run();
          ready.complete(silent.isEmpty());
        });
  }

  private boolean listens() {
    silent = site.silentPorts();
    if (silent.isEmpty()) {
      ListeningPorts own = listening();
      site.started(own);
      site.ports()
          .forEach((name, port) -> {
            if (own.accepts(site.address(), port)) {
              atOwnAddress.add(name);
            }
          });
    }
    return silent.isEmpty() || program.state().isGone();
  }

  /**
   * Finds out on which ports the server listens; returns none if this machine does not show them.
   */
  private ListeningPorts listening() {
    try {
      return new ConnectionOwners(() -> Map.of(site.node(), program.processes())).listening();
    } catch (IOException e) {
      return new ListeningPorts(new TreeMap<>());
    }
  }

  @Override
  public ProcessTree program() {
    return program;
  }

  @Override
  public CompletableFuture<Boolean> ready() {
    return ready;
  }

  @Override
  public String waitsFor() {
    if (silent.isEmpty()) {
      return "it listened too late; raise 'start: {within: 20s}'";
    }
    String elsewhere = listening().toString();
    return "it does not listen on port "
        + String.join(", ", silent)
        + (elsewhere.isEmpty() ? "" : ", but on " + elsewhere);
  }

  /**
   * The port of a paused server still accepts connections, since the kernel does that; so there the
   * proof is that the paused processes own the port.
   */
  @Override
  public void requireSilent() throws FaultNotInjected {
    boolean isGone = program.state().isGone();
    if (!isGone && !ConnectionOwners.isSupported()) {
      return;
    }
    // The descendants of a killed process may take a moment longer to end.
    if (!Polling.until(isGone ? CLOSE_LIMIT : Duration.ZERO, () -> foreignPorts().isEmpty())) {
      throw new FaultNotInjected(
          "%s: another process listens on port %s; 'command' must run the server itself, in the foreground"
              .formatted(site.node(), foreignPorts().getFirst()));
    }
  }

  /** The ports of the node that accept connections although none of its processes listens there. */
  private List<String> foreignPorts() {
    List<String> open = site.openPorts(atOwnAddress);
    Set<Integer> own = open.isEmpty() ? Set.of() : listening().addresses().keySet();
    return open.stream().filter(name -> !own.contains(site.ports().get(name))).toList();
  }

  @Override
  public boolean isKnownToServe() {
    return site.ports().size() > site.optional().size() && ConnectionOwners.isSupported();
  }

  @Override
  public void end() {
    ready.complete(false);
  }
}

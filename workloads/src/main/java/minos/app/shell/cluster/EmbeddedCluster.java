package minos.app.shell.cluster;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import minos.cluster.ClusterFailed;
import minos.local.Folders;
import minos.node.ConsoleLog;
import minos.node.KvServer;
import minos.node.config.ServerOptions;
import minos.node.net.HostPort;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.raft.RaftRules;
import minos.secure.Credentials;

/**
 * A cluster of the reference store inside this process, which uses real sockets on loopback and
 * real disks.
 *
 * <p>Each server writes a log file beside its data. Thread-safe.
 */
public final class EmbeddedCluster implements ShellCluster {
  private static final Pattern VALID_NAME = Pattern.compile("[A-Za-z0-9_-]{1,32}");

  private final Path folder;
  private final boolean isTemporary;
  private final ServerList serverList;
  private final Consumer<String> onWarning;
  private final Map<NodeId, RunningServer> running = new TreeMap<>();

  private record RunningServer(KvServer server, PrintStream log) {}

  private EmbeddedCluster(
      Path folder, boolean isTemporary, ServerList serverList, Consumer<String> onWarning) {
    this.folder = folder;
    this.isTemporary = isTemporary;
    this.serverList = serverList;
    this.onWarning = onWarning;
  }

  /**
   * Starts servers n1, n2 and so on.
   *
   * @param data data folder, whose existing data is used (default: a temporary folder)
   * @param onWarning receives a message when a server stops by itself
   * @throws ClusterFailed if a server does not start; no server is left running
   */
  public static EmbeddedCluster start(int nodes, Optional<Path> data, Consumer<String> onWarning)
      throws ClusterFailed {
    try {
      Path folder = data.isPresent() ? data.get() : Files.createTempDirectory("minos-shell-");
      Files.createDirectories(folder);
      EmbeddedCluster cluster =
          new EmbeddedCluster(folder, data.isEmpty(), ServerList.open(folder, nodes), onWarning);
      try {
        for (NodeId node : cluster.addresses().keySet()) {
          cluster.start(node);
        }
      } catch (ClusterFailed e) {
        cluster.close();
        throw e;
      }
      return cluster;
    } catch (IOException e) {
      throw new ClusterFailed("cannot start " + nodes + " servers: " + e.getMessage(), e);
    }
  }

  @Override
  public synchronized Map<NodeId, InetSocketAddress> addresses() {
    return Collections.unmodifiableMap(serverList.currentAddresses());
  }

  @Override
  public Credentials credentials() {
    return Credentials.NONE;
  }

  /** The names of the running servers. */
  public synchronized Set<NodeId> runningNodes() {
    return new TreeSet<>(running.keySet());
  }

  /**
   * Starts a stopped server with the data on its disk.
   *
   * @throws ClusterFailed with a one-line message
   */
  public synchronized void start(NodeId node) throws ClusterFailed {
    PrintStream log = null;
    try {
      log =
          new PrintStream(
              new FileOutputStream(folder.resolve(node + ".log").toFile(), /* append= */ true),
              /* autoFlush= */ true,
              StandardCharsets.UTF_8);
      KvServer server =
          KvServer.start(
              ServerOptions.parse(arguments(node)),
              RaftRules.OF_THE_PAPER,
              new ConsoleLog(node, log),
              cause -> onServerFailure(node, cause));
      running.put(node, new RunningServer(server, log));
    } catch (IOException | IllegalArgumentException e) {
      if (log != null) {
        log.close();
      }
      throw new ClusterFailed("cannot start " + node + ": " + e.getMessage(), e);
    }
  }

  private List<String> arguments(NodeId node) {
    return List.of(
        "--id",
        node.name(),
        "--peers",
        serverList.peersOf(node),
        "--cluster",
        serverList.wasAddedLater(node) ? "join" : "new",
        "--data",
        folder.resolve(node.name()).toString());
  }

  /**
   * Starts a server that will join the cluster. Does nothing if it is already a member.
   *
   * @return the server's address
   * @throws ClusterFailed with a one-line message, if the server did not start
   */
  public synchronized HostPort startJoiner(NodeId node) throws ClusterFailed {
    if (!VALID_NAME.matcher(node.name()).matches()) {
      throw new ClusterFailed(
          "invalid name '" + node + "'; use letters, digits, - and _, such as n6");
    }
    if (!addresses().containsKey(node)) {
      try {
        serverList.add(node);
        start(node);
      } catch (IOException e) {
        throw new ClusterFailed("cannot start " + node + ": " + e.getMessage(), e);
      } catch (ClusterFailed e) {
        removeServer(node);
        throw e;
      }
    }
    return serverList.address(node);
  }

  @Override
  public synchronized void removeServer(NodeId node) throws ClusterFailed {
    kill(node);
    try {
      serverList.markRemoved(node);
    } catch (IOException e) {
      throw new ClusterFailed("cannot remove " + node + ": " + e.getMessage(), e);
    }
  }

  @Override
  public synchronized void adoptMembership(Membership membership) throws ClusterFailed {
    for (NodeId node : addresses().keySet()) {
      if (!membership.members().containsKey(node)) {
        removeServer(node);
      }
    }
  }

  /**
   * Stops a server like {@code kill -9}.
   *
   * @throws ClusterFailed if its threads or sockets do not close
   */
  public synchronized void kill(NodeId node) throws ClusterFailed {
    RunningServer killed = running.remove(node);
    if (killed != null) {
      try (PrintStream log = killed.log()) {
        killed.server().kill();
        log.println("killed");
      } catch (IOException e) {
        throw new ClusterFailed("cannot kill " + node + ": " + e.getMessage(), e);
      }
    }
  }

  /**
   * Reports a server failure and kills the server. Kills from a new thread, since this runs on the
   * server's own thread.
   */
  private void onServerFailure(NodeId node, Throwable cause) {
    onWarning.accept(node + " stopped: " + cause + "; see " + folder.resolve(node + ".log"));
    Thread.ofVirtual()
        .start(() -> {
          try {
            kill(node);
          } catch (ClusterFailed e) {
            onWarning.accept(String.valueOf(e.getMessage()));
          }
        });
  }

  @Override
  public synchronized void close() throws ClusterFailed {
    Map<NodeId, RunningServer> servers = new HashMap<>(running);
    running.clear();
    try {
      for (RunningServer server : servers.values()) {
        server.server().close();
        server.log().close();
      }
      if (isTemporary) {
        Folders.delete(folder);
      }
    } catch (IOException e) {
      throw new ClusterFailed("cannot stop the cluster in " + folder + ": " + e.getMessage(), e);
    }
  }
}

package minos.app.shell.cluster;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.cluster.ClusterFailed;
import minos.local.Folders;
import minos.local.FreePorts;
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

  /**
   * The servers and addresses of a cluster that {@code minos shell} runs, persisted in {@code
   * servers.txt} in the data folder.
   *
   * <p>Each new server gets a free port and keeps it. The line {@code n6=127.0.0.1:7106 joined
   * left} means that n6 was added later and then removed.
   */
  private static final class ServerList {
    private static final String FILE = "servers.txt";
    private static final String JOINED = "joined";
    private static final String LEFT = "left";

    private final Path file;
    private final Map<NodeId, ServerEntry> entries = new LinkedHashMap<>();

    /**
     * One server in the list.
     *
     * @param joinedLater whether the server was added later
     * @param isRemoved whether the server was removed
     */
    private record ServerEntry(HostPort address, boolean joinedLater, boolean isRemoved) {
      static ServerEntry parse(String text) {
        List<String> fields = List.of(text.split(" "));
        return new ServerEntry(
            HostPort.parse(fields.getFirst()), fields.contains(JOINED), fields.contains(LEFT));
      }

      @Override
      public String toString() {
        return address + (joinedLater ? " " + JOINED : "") + (isRemoved ? " " + LEFT : "");
      }
    }

    private ServerList(Path file) {
      this.file = file;
    }

    /**
     * Reads the folder's server list, or creates it with servers n1, n2 and so on.
     *
     * @param initialCount number of initial servers
     * @throws ClusterFailed if an existing cluster had a different initial size
     */
    static ServerList open(Path folder, int initialCount) throws IOException, ClusterFailed {
      ServerList list = new ServerList(folder.resolve(FILE));
      if (Files.exists(list.file)) {
        list.read();
      } else {
        for (int i = 0; i < initialCount; i++) {
          list.entries.put(
              new NodeId("n" + (i + 1)),
              new ServerEntry(freeAddress(), /* joinedLater= */ false, /* isRemoved= */ false));
        }
        list.write();
      }
      long storedInitialCount =
          list.entries.values().stream().filter(entry -> !entry.joinedLater()).count();
      if (storedInitialCount != initialCount) {
        throw new ClusterFailed(
            folder
                + " has a cluster of "
                + storedInitialCount
                + " nodes; use --nodes "
                + storedInitialCount);
      }
      return list;
    }

    /** The addresses of all servers except removed ones. */
    Map<NodeId, InetSocketAddress> currentAddresses() {
      Map<NodeId, InetSocketAddress> addresses = new LinkedHashMap<>();
      entries.forEach((node, entry) -> {
        if (!entry.isRemoved()) {
          addresses.put(node, entry.address().resolve());
        }
      });
      return addresses;
    }

    /** The address of a server, even if it was removed. */
    HostPort address(NodeId node) {
      return entry(node).address();
    }

    /** Whether the server was added after the cluster had started. */
    boolean wasAddedLater(NodeId node) {
      return entry(node).joinedLater();
    }

    /** A server's {@code --peers} value: the initial membership, plus the server itself. */
    String peersOf(NodeId self) {
      return entries.entrySet().stream()
          .filter(entry -> !entry.getValue().joinedLater() || entry.getKey().equals(self))
          .map(entry -> entry.getKey() + "=" + entry.getValue().address())
          .collect(Collectors.joining(","));
    }

    /** Adds a server, or restores one that was removed. */
    void add(NodeId node) throws IOException {
      ServerEntry oldEntry = entries.get(node);
      entries.put(
          node,
          oldEntry == null
              ? new ServerEntry(freeAddress(), /* joinedLater= */ true, /* isRemoved= */ false)
              : new ServerEntry(
                  oldEntry.address(), oldEntry.joinedLater(), /* isRemoved= */ false));
      write();
    }

    /** Marks a server as removed. */
    void markRemoved(NodeId node) throws IOException {
      ServerEntry oldEntry = entry(node);
      entries.put(
          node, new ServerEntry(oldEntry.address(), oldEntry.joinedLater(), /* isRemoved= */ true));
      write();
    }

    private ServerEntry entry(NodeId node) {
      return Objects.requireNonNull(entries.get(node), node::name);
    }

    private void read() throws IOException, ClusterFailed {
      for (String line : Files.readAllLines(file)) {
        int separator = line.indexOf('=');
        String name = separator < 0 ? "" : line.substring(0, separator);
        try {
          entries.put(new NodeId(name), ServerEntry.parse(line.substring(separator + 1)));
        } catch (IllegalArgumentException e) {
          throw new ClusterFailed(
              file + ": '" + line + "' does not have the form NAME=HOST:PORT", e);
        }
      }
    }

    private void write() throws IOException {
      List<String> lines = new ArrayList<>();
      entries.forEach((node, entry) -> lines.add(node + "=" + entry));
      Files.write(file, lines);
    }

    private static HostPort freeAddress() throws IOException {
      return new HostPort("127.0.0.1", FreePorts.allocate());
    }
  }
}

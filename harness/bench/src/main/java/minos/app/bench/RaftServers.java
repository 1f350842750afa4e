package minos.app.bench;

import static minos.json.JsonTrees.JSON;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import minos.local.FreePorts;
import minos.local.LocalProgram;
import minos.raft.NodeId;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Starts three server processes of the reference store, which write with fsync. */
final class RaftServers extends BenchCluster {

  private static final String LOCALHOST = "127.0.0.1";
  static final String MAX_HEAP = "2g";

  /** Uses G1: with a million keys, other collectors pause for longer than the election timeout. */
  private static final List<String> JAVA_OPTIONS =
      List.of("-XX:+UseG1GC", "-Xms256m", "-Xmx" + MAX_HEAP, "-Xss512k");

  private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(30);

  private final Map<NodeId, InetSocketAddress> addresses = new LinkedHashMap<>();
  private final Map<NodeId, String> adminAddresses = new LinkedHashMap<>();

  RaftServers(Path folder) throws IOException {
    super("minos", folder);
    for (int i = 0; i < SERVER_COUNT; i++) {
      NodeId server = new NodeId("n" + (i + 1));
      addresses.put(
          server, new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.allocate()));
      adminAddresses.put(server, LOCALHOST + ":" + FreePorts.allocate());
    }
  }

  void startAll() throws IOException {
    for (NodeId server : addresses.keySet()) {
      start(server);
    }
  }

  void start(NodeId server) throws IOException {
    start(
        server.name(),
        LocalProgram.java()
            .withArguments(JAVA_OPTIONS)
            .withArguments("-cp", classPath(), "minos.node.NodeMain", "--id", server.name())
            .withArguments("--peers", peers(), "--data", folder.resolve(server.name()).toString())
            .withArguments("--admin", Objects.requireNonNull(adminAddresses.get(server))));
  }

  private static String classPath() {
    // The servers run in another folder, so relative paths must become absolute.
    return List.of(System.getProperty("java.class.path").split(File.pathSeparator)).stream()
        .map(part -> Path.of(part).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private String peers() {
    return addresses.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + LOCALHOST + ":" + entry.getValue().getPort())
        .collect(Collectors.joining(","));
  }

  /** Finds the leader by querying each server. */
  NodeId leader() throws IOException {
    requireRunning();
    StringBuilder errors = new StringBuilder();
    for (NodeId server : addresses.keySet()) {
      try {
        if (status(server).path("role").asString("").equalsIgnoreCase("leader")) {
          return server;
        }
      } catch (IOException | JacksonException e) {
        errors.append(", ").append(server).append(" does not answer: ").append(e.getMessage());
      }
    }
    throw new IOException("there is no leader" + errors);
  }

  NodeId awaitLeader(Duration limit) throws IOException {
    return retryUntil("a leader", limit, this::leader);
  }

  /** Whether any server is taking a snapshot. */
  boolean isTakingSnapshot() throws IOException {
    for (NodeId server : addresses.keySet()) {
      if (status(server).path("takesSnapshot").asBoolean(false)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Checks that a restarted server has caught up with the leader, and returns the index of its last
   * applied entry.
   *
   * @throws IOException if it has not caught up yet
   */
  private long requireCaughtUp(NodeId server) throws IOException {
    long committed = status(leader()).path("commitIndex").asLong(0);
    long applied = status(server).path("appliedIndex").asLong(0);
    if (applied < committed) {
      throw new IOException("applied " + applied + " of " + committed + " entries");
    }
    return applied;
  }

  /** The current term of a server. */
  long term(NodeId server) throws IOException {
    return status(server).path("term").asLong(0);
  }

  private JsonNode status(NodeId server) throws IOException {
    return JSON.readTree(httpGet("http://" + adminAddresses.get(server) + "/status"));
  }

  @Override
  BenchResult measure(BenchLoad load) throws IOException {
    try (ClosedLoopLoad loop = connect(load, new KeySequence(/* count= */ 1))) {
      // Count the CPU time of the servers, and of this process, which is the client.
      return loop.measure(() -> cpuNanos() + cpuNanos(ProcessHandle.current()));
    }
  }

  /** Connects to the leader, as soon as there is one. */
  ClosedLoopLoad connect(BenchLoad load, KeySequence keys) throws IOException {
    return retryUntil(
        "a leader that opens sessions",
        LEADER_TIMEOUT,
        () -> {
          NodeId leader = leader();
          return new ClosedLoopLoad(
              leader, Objects.requireNonNull(addresses.get(leader)), load, keys);
        });
  }

  /** Starts a killed server, and waits until it has caught up with the leader. */
  void restart(NodeId server, Duration limit) throws IOException {
    start(server);
    long ignored = retryUntil(server + " to catch up", limit, () -> requireCaughtUp(server));
  }

  Map<NodeId, InetSocketAddress> addresses() {
    return addresses;
  }
}

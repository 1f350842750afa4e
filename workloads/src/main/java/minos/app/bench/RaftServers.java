package minos.app.bench;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import minos.local.FreePorts;
import minos.local.LocalProgram;
import minos.raft.NodeId;

/** Starts three server processes of the reference store, which write with fsync. */
final class RaftServers implements AutoCloseable {
  private static final int SERVERS = 3;

  static final String MAX_HEAP = "2g";

  /**
   * JVM options. With a million keys, the pauses of other collectors exceed the election timeout.
   */
  private static final List<String> JAVA_OPTIONS =
      List.of("-XX:+UseG1GC", "-Xms256m", "-Xmx" + MAX_HEAP, "-Xss512k");

  private static final int STATUS_MILLIS = 2000;

  private final Path folder;
  private final BenchProcesses processes;
  private final Map<NodeId, InetSocketAddress> addresses = new LinkedHashMap<>();
  private final Map<NodeId, InetSocketAddress> admin = new LinkedHashMap<>();

  RaftServers(Path folder) throws IOException {
    this.folder = folder;
    this.processes = new BenchProcesses(folder);
    for (int i = 0; i < SERVERS; i++) {
      NodeId server = new NodeId("n" + (i + 1));
      addresses.put(server, freeAddress());
      admin.put(server, freeAddress());
    }
  }

  private static InetSocketAddress freeAddress() throws IOException {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.find());
  }

  void startAll() throws IOException {
    for (NodeId server : addresses.keySet()) {
      start(server);
    }
  }

  void start(NodeId server) throws IOException {
    processes.start(
        server.name(),
        LocalProgram.java()
            .and(JAVA_OPTIONS)
            .and("-cp", classPath(), "minos.node.NodeMain", "--id", server.name())
            .and("--peers", peers(), "--data", folder.resolve(server.name()).toString())
            .and("--admin", text(Objects.requireNonNull(admin.get(server))))
            .words());
  }

  private static String classPath() {
    // The servers run in another folder, so relative paths must become absolute.
    return List.of(System.getProperty("java.class.path").split(File.pathSeparator)).stream()
        .map(part -> Path.of(part).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private String peers() {
    return addresses.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + text(entry.getValue()))
        .collect(Collectors.joining(","));
  }

  private static String text(InetSocketAddress address) {
    return address.getAddress().getHostAddress() + ":" + address.getPort();
  }

  void kill(NodeId server) throws IOException {
    processes.kill(server.name());
  }

  long peakBytes() throws IOException {
    return processes.peakBytes();
  }

  long cpuNanos() {
    return processes.cpuNanos();
  }

  InetSocketAddress address(NodeId server) {
    return Objects.requireNonNull(addresses.get(server));
  }

  /** Finds the leader in the status of the servers. */
  NodeId leader() throws IOException {
    processes.check();
    StringBuilder silent = new StringBuilder();
    for (NodeId server : addresses.keySet()) {
      try {
        if (status(server).path("role").asText().equalsIgnoreCase("leader")) {
          return server;
        }
      } catch (IOException e) {
        silent.append(", ").append(server).append(" does not answer: ").append(e.getMessage());
      }
    }
    throw new IOException("there is no leader" + silent);
  }

  /** Whether any server is taking a snapshot. */
  boolean isTakingSnapshot() throws IOException {
    for (NodeId server : addresses.keySet()) {
      if (status(server).path("takesSnapshot").asBoolean()) {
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
  long requireCaughtUp(NodeId server) throws IOException {
    long committed = status(leader()).path("commitIndex").asLong();
    long applied = status(server).path("appliedIndex").asLong();
    if (applied < committed) {
      throw new IOException("applied " + applied + " of " + committed + " entries");
    }
    return applied;
  }

  /** The current term of a server. */
  long term(NodeId server) throws IOException {
    return status(server).path("term").asLong();
  }

  /** The status of a server. */
  private JsonNode status(NodeId server) throws IOException {
    URLConnection connection =
        URI.create("http://" + text(Objects.requireNonNull(admin.get(server))) + "/status")
            .toURL()
            .openConnection();
    connection.setConnectTimeout(STATUS_MILLIS);
    connection.setReadTimeout(STATUS_MILLIS);
    try (InputStream in = connection.getInputStream()) {
      return JSON.readTree(in);
    }
  }

  /** The addresses of the servers, in the form that a client needs. */
  Map<NodeId, Supplier<InetSocketAddress>> directory() {
    Map<NodeId, Supplier<InetSocketAddress>> directory = new LinkedHashMap<>();
    addresses.forEach((server, address) -> directory.put(server, () -> address));
    return directory;
  }

  @Override
  public void close() {
    processes.close();
  }
}

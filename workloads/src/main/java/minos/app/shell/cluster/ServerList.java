package minos.app.shell.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import minos.cluster.ClusterFailed;
import minos.local.FreePorts;
import minos.node.net.HostPort;
import minos.raft.NodeId;

/**
 * The servers and addresses of a cluster that {@code minos shell} runs, persisted in {@code
 * servers.txt} in the data folder.
 *
 * <p>Each new server gets a free port and keeps it. The line {@code n6=127.0.0.1:7106 joined left}
 * means that n6 was added later and then removed.
 */
final class ServerList {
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
            : new ServerEntry(oldEntry.address(), oldEntry.joinedLater(), /* isRemoved= */ false));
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
        throw new ClusterFailed(file + ": '" + line + "' does not have the form NAME=HOST:PORT", e);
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

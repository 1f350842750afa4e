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
 * The servers of an embedded cluster with their addresses.
 *
 * <p>New servers get free ports, which they keep. The file {@code servers.txt} in the data folder
 * has one line for each: {@code n6=127.0.0.1:7106 joined left}.
 */
final class ServerList {
  private static final String FILE = "servers.txt";
  private static final String JOINED = "joined";
  private static final String LEFT = "left";

  private final Path file;
  private final Map<NodeId, Seat> seats = new LinkedHashMap<>();

  /**
   * @param joined whether the server was added later
   * @param left whether the server was removed
   */
  private record Seat(HostPort address, boolean joined, boolean left) {
    static Seat parse(String text) {
      List<String> words = List.of(text.split(" "));
      return new Seat(
          HostPort.parse(words.getFirst()), words.contains(JOINED), words.contains(LEFT));
    }

    @Override
    public String toString() {
      return address + (joined ? " " + JOINED : "") + (left ? " " + LEFT : "");
    }
  }

  private ServerList(Path file) {
    this.file = file;
  }

  /**
   * Reads the list in the folder; creates one with the servers n1, n2 and so on if there is none.
   *
   * @param founders number of initial servers
   * @throws ClusterFailed if the existing cluster has another number
   */
  static ServerList open(Path folder, int founders) throws IOException, ClusterFailed {
    ServerList roster = new ServerList(folder.resolve(FILE));
    if (Files.exists(roster.file)) {
      roster.read();
    } else {
      for (int i = 0; i < founders; i++) {
        roster.seats.put(new NodeId("n" + (i + 1)), new Seat(freeAddress(), false, false));
      }
      roster.write();
    }
    long begun = roster.seats.values().stream().filter(seat -> !seat.joined()).count();
    if (begun != founders) {
      throw new ClusterFailed(
          folder + " has a cluster of " + begun + " nodes; use --nodes " + begun);
    }
    return roster;
  }

  /** The addresses of all servers except removed ones. */
  Map<NodeId, InetSocketAddress> present() {
    Map<NodeId, InetSocketAddress> present = new LinkedHashMap<>();
    seats.forEach((node, seat) -> {
      if (!seat.left()) {
        present.put(node, seat.address().resolve());
      }
    });
    return present;
  }

  /** The address of a server, even if it was removed. */
  HostPort address(NodeId node) {
    return seat(node).address();
  }

  /** Whether the server was added after the cluster had started. */
  boolean joins(NodeId node) {
    return seat(node).joined();
  }

  /**
   * The value of {@code --peers} for a server: the initial servers, which every log begins with,
   * and the server itself.
   */
  String peersOf(NodeId self) {
    return seats.entrySet().stream()
        .filter(seat -> !seat.getValue().joined() || seat.getKey().equals(self))
        .map(seat -> seat.getKey() + "=" + seat.getValue().address())
        .collect(Collectors.joining(","));
  }

  /** Adds a server, or restores one that was removed. */
  void add(NodeId node) throws IOException {
    Seat before = seats.get(node);
    seats.put(
        node,
        before == null
            ? new Seat(freeAddress(), true, false)
            : new Seat(before.address(), before.joined(), false));
    write();
  }

  /** Marks a server as removed. */
  void drop(NodeId node) throws IOException {
    Seat before = seat(node);
    seats.put(node, new Seat(before.address(), before.joined(), true));
    write();
  }

  private Seat seat(NodeId node) {
    return Objects.requireNonNull(seats.get(node), node::name);
  }

  private void read() throws IOException, ClusterFailed {
    for (String line : Files.readAllLines(file)) {
      int equals = line.indexOf('=');
      try {
        seats.put(
            new NodeId(line.substring(0, Math.max(0, equals))),
            Seat.parse(line.substring(equals + 1)));
      } catch (IllegalArgumentException e) {
        throw new ClusterFailed(file + ": '" + line + "' does not have the form NAME=HOST:PORT", e);
      }
    }
  }

  private void write() throws IOException {
    List<String> lines = new ArrayList<>();
    seats.forEach((node, seat) -> lines.add(node + "=" + seat));
    Files.write(file, lines);
  }

  private static HostPort freeAddress() throws IOException {
    return new HostPort("127.0.0.1", FreePorts.find());
  }
}

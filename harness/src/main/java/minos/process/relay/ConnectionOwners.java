package minos.process.relay;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.host.cluster.ListeningPorts;

/**
 * Finds out which nodes opened the TCP connections on this machine, from Linux's /proc.
 *
 * @param programs process ids by node
 */
record ConnectionOwners(Supplier<Map<String, List<Long>>> programs) {
  static final String SOMEBODY_ELSE = "";
  private static final String NOBODYS = "0";
  private static final List<Path> TABLES =
      List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
  private static final int LOCAL = 1;
  private static final int REMOTE = 2;
  private static final int STATE = 3;
  private static final int INODE = 9;

  /**
   * The length of the end of an address in /proc, which is the same for IPv4 and IPv6: four bytes
   * and a port.
   */
  private static final int TAIL = "0100007F:0050".length();

  /** The state of a socket that accepts connections. */
  private static final String LISTENS = "0A";

  /** One end of a connection, as the kernel writes it. */
  private record End(String local, String remote, String state, String inode) {}

  /** Whether this operating system shows the owners of connections. */
  static boolean isSupported() {
    return Files.isReadable(TABLES.getFirst());
  }

  /**
   * Finds the node that opened the connection from one port to another.
   *
   * @return a node, or {@link #SOMEBODY_ELSE}; empty if it was closed too early
   */
  Optional<String> caller(int port, int called) throws IOException {
    String from = ":%04X".formatted(port);
    String to = ":%04X".formatted(called);
    for (End end : ends()) {
      if (end.local.endsWith(from) && end.remote.endsWith(to) && !end.inode.equals(NOBODYS)) {
        return Optional.of(owners().getOrDefault(end.inode, SOMEBODY_ELSE));
      }
    }
    return Optional.empty();
  }

  /** Connections between two nodes that bypass Minos, so that it cannot cut them. */
  List<String> direct() throws IOException {
    Map<String, String> owners = owners();
    Map<String, End> byPair = new HashMap<>();
    for (End end : ends()) {
      if (owners.containsKey(end.inode)) {
        byPair.put(end.local + " " + end.remote, end);
      }
    }
    List<String> direct = new ArrayList<>();
    for (End end : byPair.values()) {
      End other = byPair.get(end.remote + " " + end.local);
      String one = owners.get(end.inode);
      if (other != null && one != null) {
        String two = String.valueOf(owners.get(other.inode));
        if (one.compareTo(two) < 0) {
          direct.add("%s and %s (ports %d and %d)".formatted(one, two, port(end), port(other)));
        }
      }
    }
    return direct.stream().sorted().toList();
  }

  /** The ports on which the nodes listen. */
  ListeningPorts listening() throws IOException {
    Map<String, String> owners = owners();
    SortedMap<Integer, Set<String>> ports = new TreeMap<>();
    for (End end : ends()) {
      if (end.state.equals(LISTENS) && owners.containsKey(end.inode)) {
        ports.computeIfAbsent(port(end), port -> new HashSet<>()).add(address(end));
      }
    }
    return new ListeningPorts(ports);
  }

  /**
   * Converts the local address from the form of the kernel, which writes 127.0.0.1 as 0100007F. Of
   * an IPv6 address only the end is known.
   */
  private static String address(End end) {
    byte[] reversed = HexFormat.of().parseHex(end.local, 0, end.local.indexOf(':'));
    String address =
        IntStream.range(0, reversed.length)
            .mapToObj(i -> String.valueOf(reversed[reversed.length - 1 - i] & 0xFF))
            .collect(Collectors.joining("."));
    return address.equals("0.0.0.1") ? "::1" : address;
  }

  private static int port(End end) {
    return Integer.parseInt(end.local.substring(end.local.indexOf(':') + 1), 16);
  }

  private static List<End> ends() throws IOException {
    List<End> ends = new ArrayList<>();
    for (Path table : TABLES) {
      if (Files.isReadable(table)) {
        Files.readAllLines(table).stream()
            .skip(1)
            .map(line -> line.strip().split("\\s+", -1))
            .filter(words -> words.length > INODE)
            .map(words ->
                new End(tail(words[LOCAL]), tail(words[REMOTE]), words[STATE], words[INODE]))
            .forEach(ends::add);
      }
    }
    return ends;
  }

  private static String tail(String address) {
    return address.substring(Math.max(0, address.length() - TAIL));
  }

  /** The owning node of each open socket, by inode. */
  private Map<String, String> owners() {
    Map<String, String> owners = new HashMap<>();
    programs
        .get()
        .forEach((node, processes) ->
            processes.forEach(
                process -> sockets(process).forEach(inode -> owners.put(inode, node))));
    return owners;
  }

  private static List<String> sockets(long process) {
    List<String> inodes = new ArrayList<>();
    Path folder = Path.of("/proc", String.valueOf(process), "fd");
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        String target = target(file);
        if (target.startsWith("socket:[")) {
          inodes.add(target.substring("socket:[".length(), target.length() - 1));
        }
      }
    } catch (IOException e) {
      return inodes; // It has ended.
    }
    return inodes;
  }

  private static String target(Path file) {
    try {
      return Files.readSymbolicLink(file).toString();
    } catch (IOException e) {
      return ""; // Closed meanwhile.
    }
  }
}

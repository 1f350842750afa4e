package minos.process.relay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import minos.host.cluster.ListeningPorts;
import minos.process.relay.SocketTable.End;

/**
 * Finds out which nodes opened the TCP connections on this machine, from Linux's /proc or from
 * lsof.
 */
public final class ConnectionOwners {
  static final String NOT_A_NODE = "";

  private final Supplier<Map<String, List<Long>>> pidsByNode;

  /** The cached result of {@link #pidsByNode}, which has to search all processes of the machine. */
  private volatile Map<String, List<Long>> knownProcesses = Map.of();

  private final SocketFinder sockets = new SocketFinder(SocketTable::read);

  /**
   * Creates a lookup for the nodes of a cluster.
   *
   * @param pidsByNode supplies the process ids of each node
   */
  ConnectionOwners(Supplier<Map<String, List<Long>>> pidsByNode) {
    this.pidsByNode = pidsByNode;
  }

  /** Whether this operating system shows the owners of connections. */
  static boolean isSupported() {
    return SocketTable.IPV4.exists() || LsofSockets.isAvailable();
  }

  /**
   * Finds the node that opened a connection which Minos has accepted.
   *
   * @return a node, or {@link #NOT_A_NODE}; empty if it was closed too early
   */
  Optional<String> caller(Socket accepted) throws IOException {
    Optional<String> inode = inodeOfCaller(accepted);
    Optional<String> cachedOwner = inode.flatMap(it -> owner(it, knownProcesses));
    if (cachedOwner.isPresent() || inode.isEmpty() || inodeOfCaller(accepted).isEmpty()) {
      return cachedOwner;
    }
    knownProcesses = pidsByNode.get();
    Optional<String> refreshedOwner = owner(inode.get(), knownProcesses);
    return refreshedOwner.isPresent()
        ? refreshedOwner
        : inodeOfCaller(accepted).map(stillOpen -> NOT_A_NODE);
  }

  private Optional<String> inodeOfCaller(Socket accepted) throws IOException {
    if (SocketDiagnostics.INSTANCE.isPresent()) {
      return SocketDiagnostics.INSTANCE
          .get()
          .inode(
              (InetSocketAddress) accepted.getRemoteSocketAddress(),
              (InetSocketAddress) accepted.getLocalSocketAddress());
    }
    return sockets
        .find(
            end -> end.port() == accepted.getPort() && end.remotePort() == accepted.getLocalPort())
        .map(End::inode);
  }

  private static Optional<String> owner(String inode, Map<String, List<Long>> byNode) {
    return byNode.entrySet().stream()
        .filter(node ->
            node.getValue().stream().anyMatch(process -> socketInodes(process).contains(inode)))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Connections between two nodes that bypass Minos, so that it cannot cut them. */
  List<String> directConnections() throws IOException {
    Map<String, String> owners = owners();
    Map<String, End> byPair = new HashMap<>();
    for (End end : SocketTable.readAll()) {
      if (owners.containsKey(end.inode())) {
        byPair.put(end.local() + " " + end.remote(), end);
      }
    }
    List<String> direct = new ArrayList<>();
    for (End end : byPair.values()) {
      End other = byPair.get(end.remote() + " " + end.local());
      String localOwner = owners.get(end.inode());
      if (other != null && localOwner != null) {
        String remoteOwner = String.valueOf(owners.get(other.inode()));
        if (localOwner.compareTo(remoteOwner) < 0) {
          direct.add(
              "%s and %s (ports %d and %d)"
                  .formatted(localOwner, remoteOwner, end.port(), other.port()));
        }
      }
    }
    return direct.stream().sorted().toList();
  }

  /** The ports at the other ends of these processes' connections. */
  public static Set<Integer> remotePorts(List<Long> processes) throws IOException {
    Map<String, String> owners = owners(Map.of("", processes));
    return SocketTable.readAll().stream()
        .filter(end -> owners.containsKey(end.inode()))
        .map(End::remotePort)
        .collect(Collectors.toSet());
  }

  /** The ports on which a process listens. */
  public static ListeningPorts listeningPorts(long process) throws IOException {
    return new ConnectionOwners(() -> Map.of("", List.of(process))).listeningPorts();
  }

  /** The ports on which the nodes listen. */
  ListeningPorts listeningPorts() throws IOException {
    Map<String, String> owners = owners();
    SortedMap<Integer, Set<String>> ports = new TreeMap<>();
    for (End end : SocketTable.readListening()) {
      if (owners.containsKey(end.inode())) {
        ports.computeIfAbsent(end.port(), port -> new HashSet<>()).add(end.address());
      }
    }
    return new ListeningPorts(ports);
  }

  /** The owning node of each open socket, by inode. */
  private Map<String, String> owners() {
    knownProcesses = pidsByNode.get();
    return owners(knownProcesses);
  }

  private static Map<String, String> owners(Map<String, List<Long>> byNode) {
    Map<String, String> owners = new HashMap<>();
    byNode.forEach((node, processes) ->
        processes.forEach(
            process -> socketInodes(process).forEach(inode -> owners.put(inode, node))));
    return owners;
  }

  private static List<String> socketInodes(long process) {
    if (!SocketTable.IPV4.exists()) {
      return List.of(String.valueOf(process));
    }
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

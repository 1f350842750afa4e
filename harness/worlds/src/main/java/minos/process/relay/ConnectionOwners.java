package minos.process.relay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import minos.host.cluster.ListeningPorts;
import minos.local.ProcFolder;
import minos.process.relay.SocketTable.Endpoint;

/**
 * Finds out which nodes opened the TCP connections on this machine, from Linux's /proc or from
 * lsof.
 */
public final class ConnectionOwners {
  /** The owner of a connection that some other process opened, such as a client. */
  static final String NOT_A_NODE = "";

  /** A dummy node name for the static methods, which look up processes by pid alone. */
  private static final String UNNAMED_NODE = "";

  /** Without /proc, {@link LsofSockets} reports the pid in place of an inode. */
  private static final boolean HAS_PROC = SocketTable.IPV4.exists();

  private final Supplier<Map<String, List<Long>>> pidsByNode;

  /** The cached result of {@link #pidsByNode}, which has to search all processes of the machine. */
  private volatile Map<Long, String> cachedNodeByPid = Map.of();

  private final SocketFinder sockets = new SocketFinder(SocketTable::read);
  private final SocketDescriptors descriptors = new SocketDescriptors(ProcFolder.PATH);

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
    return HAS_PROC || LsofSockets.isAvailable();
  }

  /**
   * Finds the node that opened an accepted connection.
   *
   * @return the node or {@link #NOT_A_NODE}; empty if the connection closed before the lookup
   */
  Optional<String> findCaller(Socket accepted) throws IOException {
    Optional<String> inode = inodeOfCaller(accepted);
    if (inode.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> cachedOwner = findOwner(inode.get(), cachedNodeByPid);
    if (cachedOwner.isPresent() || hasCallerClosed(accepted)) {
      return cachedOwner;
    }
    Optional<String> refreshedOwner = findOwner(inode.get(), refreshPids());
    if (refreshedOwner.isPresent()) {
      return refreshedOwner;
    }
    return hasCallerClosed(accepted) ? Optional.empty() : Optional.of(NOT_A_NODE);
  }

  private boolean hasCallerClosed(Socket accepted) throws IOException {
    return inodeOfCaller(accepted).isEmpty();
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
        .find(endpoint ->
            endpoint.port() == accepted.getPort()
                && endpoint.remotePort() == accepted.getLocalPort())
        .map(Endpoint::inode);
  }

  private Optional<String> findOwner(String inode, Map<Long, String> nodeByPid) {
    Optional<Long> pid =
        HAS_PROC
            ? descriptors.findOwner(inode, List.copyOf(nodeByPid.keySet()))
            : Optional.of(Long.parseLong(inode)); // from lsof, so it is the pid
    return pid.map(nodeByPid::get);
  }

  private Map<Long, String> refreshPids() {
    Map<Long, String> nodeByPid = new HashMap<>();
    pidsByNode.get().forEach((node, pids) -> pids.forEach(pid -> nodeByPid.put(pid, node)));
    cachedNodeByPid = nodeByPid;
    return nodeByPid;
  }

  /** The node-to-node connections that bypass the relay, and therefore cannot be cut. */
  List<String> directConnections() throws IOException {
    Map<String, String> owners = ownersByInode();
    Map<String, Endpoint> byAddressPair = new HashMap<>();
    for (Endpoint endpoint : SocketTable.readAll()) {
      if (owners.containsKey(endpoint.inode())) {
        byAddressPair.put(endpoint.local() + " " + endpoint.remote(), endpoint);
      }
    }
    List<String> direct = new ArrayList<>();
    for (Endpoint endpoint : byAddressPair.values()) {
      Endpoint peer = byAddressPair.get(endpoint.remote() + " " + endpoint.local());
      String localOwner = owners.get(endpoint.inode());
      if (peer != null && localOwner != null) {
        String remoteOwner = String.valueOf(owners.get(peer.inode()));
        // Lists each connection once, and skips those within one node.
        if (localOwner.compareTo(remoteOwner) < 0) {
          direct.add(
              "%s and %s (ports %d and %d)"
                  .formatted(localOwner, remoteOwner, endpoint.port(), peer.port()));
        }
      }
    }
    return direct.stream().sorted().toList();
  }

  /** The ports at the other ends of these processes' connections. */
  public static Set<Integer> remotePorts(List<Long> pids) throws IOException {
    Map<String, String> owners =
        new ConnectionOwners(() -> Map.of(UNNAMED_NODE, pids)).ownersByInode();
    return SocketTable.readAll().stream()
        .filter(endpoint -> owners.containsKey(endpoint.inode()))
        .map(Endpoint::remotePort)
        .collect(Collectors.toSet());
  }

  /** The ports on which a process listens. */
  public static ListeningPorts listeningPorts(long pid) throws IOException {
    return new ConnectionOwners(() -> Map.of(UNNAMED_NODE, List.of(pid))).listeningPorts();
  }

  /** The ports on which the nodes listen. */
  ListeningPorts listeningPorts() throws IOException {
    Map<String, String> owners = ownersByInode();
    SortedMap<Integer, Set<String>> ports = new TreeMap<>();
    for (Endpoint endpoint : SocketTable.readListening()) {
      if (owners.containsKey(endpoint.inode())) {
        ports.computeIfAbsent(endpoint.port(), port -> new HashSet<>()).add(endpoint.address());
      }
    }
    return new ListeningPorts(ports);
  }

  /** The owning node of each open socket, by inode. */
  private Map<String, String> ownersByInode() {
    Map<String, String> owners = new HashMap<>();
    refreshPids()
        .forEach((pid, node) -> socketInodes(pid).forEach(inode -> owners.put(inode, node)));
    return owners;
  }

  private List<String> socketInodes(long pid) {
    return HAS_PROC ? descriptors.inodes(pid) : List.of(String.valueOf(pid));
  }

  /**
   * Finds sockets in the kernel's tables, which are slow to read. Lookups that queue up during a
   * read all share the next snapshot, and a lookup that finds nothing does not read again.
   * Otherwise lookups for abandoned connections would pile up, and delay new connections until
   * those time out, too.
   */
  static final class SocketFinder {
    private final TableReader reader;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicLong snapshotCount = new AtomicLong();

    /** Guarded by the lock. */
    private final Map<SocketTable, TableSnapshot> snapshots = new EnumMap<>(SocketTable.class);

    /** Guarded by the lock: the table in which the last socket was found. */
    private SocketTable preferredTable = SocketTable.IPV4;

    /** Reads the open sockets of a table. */
    interface TableReader {
      List<Endpoint> read(SocketTable table) throws IOException;
    }

    private record TableSnapshot(long id, List<Endpoint> endpoints) {}

    SocketFinder(TableReader reader) {
      this.reader = reader;
    }

    Optional<Endpoint> find(Predicate<Endpoint> filter) throws IOException {
      long lastIdBeforeLookup = snapshotCount.get();
      lock.lock();
      try {
        for (SocketTable table : List.of(preferredTable, preferredTable.other())) {
          Optional<Endpoint> found =
              snapshotNewerThan(lastIdBeforeLookup, table).stream().filter(filter).findFirst();
          if (found.isPresent()) {
            preferredTable = table;
            return found;
          }
        }
        return Optional.empty();
      } finally {
        lock.unlock();
      }
    }

    /**
     * Returns a snapshot taken after the lookup started; an older snapshot may list an earlier
     * connection between the same ports.
     */
    private List<Endpoint> snapshotNewerThan(long lastIdBeforeLookup, SocketTable table)
        throws IOException {
      TableSnapshot cached = snapshots.get(table);
      if (cached == null || cached.id() <= lastIdBeforeLookup) {
        cached = new TableSnapshot(snapshotCount.incrementAndGet(), reader.read(table));
        snapshots.put(table, cached);
      }
      return cached.endpoints();
    }
  }
}

package minos.node.net;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * All connected clients, which share a connection limit and a memory limit. Above the connection
 * limit, the client that has been idle longest is disconnected. Above the memory limit, the client
 * that uses the most memory is disconnected.
 */
public final class ConnectedClients {
  /** The total memory limit for large incoming frames and unsent responses. */
  private static final long MAX_BYTES = 64L << 20;

  private static final int MAX_CLIENTS = 16_384;

  /** File descriptors reserved for the log, peers, the admin endpoint, and pending handshakes. */
  private static final long RESERVED_DESCRIPTORS = 2048;

  private final int maxClients = clientLimit();

  private final Set<ClientConnection> connected = ConcurrentHashMap.newKeySet();
  private final AtomicLong totalReservedBytes = new AtomicLong();

  void add(ClientConnection client) {
    connected.add(client);
    if (connected.size() > maxClients) {
      connected.stream()
          .min(Comparator.comparingLong(ClientConnection::lastRequestNanos))
          .ifPresent(this::evict);
    }
  }

  void remove(ClientConnection client) {
    connected.remove(client);
    totalReservedBytes.addAndGet(-client.stopAccounting());
  }

  /**
   * Reserves memory for a client, and evicts the largest consumers while the limit is exceeded.
   *
   * @return false if this client was disconnected
   */
  boolean tryReserve(ClientConnection client, long bytes) {
    if (!client.tryAddReservedBytes(bytes)) {
      return false;
    }
    boolean staysConnected = true;
    long total = totalReservedBytes.addAndGet(bytes);
    while (total > MAX_BYTES) {
      Optional<ClientConnection> largestConsumer =
          connected.stream().max(Comparator.comparingLong(ClientConnection::reservedBytes));
      if (largestConsumer.isEmpty()) {
        return staysConnected;
      }
      if (largestConsumer.get() == client) {
        staysConnected = false;
      }
      evict(largestConsumer.get());
      total = totalReservedBytes.get();
    }
    return staysConnected;
  }

  void release(ClientConnection client, long bytes) {
    if (client.tryAddReservedBytes(-bytes)) {
      totalReservedBytes.addAndGet(-bytes);
    }
  }

  public int count() {
    return connected.size();
  }

  /** The memory that requests and responses of clients use. */
  public long reservedBytes() {
    return totalReservedBytes.get();
  }

  /** Whether all responses so far have been passed to the kernel. */
  public boolean areResponsesSent() {
    return connected.stream().allMatch(client -> client.reservedBytes() == 0);
  }

  void closeAll() {
    connected.forEach(ClientConnection::close);
  }

  private void evict(ClientConnection client) {
    remove(client);
    client.close();
  }

  /**
   * The maximum number of clients, which leaves enough file descriptors for the server's other
   * files and connections.
   */
  private static int clientLimit() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? clientLimit(unix.getMaxFileDescriptorCount())
        : MAX_CLIENTS;
  }

  static int clientLimit(long descriptors) {
    // Even if the limit is too low for the reserve, clients get a quarter of it.
    long clientFds = Math.max(descriptors - RESERVED_DESCRIPTORS, descriptors / 4);
    return (int) Math.min(MAX_CLIENTS, clientFds);
  }
}

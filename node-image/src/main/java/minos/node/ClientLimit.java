package minos.node;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** Derives the client limit from this process's file descriptor limit. */
final class ClientLimit {
  private static final int MAX_CLIENTS = 16_384;

  /** File descriptors reserved for the log, peers, the admin endpoint, and pending handshakes. */
  private static final long RESERVED_DESCRIPTORS = 2048;

  private ClientLimit() {}

  /**
   * The maximum number of clients, which leaves enough file descriptors for the server's other
   * files and connections.
   */
  static int maxClients() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? maxClients(unix.getMaxFileDescriptorCount())
        : MAX_CLIENTS;
  }

  static int maxClients(long descriptors) {
    // Even if the limit is too low for the reserve, clients get a quarter of it.
    long clientFds = Math.max(descriptors - RESERVED_DESCRIPTORS, descriptors / 4);
    return (int) Math.min(MAX_CLIENTS, clientFds);
  }
}

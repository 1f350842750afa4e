package minos.testcontainers;

import java.util.List;

/**
 * A node's current address. Use it instead of {@code getMappedPort}, whose result is stale after a
 * container restarts.
 */
public interface NodeAddress {
  /** {@code n1} for the first container, {@code n2} for the second. */
  String name();

  String host();

  /**
   * Returns the port that a driver must connect to.
   *
   * @param port the port on which the server listens in its container
   */
  int port(int port);

  /** All nodes, for drivers that want to know the whole cluster. */
  List<NodeAddress> all();

  /** Formats the address of a port, such as {@code 172.18.0.2:2379}. */
  default String hostAndPort(int port) {
    return host() + ":" + port(port);
  }
}

package minos.docker.network;

import java.util.List;

/**
 * Chooses the ports of the Docker host that are forwarded to nodes, for clients that cannot reach
 * container addresses. The ports are derived from the node's address, so that a restart keeps them
 * and no two clusters share a port.
 */
public final class PublishedPorts {
  private static final int FIRST_PORT = 10_240;
  private static final int PORTS_PER_NETWORK = 200;
  private static final int FIRST_NODE_OCTET = 2;

  private PublishedPorts() {}

  /**
   * Returns the published port for one of a node's ports.
   *
   * @param address the node's address, in a subnet from {@link
   *     minos.docker.network.Subnet#freeSubnets}
   * @param portsPerNode the largest number of client ports that any node of the cluster has
   * @param portIndex the index of the port among this node's ports
   */
  public static int portFor(String address, int portsPerNode, int portIndex) {
    List<String> octets = List.of(address.split("\\.", -1));
    // In 10.213.7.2, the network is 7 and the node index is 0, since nodes begin at .2.
    int network = Integer.parseInt(octets.get(2));
    int node = Integer.parseInt(octets.get(3)) - FIRST_NODE_OCTET;
    int offset = node * portsPerNode + portIndex;
    if (portIndex < 0 || offset >= PORTS_PER_NETWORK) {
      throw new IllegalArgumentException("no port to publish for " + address);
    }
    return FIRST_PORT + network * PORTS_PER_NETWORK + offset;
  }
}

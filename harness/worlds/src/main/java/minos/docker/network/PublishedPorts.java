package minos.docker.network;

import java.util.List;

/**
 * Chooses the published ports of nodes if container addresses cannot be reached. Derived from the
 * node's address, so that a restart keeps them and no two clusters share one.
 */
public final class PublishedPorts {
  private static final int FIRST = 10_240;
  private static final int PER_NETWORK = 200;
  private static final int FIRST_NODE = 2;

  private PublishedPorts() {}

  /**
   * @param address address of the node, in a subnet of {@link minos.docker.network.Subnet#free}
   * @param perNode the largest number of ports for clients that a node of the cluster has
   * @param position of a port among those of this node
   */
  public static int of(String address, int perNode, int position) {
    List<String> octets = List.of(address.split("\\.", -1));
    int network = Integer.parseInt(octets.get(2));
    int node = Integer.parseInt(octets.get(3)) - FIRST_NODE;
    int place = node * perNode + position;
    if (position < 0 || place >= PER_NETWORK) {
      throw new IllegalArgumentException("no port to publish for " + address);
    }
    return FIRST + network * PER_NETWORK + place;
  }
}

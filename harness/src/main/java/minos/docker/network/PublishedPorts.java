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
   * @param ports all ports for clients
   * @param port one of them
   */
  public static int of(String address, List<Integer> ports, int port) {
    List<String> octets = List.of(address.split("\\.", -1));
    int network = Integer.parseInt(octets.get(2));
    int node = Integer.parseInt(octets.get(3)) - FIRST_NODE;
    int place = node * ports.size() + ports.indexOf(port);
    if (!ports.contains(port) || place >= PER_NETWORK) {
      throw new IllegalArgumentException("no port to publish for port " + port + " of " + address);
    }
    return FIRST + network * PER_NETWORK + place;
  }
}

package minos.app.shell.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.client.ServerAdminRequest;
import minos.client.ServerAdminResponse;
import minos.client.socket.ServerAdminClient;
import minos.cluster.ClusterFailed;
import minos.node.net.HostPort;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.secure.Credentials;

/** A cluster that was already running when the shell connected to it. Not thread-safe. */
public final class ConnectedCluster implements ShellCluster {
  private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(3);

  private final Map<NodeId, InetSocketAddress> addresses;
  private final Credentials credentials;

  private ConnectedCluster(Map<NodeId, InetSocketAddress> addresses, Credentials credentials) {
    this.addresses = addresses;
    this.credentials = credentials;
  }

  /**
   * Connects to a cluster and discovers its other servers. Prefers the given addresses, since those
   * that servers advertise may be unreachable from here.
   *
   * @param seedAddresses at least one address
   * @throws ClusterFailed if no server answers
   */
  public static ConnectedCluster connect(List<HostPort> seedAddresses, Credentials credentials)
      throws ClusterFailed {
    Map<NodeId, InetSocketAddress> serverAddresses = new TreeMap<>();
    Map<NodeId, String> advertised = new TreeMap<>();
    List<String> errors = new ArrayList<>();
    for (HostPort address : seedAddresses) {
      try {
        ServerAdminResponse answer =
            new ServerAdminClient(credentials, STATUS_TIMEOUT)
                .send(address.resolve(), new ServerAdminRequest.Status());
        if (answer instanceof ServerAdminResponse.ServerStatus status) {
          serverAddresses.put(status.self(), address.resolve());
          advertised.putAll(status.servers());
        } else {
          errors.add(address + ": " + answer);
        }
      } catch (IOException e) {
        errors.add(address + ": " + e.getMessage());
      }
    }
    if (serverAddresses.isEmpty()) {
      throw new ClusterFailed("--connect: no server answers at " + String.join(", ", errors));
    }
    advertised.forEach(
        (node, address) -> serverAddresses.computeIfAbsent(node, n -> resolve(address)));
    return new ConnectedCluster(serverAddresses, credentials);
  }

  /**
   * Resolves a server's address that the cluster reported; returns a placeholder if the address is
   * invalid.
   */
  private static InetSocketAddress resolve(String address) {
    try {
      return HostPort.parse(address).resolve();
    } catch (IllegalArgumentException e) {
      return InetSocketAddress.createUnresolved("address-unknown", 0);
    }
  }

  @Override
  public Map<NodeId, InetSocketAddress> addresses() {
    return Collections.unmodifiableMap(addresses);
  }

  @Override
  public Credentials credentials() {
    return credentials;
  }

  /** Adds the address of a server, which need not be a member yet. */
  public void addAddress(NodeId node, HostPort address) {
    addresses.put(node, address.resolve());
  }

  @Override
  public void removeServer(NodeId node) {
    addresses.remove(node);
  }

  @Override
  public void adoptMembership(Membership membership) {
    addresses.keySet().retainAll(membership.members().keySet());
    membership
        .members()
        .forEach((node, member) ->
            addresses.computeIfAbsent(node, unknown -> resolve(member.address())));
  }

  @Override
  public void close() {}
}

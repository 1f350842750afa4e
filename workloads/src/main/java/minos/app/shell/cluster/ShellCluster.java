package minos.app.shell.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import minos.client.socket.ServerAdminClient;
import minos.cluster.ClusterFailed;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.secure.Credentials;

/** The cluster that the shell is connected to. */
public sealed interface ShellCluster extends AutoCloseable
    permits EmbeddedCluster, ConnectedCluster {
  /** The addresses of all servers, running or not, by name. */
  Map<NodeId, InetSocketAddress> addresses();

  /** The credentials for connections to the servers. */
  Credentials credentials();

  /** Creates a client for admin requests. */
  default ServerAdminClient adminClient(Duration timeout) {
    return new ServerAdminClient(credentials(), timeout);
  }

  /**
   * Adopts a new membership of the cluster. Removed servers are stopped if the shell started them.
   *
   * @throws ClusterFailed with a one-line message
   */
  void adoptMembership(Membership membership) throws ClusterFailed;

  /**
   * Forgets a server that is not a member, and stops it if the shell started it. Its data stays.
   *
   * @throws ClusterFailed with a one-line message
   */
  void removeServer(NodeId node) throws ClusterFailed;

  /** Stops the servers, if this shell has started them. */
  @Override
  void close() throws ClusterFailed;
}

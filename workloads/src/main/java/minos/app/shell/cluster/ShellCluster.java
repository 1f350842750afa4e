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
  default ServerAdminClient admin(Duration patience) {
    return new ServerAdminClient(credentials(), patience);
  }

  /**
   * Adopts a new membership of the cluster. Removed servers are stopped if the shell started them.
   *
   * @throws ClusterFailed with a one-line message
   */
  void follow(Membership now) throws ClusterFailed;

  /** Stops the servers, if this shell has started them. */
  @Override
  void close() throws ClusterFailed;
}

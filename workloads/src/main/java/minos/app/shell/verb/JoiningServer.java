package minos.app.shell.verb;

import java.util.Optional;
import minos.app.shell.cluster.ConnectedCluster;
import minos.app.shell.cluster.EmbeddedCluster;
import minos.client.CallOutcome;
import minos.client.ClusterAdminRequest;
import minos.client.ClusterView;
import minos.cluster.ClusterFailed;
import minos.node.net.HostPort;
import minos.raft.Member;
import minos.raft.NodeId;

/**
 * A server that the user wants to add to the cluster.
 *
 * @param address its address, if the user gave one
 */
record JoiningServer(NodeId node, Optional<HostPort> address) {
  /**
   * Parses a shell argument.
   *
   * @param argument {@code NODE} or {@code NODE=HOST:PORT}
   * @throws IllegalArgumentException with a one-line message
   */
  static JoiningServer parse(String argument) {
    int separator = argument.indexOf('=');
    return separator < 0
        ? new JoiningServer(new NodeId(argument), Optional.empty())
        : new JoiningServer(
            new NodeId(argument.substring(0, separator)),
            Optional.of(HostPort.parse(argument.substring(separator + 1))));
  }

  /**
   * Returns the server's address. If the shell runs the cluster itself (embedded), starts the
   * server first.
   *
   * @throws ClusterFailed if the server cannot be started
   * @throws IllegalArgumentException if the address is missing, or is given for an embedded cluster
   */
  String prepareJoin(ShellSession session) throws ClusterFailed {
    return switch (session.cluster()) {
      case EmbeddedCluster cluster -> {
        if (address.isPresent()) {
          throw new IllegalArgumentException(
              "this shell starts " + node + " itself; remove =" + address.get());
        }
        yield cluster.startJoiner(node).toString();
      }
      case ConnectedCluster cluster -> {
        address.ifPresent(given -> cluster.addAddress(node, given));
        yield address
            .map(HostPort::toString)
            .or(() -> knownAddress(session))
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "the address of " + node + " is missing; use " + node + "=HOST:PORT"));
      }
    };
  }

  /** The address of a server that is already a member, such as a learner. */
  private Optional<String> knownAddress(ShellSession session) {
    CallOutcome outcome = session.administer(new ClusterAdminRequest.Members());
    return outcome instanceof CallOutcome.Administered(ClusterView view)
        ? Optional.ofNullable(view.membership().members().get(node)).map(Member::address)
        : Optional.empty();
  }
}

package minos.client;

import java.util.List;
import java.util.Optional;
import minos.raft.NodeId;

/** Selects the server to ask next: the last known leader, or else round-robin. */
final class ServerSelector {
  /** Limit of redirects in a row, since two servers may name each other as leader. */
  private static final int REDIRECTS_MAX = 2;

  private final List<NodeId> servers;
  private int targetIndex;

  /**
   * The round-robin position. Redirects leave it unchanged, so the client does not loop forever
   * between two former members that redirect to each other.
   */
  private int roundRobinIndex;

  private int redirectsInARow;

  ServerSelector(List<NodeId> servers) {
    if (servers.isEmpty()) {
      throw new IllegalArgumentException("a client needs at least one server to ask");
    }
    this.servers = List.copyOf(servers);
  }

  NodeId target() {
    return servers.get(targetIndex);
  }

  /** Selects this server; ignores an unknown server. */
  void select(NodeId server) {
    int index = servers.indexOf(server);
    if (index >= 0) {
      targetIndex = index;
      roundRobinIndex = index;
      redirectsInARow = 0;
    }
  }

  /** Selects the next server round-robin, skipping the current target. */
  void selectNext() {
    roundRobinIndex = (roundRobinIndex + 1) % servers.size();
    if (roundRobinIndex == targetIndex) {
      roundRobinIndex = (roundRobinIndex + 1) % servers.size();
    }
    targetIndex = roundRobinIndex;
  }

  /** Records that the selected server has answered and is the leader. */
  void resetRedirects() {
    redirectsInARow = 0;
  }

  /**
   * Follows a redirect, or selects the next server.
   *
   * @return whether the redirect was followed, so that the client can retry at once
   */
  boolean followRedirectOrSelectNext(Optional<NodeId> leader) {
    int leaderIndex = leader.map(servers::indexOf).orElse(-1);
    boolean namesAnotherKnownServer = leaderIndex >= 0 && leaderIndex != targetIndex;
    if (!namesAnotherKnownServer || redirectsInARow >= REDIRECTS_MAX) {
      redirectsInARow = 0;
      selectNext();
      return false;
    }
    redirectsInARow++;
    targetIndex = leaderIndex;
    return true;
  }
}

package minos.app.shell.verb;

import java.util.Optional;
import java.util.Set;
import minos.app.shell.cluster.ClusterStatus;
import minos.client.ServerAdminResponse.ServerStatus;
import minos.cluster.ClusterFailed;
import minos.raft.NodeId;
import minos.time.Durations;

/**
 * Finds the leader, and waits for a new one. A "detached" server is one that an operator has
 * isolated from its peers.
 */
final class LeaderWait {
  private LeaderWait() {}

  /**
   * Returns the status of the current leader.
   *
   * @throws ClusterFailed if there is no leader
   */
  static ServerStatus currentLeader(ShellSession session) throws ClusterFailed {
    return ClusterStatus.query(session.cluster())
        .leader()
        .orElseThrow(() -> new ClusterFailed("there is no leader; see status"));
  }

  /**
   * Waits until a server other than the lost one leads; returns at once if there is no majority.
   *
   * @param event what happened to the lost server: {@code is killed}
   */
  static VerbResult untilReplaced(ShellSession session, NodeId lostNode, String event) {
    long startNanos = session.nanos();
    ClusterStatus initialStatus = ClusterStatus.query(session.cluster());
    Set<NodeId> knownVoters = initialStatus.voters();
    Set<NodeId> voters =
        knownVoters.isEmpty() ? session.cluster().addresses().keySet() : knownVoters;
    int quorum = voters.size() / 2 + 1;
    int connectedVoters = countConnectedVoters(initialStatus, voters, lostNode);
    if (connectedVoters < quorum) {
      return VerbResult.ok(
          "%s %s; no leader is possible: %d of %d voters left, %d needed"
              .formatted(lostNode, event, connectedVoters, voters.size(), quorum));
    }
    String leaderText =
        ClusterStatus.await(
                session.cluster(), clusterStatus -> leaderOtherThan(lostNode, clusterStatus))
            .map(leader -> leader.self() + " leads term " + leader.term() + ",")
            .orElse("no leader");
    String elapsed = Durations.readable(session.nanos() - startNanos);
    return VerbResult.ok(lostNode + " " + event + "; " + leaderText + " after " + elapsed);
  }

  /**
   * Waits until a server follows the same leader as the others.
   *
   * @param event what happened to the server: {@code is started}
   */
  static VerbResult untilRejoined(ShellSession session, NodeId server, String event) {
    String leaderText =
        ClusterStatus.await(session.cluster(), clusterStatus -> describeRole(server, clusterStatus))
            .orElse("has no leader yet");
    return VerbResult.ok(server + " " + event + ", and " + leaderText);
  }

  /** Describes a server's role; empty until the server recognizes the current leader. */
  private static Optional<String> describeRole(NodeId server, ClusterStatus clusterStatus) {
    ServerStatus serverStatus = clusterStatus.statuses().get(server);
    return clusterStatus
        .leader()
        .filter(leader ->
            serverStatus != null
                && serverStatus.term() == leader.term()
                && serverStatus.leader().equals(Optional.of(leader.self())))
        .map(leader ->
            leader.self().equals(server)
                ? "leads term " + leader.term()
                : "follows " + leader.self() + " in term " + leader.term());
  }

  private static Optional<ServerStatus> leaderOtherThan(
      NodeId lostNode, ClusterStatus clusterStatus) {
    return clusterStatus
        .leader()
        .filter(leader -> !leader.self().equals(lostNode) && !leader.detached())
        .filter(leader -> hasHighestTerm(leader, clusterStatus));
  }

  /** Whether the leader has the highest term; a stale leader steps down soon. */
  private static boolean hasHighestTerm(ServerStatus leader, ClusterStatus clusterStatus) {
    return clusterStatus.statuses().values().stream()
        .filter(status -> !status.detached())
        .allMatch(status -> status.term() <= leader.term());
  }

  private static int countConnectedVoters(
      ClusterStatus clusterStatus, Set<NodeId> voters, NodeId lostNode) {
    return (int)
        clusterStatus.statuses().values().stream()
            .filter(status -> !status.detached() && !status.self().equals(lostNode))
            .filter(status -> voters.contains(status.self()))
            .count();
  }
}

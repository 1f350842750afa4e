package minos.raft.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.invariant.MembershipChecker;
import minos.raft.Membership;
import minos.raft.RaftCore;

/** Checks that a cluster recovers once there are no more faults. */
final class RecoveryCheck {
  private RecoveryCheck() {}

  /**
   * Why the cluster does not serve requests or does not come to rest, if so. Always empty if a
   * majority of the members was lost.
   */
  static Optional<String> stall(RandomCluster cluster) {
    cluster.clearUp();
    cluster.runFor(Duration.ofSeconds(4));
    if (!cluster.members().mayDecide()) {
      return Optional.empty();
    }
    long answered = cluster.figures().answered();
    cluster.runFor(Duration.ofSeconds(1));
    if (cluster.leaders().size() != 1) {
      return Optional.of("Liveness: leaders " + cluster.leaders().size());
    }
    if (cluster.figures().answered() <= answered + 20) {
      return Optional.of("Liveness: answers");
    }
    cluster.silence();
    cluster.runFor(Duration.ofSeconds(4));
    return restlessness(cluster, cluster.leaders());
  }

  /**
   * The same after all clients have stopped, since new requests could hide that something is stuck.
   */
  static Optional<String> stallInSilence(RandomCluster cluster) {
    cluster.silence();
    cluster.runFor(Duration.ofSeconds(1));
    cluster.clearUp();
    cluster.runFor(Duration.ofSeconds(5));
    return cluster.members().mayDecide()
        ? restlessness(cluster, cluster.leaders())
        : Optional.empty();
  }

  private static Optional<String> restlessness(
      RandomCluster cluster, List<RandomClusterServer> leaders) {
    if (leaders.size() != 1) {
      return Optional.of("Liveness: leaders " + leaders.size() + " in the end");
    }
    RaftCore.Status leader = leaders.getFirst().status().orElseThrow();
    Membership members = leader.membership();
    for (RandomClusterServer server : cluster.servers()) {
      boolean follows =
          members.members().containsKey(server.id)
              && MembershipChecker.matchesIncarnation(members, server.incarnation());
      if (follows && server.status().orElseThrow().commitIndex() != leader.log().lastIndex()) {
        return Optional.of("Liveness: a server lags " + server.status() + " behind " + leader);
      }
      if (follows && server.machine().digest() != leaders.getFirst().machine().digest()) {
        return Optional.of("Equal states: " + server.id);
      }
    }
    return members.isJoint() ? Optional.of("Liveness: a change is half done") : Optional.empty();
  }
}

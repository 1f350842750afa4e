package minos.raft.cluster;

import java.util.Comparator;
import java.util.List;
import minos.invariant.MembershipChecker;
import minos.raft.Membership;
import minos.raft.MembershipChange;
import minos.raft.NodeId;
import minos.raft.RaftCore;

/** The members of the cluster as an operator knows them, and the changes that operators want. */
final class KnownMembers {
  private final List<RandomClusterServer> servers;
  private MembershipChange lastWish = MembershipChange.remove(new NodeId("n1"));

  KnownMembers(List<RandomClusterServer> servers) {
    this.servers = servers;
  }

  /** The membership of the server with the most up-to-date log. */
  Membership now() {
    return servers.stream()
        .flatMap(server -> server.status().stream())
        .filter(status -> !status.membership().members().isEmpty())
        .max(
            Comparator.comparingLong(RaftCore.Status::term)
                .thenComparingLong(status -> status.log().lastIndex()))
        .map(RaftCore.Status::membership)
        .orElse(Membership.EMPTY);
  }

  /** Whether a member still has its disk. */
  boolean isHimself(NodeId id) {
    return servers.stream()
        .anyMatch(server ->
            server.id.equals(id)
                && MembershipChecker.matchesIncarnation(now(), server.incarnation()));
  }

  /** Whether enough members still have their disks. */
  boolean mayDecide() {
    return MembershipChecker.hasQuorum(now(), this::isHimself);
  }

  MembershipChange lastWish() {
    return lastWish;
  }

  void wishes(MembershipChange change) {
    lastWish = change;
  }
}

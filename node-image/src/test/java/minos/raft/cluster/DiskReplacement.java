package minos.raft.cluster;

import java.util.List;
import java.util.Optional;
import minos.invariant.MembershipChecker;
import minos.invariant.SafetyChecker;
import minos.raft.EntryId;
import minos.raft.Member;
import minos.raft.Membership;
import minos.raft.NodeId;

/** Decides which disks may be replaced without breaking the cluster's assumptions. */
final class DiskReplacement {
  private DiskReplacement() {}

  /**
   * Whether the disk of this server may be replaced. Its incarnation must be known to all servers
   * or to none, since otherwise it cannot be told from a server that starts for the first time. And
   * enough other members must still have their disks.
   */
  static boolean isSafe(
      RandomClusterServer server, List<RandomClusterServer> all, SafetyChecker oracle) {
    Optional<Membership> committed = oracle.membershipChecker().committedMembership();
    Optional<EntryId> at = oracle.membershipChecker().committedMembershipEntry();
    if (!server.isUp() || committed.isEmpty() || at.isEmpty()) {
      return false;
    }
    Membership members = committed.get();
    boolean named =
        !members.members().containsKey(server.id)
            || members.incarnationOf(server.id) != Member.UNKNOWN_INCARNATION;
    return named
        && all.stream()
            .filter(other -> other != server)
            .allMatch(other -> isNew(other) || other.disk().holds(at.get()))
        && all.stream().allMatch(other -> isServedWithout(server, other, all))
        && MembershipChecker.hasQuorum(
            members, voter -> !voter.equals(server.id) && isHimself(voter, members, all));
  }

  /**
   * Whether the server may start as one of the first members again. No other server may have an
   * empty disk, or they could form a new cluster.
   */
  static boolean mayStartAsFirst(RandomClusterServer server, List<RandomClusterServer> all) {
    Membership first = server.config().initialMembership();
    return first.voters().size() > 1
        && all.stream()
            .filter(other -> other != server && first.voters().contains(other.id))
            .allMatch(other -> other.disk().coversIndex(1));
  }

  /** Whether the server has no log and is no member. */
  private static boolean isNew(RandomClusterServer server) {
    return !server.disk().coversIndex(1) && server.config().initialMembership().members().isEmpty();
  }

  /**
   * Whether a majority remains without this server, also by memberships that are only in the
   * leader's log.
   */
  private static boolean isServedWithout(
      RandomClusterServer server, RandomClusterServer leader, List<RandomClusterServer> all) {
    return !leader.leads()
        || MembershipChecker.hasQuorum(
            leader.membership(),
            voter -> !voter.equals(server.id) && isHimself(voter, leader.membership(), all));
  }

  private static boolean isHimself(NodeId id, Membership members, List<RandomClusterServer> all) {
    return all.stream()
        .anyMatch(server ->
            server.id.equals(id)
                && MembershipChecker.matchesIncarnation(members, server.incarnation()));
  }
}

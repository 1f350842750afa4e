package minos.systems.simulated;

import java.util.List;
import java.util.Optional;
import minos.raft.Membership;
import minos.raft.RaftCore;
import minos.raft.Role;

/**
 * Checks that all servers reach the same state after all faults were healed and clients are idle.
 */
final class ConvergenceCheck {
  private ConvergenceCheck() {}

  /** Why the servers have not reached the same state yet: leader, membership, logs, or data. */
  static Optional<String> whyNotConverged(List<SimulatedKvServer> servers) {
    List<SimulatedKvServer> leaders =
        servers.stream().filter(server -> server.status().role() == Role.LEADER).toList();
    if (leaders.size() != 1) {
      return Optional.of(leaders.size() + " of " + servers.size() + " nodes are leaders");
    }
    SimulatedKvServer leader = leaders.getFirst();
    Membership membership = leader.status().membership();
    if (membership.isJoint()) {
      return Optional.of("a membership change is not complete");
    }
    List<SimulatedKvServer> memberServers =
        servers.stream()
            .filter(server -> membership.members().containsKey(server.status().self()))
            .toList();
    return memberServers.stream()
        .flatMap(server -> describeLag(server.status(), leader.status()).stream())
        .findFirst()
        .or(() -> findDivergence(memberServers, leader));
  }

  private static Optional<String> describeLag(RaftCore.Status follower, RaftCore.Status leader) {
    boolean hasCaughtUp =
        follower.term() == leader.term() && follower.commitIndex() == leader.log().lastIndex();
    return hasCaughtUp
        ? Optional.empty()
        : Optional.of(
            "%s has commit index %d in term %d, but the leader's log ends at index %d in term %d"
                .formatted(
                    follower.self(),
                    follower.commitIndex(),
                    follower.term(),
                    leader.log().lastIndex(),
                    leader.term()));
  }

  /**
   * Finds a server whose state differs from the leader's; this check comes last, since it reads the
   * whole state.
   */
  private static Optional<String> findDivergence(
      List<SimulatedKvServer> servers, SimulatedKvServer leader) {
    long digest = leader.stateDigest();
    return servers.stream()
        .filter(server -> server.stateDigest() != digest)
        .findFirst()
        .map(server -> server.status().self() + " and its leader have different state machines");
  }
}

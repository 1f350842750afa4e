package minos.invariant;

import java.util.HashMap;
import java.util.Map;
import minos.raft.Membership;
import minos.raft.NodeId;

/** Records when each server last received a message from each of the others. */
final class LastContact {
  private record Link(NodeId from, NodeId to) {}

  private final Map<Link, Long> lastReceivedAt = new HashMap<>();

  /** Forgets a server's contacts, because its monotonic clock has restarted. */
  void onStart(ObservedServer server) {
    lastReceivedAt.keySet().removeIf(link -> link.to().equals(server.id()));
  }

  void onReceived(ObservedServer server, NodeId from) {
    lastReceivedAt.put(new Link(from, server.id()), server.monotonicNanos());
  }

  /** Whether a server has heard from a majority within this time, itself included. */
  boolean hasHeardFromMajority(ObservedServer server, Membership membership, long windowNanos) {
    long now = server.monotonicNanos();
    return MembershipChecker.hasQuorum(
        membership,
        voter -> {
          Long receivedAt = lastReceivedAt.get(new Link(voter, server.id()));
          return voter.equals(server.id())
              || (receivedAt != null && now - receivedAt <= windowNanos);
        });
  }
}

package minos.raft;

import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state that only a leader has (Raft paper, figure 2: volatile state on leaders); discarded on
 * step-down. Its term is fixed at the election, so a deposed leader cannot send messages in a newer
 * term.
 */
final class LeaderState {
  private final long term;
  private final long firstIndexOfTerm;
  private final SortedMap<NodeId, FollowerProgress> followers = new TreeMap<>();
  private final PendingProposals proposals = new PendingProposals();
  private final PendingReads reads = new PendingReads();
  private final SortedMap<NodeId, OutgoingSnapshot> outgoingSnapshots = new TreeMap<>();
  private final LeaderLease lease;
  private Optional<PendingMembershipChange> pendingChange = Optional.empty();

  /**
   * Creates the state of a new leader.
   *
   * @param firstIndexOfTerm the index of this term's no-op entry
   */
  LeaderState(long term, long firstIndexOfTerm, LeaderLease lease) {
    this.term = term;
    this.firstIndexOfTerm = firstIndexOfTerm;
    this.lease = lease;
  }

  /** Starts replicating the log to these servers. */
  void startReplicating(Collection<NodeId> peers, long nextIndex, long nowNanos) {
    peers.forEach(
        peer -> followers.computeIfAbsent(peer, id -> new FollowerProgress(nextIndex, nowNanos)));
  }

  /** Stops replicating the log to this server. */
  void stopReplicating(NodeId follower) {
    followers.remove(follower);
    outgoingSnapshots.remove(follower);
  }

  long term() {
    return term;
  }

  long firstIndexOfTerm() {
    return firstIndexOfTerm;
  }

  SortedMap<NodeId, FollowerProgress> followers() {
    return followers;
  }

  Collection<FollowerProgress> allProgress() {
    return followers.values();
  }

  Optional<FollowerProgress> progressOf(NodeId peer) {
    return Optional.ofNullable(followers.get(peer));
  }

  /** The snapshots being sent, by follower. */
  SortedMap<NodeId, OutgoingSnapshot> outgoingSnapshots() {
    return outgoingSnapshots;
  }

  PendingProposals proposals() {
    return proposals;
  }

  PendingReads reads() {
    return reads;
  }

  /**
   * The lease of this leader, who must end it before asking another server to start an election.
   */
  LeaderLease lease() {
    return lease;
  }

  /** The membership change that this leader is carrying out, if any. */
  Optional<PendingMembershipChange> pendingChange() {
    return pendingChange;
  }

  void beginChange(PendingMembershipChange change) {
    pendingChange = Optional.of(change);
  }

  void endChange() {
    pendingChange = Optional.empty();
  }
}

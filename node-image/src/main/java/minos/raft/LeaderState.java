package minos.raft;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import minos.raft.Reconfiguration.PendingMembershipChange;
import minos.raft.SnapshotTransfer.OutgoingSnapshot;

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

  /**
   * The commands that a leader has appended in its term but not applied yet, each with the client
   * request that waits for the result.
   */
  static final class PendingProposals {
    private record Proposal(EntryId entry, long request) {}

    private final Deque<Proposal> proposals = new ArrayDeque<>();

    void add(EntryId entry, long request) {
      Assertion.that(
          proposals.isEmpty() || proposals.getLast().entry().index() < entry.index(),
          "proposals must be in log order");
      proposals.addLast(new Proposal(entry, request));
    }

    /** Removes and returns the request that created this entry (same term and index), if any. */
    OptionalLong removeRequestFor(EntryId applied) {
      boolean isOldestProposal =
          !proposals.isEmpty() && proposals.getFirst().entry().equals(applied);
      if (!isOldestProposal) {
        Assertion.that(
            proposals.isEmpty() || proposals.getFirst().entry().index() > applied.index(),
            "a proposal must be applied at its own index");
        return OptionalLong.empty();
      }
      return OptionalLong.of(proposals.removeFirst().request());
    }

    void abandonAll(LongConsumer abandon) {
      while (!proposals.isEmpty()) {
        abandon.accept(proposals.removeFirst().request());
      }
    }
  }
}

package minos.invariant;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import minos.invariant.LivenessChecker.LastContact;
import minos.raft.EntryId;
import minos.raft.Event;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.Role;

/**
 * Checks a leader's duties. It must send heartbeats, accept commands, and commit
 * majority-acknowledged entries. It must step down without a majority, and confirm its leadership
 * before serving reads.
 */
public final class LeaderChecker {
  private static final long HEARTBEAT_GAP_MAX_NANOS = Duration.ofMillis(150).toNanos();

  /**
   * The maximum duration of a leadership transfer: the shortest election timeout plus the time to
   * the next heartbeat.
   */
  private static final long TRANSFER_MAX_NANOS =
      LivenessChecker.ELECTION_TIMEOUT_MIN_NANOS + Duration.ofMillis(100).toNanos();

  /**
   * One leader's term; times are on its monotonic clock. Heartbeats are numbered by round, and a
   * follower confirms the leadership by echoing the round in its reply.
   */
  private static final class Leadership {
    private final long term;
    private final long electedAt;
    private final Map<Long, Long> roundSentAt = new HashMap<>();

    /** For each follower, when the leader sent the latest round that the follower has confirmed. */
    private final Map<NodeId, Long> confirmedRoundSentAt = new HashMap<>();

    private final Map<NodeId, Long> matchIndex = new HashMap<>();
    private Membership membership;
    private long membershipChangedAt;
    private long lastHeartbeatAt;
    private long transferDeadline;
    private boolean sentTimeoutNow; // TimeoutNow starts an election, and so ends the lease

    Leadership(RaftCore.Status leader, long now) {
      this.term = leader.term();
      this.electedAt = now;
      this.lastHeartbeatAt = now;
      this.membershipChangedAt = now;
      this.transferDeadline = now; // no transfer is in progress
      this.membership = leader.membership();
    }

    boolean isConfirmedSince(NodeId follower, long nanos) {
      return confirmedRoundSentAt.getOrDefault(follower, Long.MIN_VALUE) >= nanos;
    }
  }

  private record ReadIndexKey(NodeId leader, NodeId requester, long id) {}

  private final SafetyChecker safetyChecker;
  private final TimingAssumptions timing;
  private final LastContact lastContact;
  private final Map<NodeId, Leadership> leaderships = new HashMap<>();
  private final Map<ReadIndexKey, Long> readIndexRequestedAt = new HashMap<>();

  public LeaderChecker(
      SafetyChecker safetyChecker, TimingAssumptions timing, LastContact lastContact) {
    this.safetyChecker = safetyChecker;
    this.timing = timing;
    this.lastContact = lastContact;
  }

  /**
   * Forgets what happened before a restart, because the server's monotonic clock has been reset.
   */
  void onStart(ObservedServer server) {
    leaderships.remove(server.id());
    readIndexRequestedAt.keySet().removeIf(key -> key.leader().equals(server.id()));
  }

  private Optional<Leadership> leadershipOf(ObservedServer server) {
    RaftCore.Status status = server.raftStatus();
    if (status.role() != Role.LEADER) {
      return Optional.empty();
    }
    Leadership leadership = leaderships.get(server.id());
    if (leadership == null || leadership.term != status.term()) {
      leadership = new Leadership(status, server.monotonicNanos());
      leaderships.put(server.id(), leadership);
    }
    return Optional.of(leadership);
  }

  /** Called when a message has left a server. */
  public void onSent(ObservedServer from, Message message) {
    leadershipOf(from)
        .filter(leadership -> leadership.term == message.term())
        .ifPresent(leadership -> {
          if (message instanceof Message.AppendRequest append) {
            onHeartbeatSent(from, leadership, append.round());
          } else if (message instanceof Message.InstallRequest install) {
            onHeartbeatSent(from, leadership, install.round());
          } else if (message instanceof Message.TimeoutNow) {
            leadership.sentTimeoutNow = true;
          }
        });
  }

  private static void onHeartbeatSent(ObservedServer leader, Leadership leadership, long round) {
    leadership.lastHeartbeatAt = leader.monotonicNanos();
    leadership.roundSentAt.putIfAbsent(round, leader.monotonicNanos());
  }

  public void onTransferRequested(ObservedServer server) {
    leadershipOf(server)
        .ifPresent(leadership ->
            leadership.transferDeadline = server.monotonicNanos() + TRANSFER_MAX_NANOS);
  }

  /** Checks that a leader rejects commands only during a leadership transfer. */
  public void onCommandRejected(ObservedServer server) {
    leadershipOf(server)
        .ifPresent(leadership ->
            PropertyViolationError.throwUnless(
                server.monotonicNanos() <= leadership.transferDeadline,
                "A leader must accept commands",
                server.id()));
  }

  /** Records a ReadIndex request, or a heartbeat reply that may confirm leadership. */
  public void beforeReceive(ObservedServer server, Event.Received received) {
    if (received.message() instanceof Message.ReadIndexRequest request) {
      readIndexRequestedAt.putIfAbsent(
          new ReadIndexKey(server.id(), received.from(), request.id()), server.monotonicNanos());
    } else if (received.message() instanceof Message.AppendReply reply) {
      onHeartbeatReply(server, received, reply.round());
    } else if (received.message() instanceof Message.InstallReply reply) {
      onHeartbeatReply(server, received, reply.round());
    }
  }

  public void afterReceive(
      ObservedServer server,
      RaftCore.Status before,
      Event.Received received,
      RaftCore.Status after) {
    if (!(received.message() instanceof Message.AppendReply reply)
        || reply.term() != after.term()) {
      return;
    }
    if (!reply.matched()) { // lower the match index: the follower may have lost entries
      leadershipOf(server)
          .ifPresent(leadership ->
              leadership.matchIndex.computeIfPresent(
                  received.from(), (id, index) -> Math.min(index, reply.index())));
    } else {
      leadershipOf(server)
          .ifPresent(leadership -> {
            onAcknowledged(server, leadership, received, reply.index());
            if (before.membership().equals(after.membership())) {
              assertCommitsQuorumIndex(server, leadership, after);
            }
          });
    }
  }

  private void onHeartbeatReply(ObservedServer leader, Event.Received received, long round) {
    ServerIncarnation sender = new ServerIncarnation(received.from(), received.incarnation());
    leadershipOf(leader)
        .filter(leadership -> leadership.term == received.message().term())
        .filter(leadership -> MembershipChecker.matchesIncarnation(leadership.membership, sender))
        .ifPresent(leadership -> {
          Long sentAt = leadership.roundSentAt.get(round);
          if (sentAt != null) {
            leadership.confirmedRoundSentAt.merge(received.from(), sentAt, Math::max);
          }
        });
  }

  private static void onAcknowledged(
      ObservedServer leader, Leadership leadership, Event.Received received, long index) {
    Membership membership = leader.raftStatus().membership();
    // The incarnation identifies a disk: a wiped server no longer counts as the member it was.
    if (membership.members().containsKey(received.from())
        && membership.incarnationOf(received.from()) == received.incarnation()) {
      leadership.matchIndex.merge(received.from(), index, Math::max);
    }
  }

  /**
   * Checks that commitIndex has reached the majority's match index, if that entry is from the
   * leader's term (Raft paper, figure 2).
   */
  private void assertCommitsQuorumIndex(
      ObservedServer leader, Leadership leadership, RaftCore.Status after) {
    long quorumIndex = Long.MAX_VALUE;
    for (SortedSet<NodeId> voters : MembershipChecker.voterGroups(after.membership())) {
      long[] ascendingMatchIndexes =
          voters.stream()
              .mapToLong(voter ->
                  voter.equals(leader.id())
                      ? Math.min(after.log().lastIndex(), leader.disk().lastIndex())
                      : leadership.matchIndex.getOrDefault(voter, 0L))
              .sorted()
              .toArray();
      long majorityIndex = ascendingMatchIndexes[(ascendingMatchIndexes.length - 1) / 2];
      quorumIndex = Math.min(quorumIndex, majorityIndex);
    }
    Optional<EntryId> entry = safetyChecker.idAt(leader.id(), quorumIndex);
    boolean mustCommit =
        entry.filter(id -> id.term() == leadership.term && leader.disk().holds(id)).isPresent();
    PropertyViolationError.throwUnless(
        !mustCommit || after.commitIndex() >= quorumIndex,
        "A leader must commit what a majority holds",
        quorumIndex,
        after,
        leadership.matchIndex);
  }

  /**
   * Checks that a majority confirmed the leadership after the read arrived or, with leases,
   * recently enough that the lease still holds.
   */
  public void onReadServed(ObservedServer server, long requestedAt) {
    leadershipOf(server).ifPresent(leadership -> assertConfirmed(server, leadership, requestedAt));
  }

  /** Checks a read index that a leader has sent to another server. */
  public void onReadIndexSent(ObservedServer server, NodeId requester, long id) {
    Long requestedAt = readIndexRequestedAt.get(new ReadIndexKey(server.id(), requester, id));
    if (requestedAt != null) {
      onReadServed(server, requestedAt);
    }
  }

  private void assertConfirmed(ObservedServer server, Leadership leadership, long requestedAt) {
    long now = server.monotonicNanos();
    if (now - leadership.membershipChangedAt < LivenessChecker.ELECTION_TIMEOUT_MAX_NANOS) {
      return; // a lease may still rely on the old majority
    }
    boolean mayUseLease = timing.usesLeases() && !leadership.sentTimeoutNow;
    long leaseNanos = (long) (LivenessChecker.ELECTION_TIMEOUT_MIN_NANOS / (1 + timing.drift()));
    long earliestLeaseStart = now - leaseNanos;
    long minRoundSentAt = mayUseLease ? Math.min(requestedAt, earliestLeaseStart) : requestedAt;
    Membership membership = server.membership();
    PropertyViolationError.throwUnless(
        MembershipChecker.hasQuorum(
            membership,
            voter ->
                voter.equals(server.id()) || leadership.isConfirmedSince(voter, minRoundSentAt)),
        "A majority must confirm the leader before it serves reads",
        server.id(),
        leadership.confirmedRoundSentAt,
        minRoundSentAt);
  }

  public void onStep(ObservedServer server, RaftCore.Status before, RaftCore.Status after) {
    leadershipOf(server)
        .ifPresent(leadership -> {
          if (before.term() == after.term() && after.commitIndex() > before.commitIndex()) {
            assertCommitsOwnTerm(server, leadership, after);
          }
          checkQuorumAndHeartbeats(server, leadership, after);
        });
  }

  /** Checks that a leader advances its commit index only to entries of its own term (§5.4.2). */
  private void assertCommitsOwnTerm(
      ObservedServer leader, Leadership leadership, RaftCore.Status after) {
    Optional<EntryId> committed = safetyChecker.idAt(leader.id(), after.commitIndex());
    PropertyViolationError.throwUnless(
        committed.isEmpty() || committed.get().term() == leadership.term,
        "A leader must not commit entries that a later leader can overwrite",
        after);
  }

  private void checkQuorumAndHeartbeats(
      ObservedServer server, Leadership leadership, RaftCore.Status status) {
    long now = server.monotonicNanos();
    if (!leadership.membership.equals(status.membership())) {
      leadership.membership = status.membership();
      leadership.membershipChangedAt = now;
      leadership.matchIndex.keySet().retainAll(leadership.membership.all());
    }
    long stepDownTimeoutNanos = 2 * LivenessChecker.ELECTION_TIMEOUT_MAX_NANOS;
    long leadsThisMembershipSince = Math.max(leadership.electedAt, leadership.membershipChangedAt);
    PropertyViolationError.throwUnless(
        now - leadsThisMembershipSince <= stepDownTimeoutNanos
            || lastContact.hasHeardFromMajority(
                server, leadership.membership, stepDownTimeoutNanos),
        "A leader without a majority must step down",
        status);
    boolean isOnlyMember = leadership.membership.all().size() == 1;
    PropertyViolationError.throwUnless(
        isOnlyMember || now - leadership.lastHeartbeatAt <= HEARTBEAT_GAP_MAX_NANOS,
        "Heartbeats",
        status);
  }
}

package minos.invariant;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import minos.raft.EntryId;
import minos.raft.Event;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.Role;

/**
 * Checks that leaders send heartbeats, step down without a majority, commit what a majority has
 * acknowledged, accept commands, and serve reads only after a majority has confirmed them.
 */
public final class LeaderChecker {
  private static final long SILENCE_MAX = Duration.ofMillis(150).toNanos();

  /**
   * The maximum duration of a leadership transfer: the shortest election timeout, and the time
   * until the next heartbeat.
   */
  private static final long TRANSFER_MAX =
      LivenessChecker.TIMEOUT_MIN + Duration.ofMillis(100).toNanos();

  /** One leadership; times are by the leader's monotonic clock. */
  private static final class Leadership {
    private final long term;
    private final long since;
    private final Map<Long, Long> roundSent = new HashMap<>();
    private final Map<NodeId, Long> confirmed = new HashMap<>();
    private final Map<NodeId, Long> acknowledged = new HashMap<>();
    private Membership membership;
    private long changedAt;
    private long spokeAt;
    private long handsOverUntil;
    private boolean asksToCampaign;

    Leadership(RaftCore.Status leader, long now) {
      this.term = leader.term();
      this.since = now;
      this.spokeAt = now;
      this.changedAt = now;
      this.handsOverUntil = now;
      this.membership = leader.membership();
    }
  }

  private record Question(NodeId leader, NodeId asker, long id) {}

  private final SafetyChecker oracle;
  private final TimingAssumptions timing;
  private final LastContact hearing;
  private final Map<NodeId, Leadership> leaderships = new HashMap<>();
  private final Map<Question, Long> questions = new HashMap<>();

  public LeaderChecker(SafetyChecker oracle, TimingAssumptions timing, LastContact hearing) {
    this.oracle = oracle;
    this.timing = timing;
    this.hearing = hearing;
  }

  /** Forgets what happened before a restart: the server's monotonic clock has begun anew. */
  void onStart(ObservedServer server) {
    leaderships.remove(server.id());
    questions.keySet().removeIf(question -> question.leader().equals(server.id()));
  }

  private Optional<Leadership> leadershipOf(ObservedServer server) {
    RaftCore.Status status = server.believes();
    if (status.role() != Role.LEADER) {
      return Optional.empty();
    }
    Leadership known = leaderships.get(server.id());
    if (known == null || known.term != status.term()) {
      known = new Leadership(status, server.monotonic());
      leaderships.put(server.id(), known);
    }
    return Optional.of(known);
  }

  /** Called when a message has left a server. */
  public void onSent(ObservedServer from, Message message) {
    leadershipOf(from)
        .filter(leadership -> leadership.term == message.term())
        .ifPresent(leadership -> {
          if (message instanceof Message.AppendRequest append) {
            onSpoke(from, leadership, append.round());
          } else if (message instanceof Message.InstallRequest install) {
            onSpoke(from, leadership, install.round());
          } else if (message instanceof Message.TimeoutNow) {
            leadership.asksToCampaign = true;
          }
        });
  }

  private static void onSpoke(ObservedServer leader, Leadership leadership, long round) {
    leadership.spokeAt = leader.monotonic();
    leadership.roundSent.putIfAbsent(round, leader.monotonic());
  }

  public void onTransferAsked(ObservedServer server) {
    leadershipOf(server)
        .ifPresent(leadership -> leadership.handsOverUntil = server.monotonic() + TRANSFER_MAX);
  }

  /** Checks that a leader which has rejected a command was transferring its leadership. */
  public void onNotTaken(ObservedServer server) {
    leadershipOf(server)
        .ifPresent(leadership ->
            PropertyViolationError.unless(
                server.monotonic() <= leadership.handsOverUntil,
                "A leader must accept commands",
                server.id()));
  }

  /** Records a read request of another server, or an answer that may confirm reads. */
  public void onArrived(ObservedServer server, Event.Received received) {
    if (received.message() instanceof Message.ReadIndexRequest request) {
      questions.putIfAbsent(
          new Question(server.id(), received.from(), request.id()), server.monotonic());
    } else if (received.message() instanceof Message.AppendReply reply) {
      onAnswer(server, received, reply.round());
    } else if (received.message() instanceof Message.InstallReply reply) {
      onAnswer(server, received, reply.round());
    }
  }

  public void onReceived(
      ObservedServer server,
      RaftCore.Status before,
      Event.Received received,
      RaftCore.Status after) {
    if (!(received.message() instanceof Message.AppendReply reply)
        || reply.term() != after.term()) {
      return;
    }
    if (!reply.matched()) { // the follower may have lost entries
      leadershipOf(server)
          .ifPresent(leadership ->
              leadership.acknowledged.computeIfPresent(
                  received.from(), (id, index) -> Math.min(index, reply.index())));
    } else {
      leadershipOf(server)
          .ifPresent(leadership -> {
            onAcknowledged(server, leadership, received, reply.index());
            if (before.membership().equals(after.membership())) {
              assertCommitted(server, leadership, after);
            }
          });
    }
  }

  private void onAnswer(ObservedServer leader, Event.Received received, long round) {
    ServerIncarnation sender = new ServerIncarnation(received.from(), received.incarnation());
    leadershipOf(leader)
        .filter(leadership -> leadership.term == received.message().term())
        .filter(leadership -> MembershipChecker.fits(leadership.membership, sender))
        .ifPresent(leadership -> {
          Long sent = leadership.roundSent.get(round);
          if (sent != null) {
            leadership.confirmed.merge(received.from(), sent, Math::max);
          }
        });
  }

  private static void onAcknowledged(
      ObservedServer leader, Leadership leadership, Event.Received received, long index) {
    Membership now = leader.believes().membership();
    if (now.members().containsKey(received.from())
        && now.incarnationOf(received.from()) == received.incarnation()) {
      leadership.acknowledged.merge(received.from(), index, Math::max);
    }
  }

  /**
   * Checks that the leader has committed the last entry that a majority holds, if that entry is
   * from its own term (figure 2).
   */
  private void assertCommitted(
      ObservedServer leader, Leadership leadership, RaftCore.Status after) {
    long reached = Long.MAX_VALUE;
    for (SortedSet<NodeId> voters : MembershipChecker.of(after.membership())) {
      long[] held =
          voters.stream()
              .mapToLong(voter ->
                  voter.equals(leader.id())
                      ? Math.min(after.log().lastIndex(), leader.disk().lastIndex())
                      : leadership.acknowledged.getOrDefault(voter, 0L))
              .sorted()
              .toArray();
      reached = Math.min(reached, held[(held.length - 1) / 2]);
    }
    Optional<EntryId> entry = oracle.idAt(leader.id(), reached);
    boolean due =
        entry.filter(id -> id.term() == leadership.term && leader.disk().holds(id)).isPresent();
    PropertyViolationError.unless(
        !due || after.commitIndex() >= reached,
        "A leader must commit what a majority holds",
        reached,
        after,
        leadership.acknowledged);
  }

  /** Checks that a majority has confirmed the leader for a read that was requested at this time. */
  public void onServed(ObservedServer server, long askedAt) {
    leadershipOf(server).ifPresent(leadership -> assertConfirmed(server, leadership, askedAt));
  }

  /** Checks a read index that a leader has sent to another server. */
  public void onReadIndexGiven(ObservedServer server, NodeId asker, long id) {
    Long askedAt = questions.get(new Question(server.id(), asker, id));
    if (askedAt != null) {
      onServed(server, askedAt);
    }
  }

  private void assertConfirmed(ObservedServer server, Leadership leadership, long askedAt) {
    long now = server.monotonic();
    if (now - leadership.changedAt < LivenessChecker.TIMEOUT_MAX) {
      return; // a lease may still rely on the old majority
    }
    boolean leased = timing.leases() && !leadership.asksToCampaign;
    long leasedSince = now - (long) (LivenessChecker.TIMEOUT_MIN / (1 + timing.drift()));
    long needed = leased ? Math.min(askedAt, leasedSince) : askedAt;
    Membership membership = server.membership();
    PropertyViolationError.unless(
        MembershipChecker.decide(
            membership,
            voter ->
                voter.equals(server.id())
                    || leadership.confirmed.getOrDefault(voter, Long.MIN_VALUE) >= needed),
        "A majority must confirm the leader before it serves reads",
        server.id(),
        leadership.confirmed,
        needed);
  }

  public void onStep(ObservedServer server, RaftCore.Status before, RaftCore.Status after) {
    leadershipOf(server)
        .ifPresent(leadership -> {
          if (before.term() == after.term() && after.commitIndex() > before.commitIndex()) {
            assertOfItsTerm(server, leadership, after);
          }
          onLeadership(server, leadership, after);
        });
  }

  /** Checks that a leader advances its commit index only to entries of its own term (§5.4.2). */
  private void assertOfItsTerm(
      ObservedServer leader, Leadership leadership, RaftCore.Status after) {
    PropertyViolationError.unless(
        oracle
            .idAt(leader.id(), after.commitIndex())
            .filter(id -> id.term() != leadership.term)
            .isEmpty(),
        "A leader must not commit entries that a later leader can overwrite",
        after);
  }

  private void onLeadership(ObservedServer server, Leadership leadership, RaftCore.Status leader) {
    long now = server.monotonic();
    if (!leadership.membership.equals(leader.membership())) {
      leadership.membership = leader.membership();
      leadership.changedAt = now;
      leadership.acknowledged.keySet().retainAll(leadership.membership.all());
    }
    PropertyViolationError.unless(
        now - Math.max(leadership.since, leadership.changedAt) <= 2 * LivenessChecker.TIMEOUT_MAX
            || hearing.isHeardByMajority(
                server, leadership.membership, 2 * LivenessChecker.TIMEOUT_MAX),
        "A leader without a majority must step down",
        leader);
    PropertyViolationError.unless(
        leadership.membership.all().size() == 1 || now - leadership.spokeAt <= SILENCE_MAX,
        "Heartbeats",
        leader);
  }
}

package minos.invariant;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.raft.Event;
import minos.raft.Membership;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.Role;

/**
 * Checks that servers start elections and answer requests in time. This class checks elections,
 * {@link LeaderChecker} checks leaders, and {@link ElectionTimeoutChecker} checks timeouts.
 * Deadlines include some slack, and use each server's own monotonic clock.
 */
public final class LivenessChecker {
  static final long ELECTION_TIMEOUT_MIN_NANOS = Duration.ofMillis(300).toNanos();
  static final long ELECTION_TIMEOUT_MAX_NANOS = 2 * ELECTION_TIMEOUT_MIN_NANOS;

  /** A server accepts at least this many pending requests. */
  private static final int MIN_REQUEST_CAPACITY = 1_000;

  private final SafetyChecker safetyChecker;
  private final LeaderChecker leaderChecker;
  private final ElectionTimeoutChecker timeoutChecker = new ElectionTimeoutChecker();
  private final LastContact lastContact = new LastContact();
  private final Map<NodeId, Long> lastHeardLeaderAt = new HashMap<>();

  /** The servers that have used their grace period after a pause; see {@link #afterResume}. */
  private final Set<NodeId> serversWithGraceUsed = new HashSet<>();

  /** The maximum duration of a Pre-Vote, including the longest possible pause of the server. */
  private final long preVoteMaxNanos;

  public LivenessChecker(SafetyChecker safetyChecker, TimingAssumptions timing) {
    this.preVoteMaxNanos = ELECTION_TIMEOUT_MAX_NANOS + timing.pauseNanos();
    this.safetyChecker = safetyChecker;
    this.leaderChecker = new LeaderChecker(safetyChecker, timing, lastContact);
  }

  public LeaderChecker leaderChecker() {
    return leaderChecker;
  }

  public void onStart(ObservedServer server) {
    lastHeardLeaderAt.remove(server.id());
    timeoutChecker.resetTimer(server);
    leaderChecker.onStart(server);
    lastContact.onStart(server);
  }

  /** Called when a server has produced a message, which may still wait for the disk. */
  public void onMessageProduced(ObservedServer from, Message message) {
    timeoutChecker.onMessageProduced(from, message);
    if (message instanceof Message.PreVoteRequest) {
      RaftCore.Status status = from.raftStatus();
      PropertyViolationError.throwUnless(
          !status.membership().learners().contains(from.id()),
          "Learners must not start elections",
          status);
    }
  }

  /** Called when a server has rejected a request because too many are pending. */
  public void onOverloadRejection(int pendingRequests) {
    PropertyViolationError.throwUnless(
        pendingRequests >= MIN_REQUEST_CAPACITY,
        "A server must serve many clients at a time",
        "rejected a request although the number of pending ones is",
        pendingRequests);
  }

  /**
   * Checks an immediate rejection. A member with no known leader must queue requests instead, to
   * avoid a retry storm during elections.
   */
  public void onImmediateRejection(RaftCore.Status before, int pendingRequests) {
    if (before.role() == Role.LEADER || before.leader().isPresent()) {
      return;
    }
    boolean isMember = before.membership().all().contains(before.self());
    PropertyViolationError.throwUnless(
        !isMember || pendingRequests >= MIN_REQUEST_CAPACITY,
        "Requests must wait while there is no leader",
        before);
  }

  /** Called before a server handles an event. */
  public void beforeStep(ObservedServer server, Event event) {
    if (event instanceof Event.Received received) {
      lastContact.onReceived(server, received.from());
      leaderChecker.beforeReceive(server, received);
    }
  }

  /** Called after a server has handled an event. */
  public void onStep(
      ObservedServer server, RaftCore.Status before, Event event, RaftCore.Status after) {
    if (event instanceof Event.Received received) {
      onReceived(server, before, received, after);
      leaderChecker.afterReceive(server, before, received, after);
    }
    boolean receivedTimeoutNow =
        event instanceof Event.Received received
            && received.message() instanceof Message.TimeoutNow;
    boolean startedElection = after.term() != before.term() && after.role() != Role.FOLLOWER;
    boolean neededPreVote = startedElection && !receivedTimeoutNow;
    // To win a Pre-Vote, the server must at least have heard from a majority recently.
    PropertyViolationError.throwUnless(
        !neededPreVote
            || lastContact.hasHeardFromMajority(server, before.membership(), preVoteMaxNanos)
            || lastContact.hasHeardFromMajority(server, after.membership(), preVoteMaxNanos),
        "A server must win a Pre-Vote before it starts an election",
        after);
    timeoutChecker.onStep(server, before, event, after);
    leaderChecker.onStep(server, before, after);
  }

  /** Called before a paused server continues. */
  public void beforeResume(ObservedServer server) {
    timeoutChecker.resetTimer(server);
  }

  /**
   * Called when a resumed server has seen the new time, but no messages yet. After a long pause, a
   * follower must wait for its leader's queued messages before campaigning. It waits only once
   * between leader messages, so an earlier pause may have used up this grace period.
   */
  public void afterResume(ObservedServer server, RaftCore.Status before) {
    Long leaderHeardAtNanos = lastHeardLeaderAt.get(server.id());
    if (leaderHeardAtNanos == null) {
      return;
    }
    // A server detects a pause if its election timeout is overdue by the threshold. That timeout is
    // random: its minimum gives the silence after which the server may detect a pause, and its
    // maximum the silence after which it must.
    long pauseThresholdNanos = ELECTION_TIMEOUT_MIN_NANOS / 2;
    long silentNanos = server.monotonicNanos() - leaderHeardAtNanos;
    boolean mayDetectPause = silentNanos >= ELECTION_TIMEOUT_MIN_NANOS + pauseThresholdNanos;
    boolean mustDetectPause = silentNanos >= ELECTION_TIMEOUT_MAX_NANOS + pauseThresholdNanos;
    if (!mayDetectPause) {
      return;
    }
    boolean hadGraceLeft = serversWithGraceUsed.add(server.id());
    if (hadGraceLeft && mustDetectPause && before.role() == Role.FOLLOWER) {
      PropertyViolationError.throwUnless(
          before.leader().equals(server.raftStatus().leader()),
          "A paused server must hear its leader before it starts an election",
          before);
    }
  }

  private void onReceived(
      ObservedServer server,
      RaftCore.Status before,
      Event.Received received,
      RaftCore.Status after) {
    Message message = received.message();
    boolean isMember = before.membership().members().containsKey(received.from());
    ServerIncarnation sender = new ServerIncarnation(received.from(), received.incarnation());
    boolean isKnownIncarnation =
        isMember && MembershipChecker.matchesIncarnation(before.membership(), sender);
    if (message instanceof Message.AppendRequest append) {
      assertAdoptedTerm(append, after);
      // A server must follow the leader of its term.
      boolean isStale = append.term() < after.term();
      PropertyViolationError.throwUnless(isStale || after.role() == Role.FOLLOWER, "Yields", after);
      onLeaderMessage(server, append, after);
    } else if (message instanceof Message.InstallRequest install) {
      assertAdoptedTerm(install, after);
      onLeaderMessage(server, install, after);
    } else if (message instanceof Message.VoteRequest request) {
      // A server with a live leader ignores candidates, except in a leadership transfer.
      boolean isTransfer = request.byTransfer() && before.membership().isVoter(received.from());
      PropertyViolationError.throwUnless(
          after.term() == before.term() || isTransfer || !hasLiveLeader(server, before),
          "Loyalty",
          before,
          after);
    } else if (message instanceof Message.TimeoutNow request) {
      // A delayed TimeoutNow from an old leader must not depose the current leader.
      boolean campaigns = after.term() > Math.max(before.term(), request.term());
      boolean isNextTerm = after.term() == request.term() + 1;
      PropertyViolationError.throwUnless(
          !campaigns || (isNextTerm && safetyChecker.wasLeader(received.from(), request.term())),
          "Only the leader of this term may ask a server to start an election",
          received,
          before,
          after);
    } else if (isKnownIncarnation && message instanceof Message.Response) {
      assertAdoptedTerm(message, after);
    }
    if (!isMember) {
      assertNonMemberDeposesNoLeader(server, before, received, after);
    }
  }

  private void assertNonMemberDeposesNoLeader(
      ObservedServer server,
      RaftCore.Status before,
      Event.Received received,
      RaftCore.Status after) {
    Message message = received.message();
    boolean isFromLeader =
        message instanceof Message.AppendRequest || message instanceof Message.InstallRequest;
    if (isFromLeader || after.term() == before.term() || !hasLiveLeader(server, before)) {
      return;
    }
    boolean isSenderOwnLeader = before.leader().equals(Optional.of(received.from()));
    boolean isResponseDuringMembershipChange =
        message instanceof Message.Response && !safetyChecker.isMembershipCommitted(before);
    PropertyViolationError.throwUnless(
        isSenderOwnLeader || isResponseDuringMembershipChange,
        "A non-member must not depose a leader",
        received,
        before,
        after);
  }

  private void onLeaderMessage(ObservedServer server, Message message, RaftCore.Status after) {
    if (message.term() == after.term()) {
      lastHeardLeaderAt.put(server.id(), server.monotonicNanos());
      serversWithGraceUsed.remove(server.id());
    }
  }

  private static void assertAdoptedTerm(Message message, RaftCore.Status after) {
    PropertyViolationError.throwUnless(
        message.term() <= after.term(), "A server must adopt a newer term", message, after);
  }

  private boolean hasLiveLeader(ObservedServer server, RaftCore.Status before) {
    Long leaderHeardAtNanos = lastHeardLeaderAt.get(server.id());
    return before.role() == Role.LEADER
        || (before.leader().isPresent()
            && leaderHeardAtNanos != null
            && server.monotonicNanos() - leaderHeardAtNanos < ELECTION_TIMEOUT_MIN_NANOS);
  }

  /** Records when each server last received a message from each of the others. */
  static final class LastContact {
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
}

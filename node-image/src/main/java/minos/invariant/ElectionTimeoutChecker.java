package minos.invariant;

import java.util.HashMap;
import java.util.Map;
import minos.raft.Event;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.Role;

/**
 * Checks that a leaderless server starts a Pre-Vote or election within its election timeout, and
 * that timeouts are randomized.
 */
final class ElectionTimeoutChecker {
  private static final long SLACK_NANOS = 2_000_000;
  private static final long EQUAL_TIMEOUT_TOLERANCE_NANOS = 4;
  private static final int EQUAL_TIMEOUTS_MAX = 5;

  /** The election timeout of one server, by its monotonic clock. */
  private static final class Timer {
    private long startedAt;
    private long lastPreVoteAt;
    private boolean startedByPreVote;
  }

  private final Map<NodeId, Timer> timers = new HashMap<>();

  /** The timeout measured last, on any server: the time between two of that server's Pre-Votes. */
  private long lastTimeoutNanos;

  private int equalTimeoutsInARow;

  /** Records that the election timeout of a server starts again. */
  void resetTimer(ObservedServer server) {
    Timer timer = timers.computeIfAbsent(server.id(), id -> new Timer());
    timer.startedAt = server.monotonicNanos();
    timer.startedByPreVote = false;
  }

  void onMessageProduced(ObservedServer from, Message message) {
    if (message instanceof Message.PreVoteRequest) {
      onPreVoteRequest(from);
    } else if (message instanceof Message.VoteRequest
        || (message instanceof Message.VoteReply reply && reply.granted())) {
      resetTimer(from);
    }
  }

  /** Checks that election timeouts vary. A Pre-Vote broadcast counts only once. */
  private void onPreVoteRequest(ObservedServer server) {
    Timer timer = timers.computeIfAbsent(server.id(), id -> new Timer());
    long now = server.monotonicNanos();
    if (timer.lastPreVoteAt == now) {
      return; // another message of the same broadcast
    }
    if (timer.startedByPreVote) {
      long timeoutNanos = now - timer.lastPreVoteAt;
      boolean equalsLastTimeout =
          Math.abs(timeoutNanos - lastTimeoutNanos) <= EQUAL_TIMEOUT_TOLERANCE_NANOS;
      equalTimeoutsInARow = equalsLastTimeout ? equalTimeoutsInARow + 1 : 0;
      lastTimeoutNanos = timeoutNanos;
      PropertyViolationError.throwUnless(
          equalTimeoutsInARow < EQUAL_TIMEOUTS_MAX,
          "Election timeouts must be random",
          timeoutNanos);
    }
    timer.startedAt = now;
    timer.lastPreVoteAt = now;
    timer.startedByPreVote = true;
  }

  void onStep(ObservedServer server, RaftCore.Status before, Event event, RaftCore.Status after) {
    boolean changedRole = before.role() != after.role();
    boolean startedElection = after.role() == Role.CANDIDATE && after.term() != before.term();
    if (changedRole
        || startedElection
        || isFromLeader(event, after)
        || after.role() == Role.LEADER
        || !mayCampaign(server, after)) {
      resetTimer(server);
    }
    Timer timer = timers.computeIfAbsent(server.id(), id -> new Timer());
    long waitedNanos = server.monotonicNanos() - timer.startedAt;
    PropertyViolationError.throwUnless(
        waitedNanos <= LivenessChecker.ELECTION_TIMEOUT_MAX_NANOS + SLACK_NANOS,
        "A server without a leader must start an election in time",
        after,
        waitedNanos);
  }

  private static boolean isFromLeader(Event event, RaftCore.Status after) {
    return event instanceof Event.Received received
        && (received.message() instanceof Message.AppendRequest
            || received.message() instanceof Message.InstallRequest)
        && received.message().term() == after.term();
  }

  private static boolean mayCampaign(ObservedServer server, RaftCore.Status status) {
    return status.membership().voters().contains(server.id())
        && MembershipChecker.matchesIncarnation(status.membership(), server.incarnation())
        && !server.hasLostEntries();
  }
}

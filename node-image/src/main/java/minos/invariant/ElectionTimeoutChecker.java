package minos.invariant;

import java.util.HashMap;
import java.util.Map;
import minos.raft.Event;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.Role;

/**
 * Checks that each server starts a Pre-Vote or an election after an election timeout without a
 * leader, and that not all timeouts are equal.
 */
final class ElectionTimeoutChecker {
  private static final long SLACK_NANOS = 2_000_000;
  private static final int EQUAL_WAITS_MAX = 5;

  /** The election timeout of one server, by its monotonic clock. */
  private static final class Timer {
    private long startedAt;
    private long lastPreVoteAt;
    private boolean notResetSincePreVote;
  }

  private final Map<NodeId, Timer> timers = new HashMap<>();
  private long lastWait;
  private int equalWaits;

  /** Records that the election timeout of a server starts again. */
  void resetTimer(ObservedServer server) {
    Timer timer = timers.computeIfAbsent(server.id(), id -> new Timer());
    timer.startedAt = server.monotonicNanos();
    timer.notResetSincePreVote = false;
  }

  void onMessageProduced(ObservedServer from, Message message) {
    if (message instanceof Message.PreVoteRequest) {
      onPreVoteRequest(from);
    } else if (message instanceof Message.VoteRequest
        || (message instanceof Message.VoteReply reply && reply.granted())) {
      resetTimer(from);
    }
  }

  /**
   * Checks that election timeouts vary; Pre-Vote requests of a server at the same instant count as
   * one.
   */
  private void onPreVoteRequest(ObservedServer server) {
    Timer timer = timers.computeIfAbsent(server.id(), id -> new Timer());
    long now = server.monotonicNanos();
    if (timer.lastPreVoteAt == now) {
      return;
    }
    if (timer.notResetSincePreVote) {
      long wait = now - timer.lastPreVoteAt;
      equalWaits = Math.abs(wait - lastWait) <= 4 ? equalWaits + 1 : 0;
      lastWait = wait;
      PropertyViolationError.throwUnless(
          equalWaits < EQUAL_WAITS_MAX, "Election timeouts must be random", wait);
    }
    timer.startedAt = now;
    timer.lastPreVoteAt = now;
    timer.notResetSincePreVote = true;
  }

  void onStep(ObservedServer server, RaftCore.Status before, Event event, RaftCore.Status after) {
    boolean campaigned =
        before.role() != after.role()
            || (after.role() == Role.CANDIDATE && after.term() != before.term());
    if (campaigned
        || isFromLeader(event, after)
        || after.role() == Role.LEADER
        || !mayCampaign(server, after)) {
      resetTimer(server);
    }
    Timer timer = timers.computeIfAbsent(server.id(), id -> new Timer());
    PropertyViolationError.throwUnless(
        server.monotonicNanos() - timer.startedAt
            <= LivenessChecker.ELECTION_TIMEOUT_MAX + SLACK_NANOS,
        "A server without a leader must start an election in time",
        after,
        server.monotonicNanos() - timer.startedAt);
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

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
  private static final long ROOM = 2_000_000;
  private static final int EQUAL_MAX = 5;

  /** The election timeout of one server, by its monotonic clock. */
  private static final class Timer {
    private long since;
    private long askedAt;
    private boolean undisturbed;
  }

  private final Map<NodeId, Timer> timers = new HashMap<>();
  private long lastWait;
  private int equalWaits;

  /** Records that the election timeout of a server starts again. */
  void restart(ObservedServer server) {
    Timer timer = timers.computeIfAbsent(server.id(), id -> new Timer());
    timer.since = server.monotonic();
    timer.undisturbed = false;
  }

  void onSaid(ObservedServer from, Message message) {
    if (message instanceof Message.PreVoteRequest) {
      onAsked(from);
    } else if (message instanceof Message.VoteRequest
        || (message instanceof Message.VoteReply reply && reply.granted())) {
      restart(from);
    }
  }

  /**
   * Checks that election timeouts vary; Pre-Vote requests of a server at the same instant count as
   * one.
   */
  private void onAsked(ObservedServer server) {
    Timer timer = timers.computeIfAbsent(server.id(), id -> new Timer());
    long now = server.monotonic();
    if (timer.askedAt == now) {
      return;
    }
    if (timer.undisturbed) {
      long wait = now - timer.askedAt;
      equalWaits = Math.abs(wait - lastWait) <= 4 ? equalWaits + 1 : 0;
      lastWait = wait;
      PropertyViolationError.unless(
          equalWaits < EQUAL_MAX, "Election timeouts must be random", wait);
    }
    timer.since = now;
    timer.askedAt = now;
    timer.undisturbed = true;
  }

  void onStep(ObservedServer server, RaftCore.Status before, Event event, RaftCore.Status after) {
    boolean campaigned =
        before.role() != after.role()
            || (after.role() == Role.CANDIDATE && after.term() != before.term());
    if (campaigned
        || isOfLeader(event, after)
        || after.role() == Role.LEADER
        || !mayCampaign(server, after)) {
      restart(server);
    }
    Timer timer = timers.computeIfAbsent(server.id(), id -> new Timer());
    PropertyViolationError.unless(
        server.monotonic() - timer.since <= LivenessChecker.TIMEOUT_MAX + ROOM,
        "A server without a leader must start an election in time",
        after,
        server.monotonic() - timer.since);
  }

  private static boolean isOfLeader(Event event, RaftCore.Status after) {
    return event instanceof Event.Received received
        && (received.message() instanceof Message.AppendRequest
            || received.message() instanceof Message.InstallRequest)
        && received.message().term() == after.term();
  }

  private static boolean mayCampaign(ObservedServer server, RaftCore.Status status) {
    return status.membership().voters().contains(server.id())
        && MembershipChecker.fits(status.membership(), server.incarnation())
        && !server.isHarmed();
  }
}

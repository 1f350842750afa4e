package minos.invariant;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import minos.raft.Event;
import minos.raft.Message;
import minos.raft.NodeId;
import minos.raft.RaftCore;
import minos.raft.Role;

/**
 * Checks that servers act in time, so that the cluster makes progress: for example that they start
 * elections and answer requests. This class checks elections, {@link LeaderChecker} leaders, and
 * {@link ElectionTimeoutChecker} timeouts. The limits are those of a correct server with some
 * tolerance, by the server's own monotonic clock.
 */
public final class LivenessChecker {
  static final long TIMEOUT_MIN = Duration.ofMillis(300).toNanos();
  static final long TIMEOUT_MAX = 2 * TIMEOUT_MIN;

  /** A server accepts at least this many pending requests. */
  private static final int QUESTIONS_MIN = 1_000;

  private final SafetyChecker oracle;
  private final LeaderChecker leaderChecker;
  private final ElectionTimeoutChecker timers = new ElectionTimeoutChecker();
  private final LastContact hearing = new LastContact();
  private final Map<NodeId, Long> followed = new HashMap<>();
  private final Set<NodeId> exempt = new HashSet<>();

  /** The maximum duration of a Pre-Vote, including the longest possible pause of the server. */
  private final long inquiryMax;

  public LivenessChecker(SafetyChecker oracle, TimingAssumptions timing) {
    this.inquiryMax = TIMEOUT_MAX + timing.pauseNanos();
    this.oracle = oracle;
    this.leaderChecker = new LeaderChecker(oracle, timing, hearing);
  }

  public LeaderChecker leaderChecker() {
    return leaderChecker;
  }

  public void onStart(ObservedServer server) {
    followed.remove(server.id());
    timers.restart(server);
    leaderChecker.onStart(server);
    hearing.onStart(server);
  }

  /** Called when a server has produced a message, which may still wait for the disk. */
  public void onSaid(ObservedServer from, Message message) {
    timers.onSaid(from, message);
    if (message instanceof Message.PreVoteRequest) {
      RaftCore.Status status = from.believes();
      PropertyViolationError.unless(
          !status.membership().learners().contains(from.id()),
          "Learners must not start elections",
          status);
    }
  }

  /** Called when a server has rejected a request because too many are pending. */
  public void onTurnedAway(int open) {
    PropertyViolationError.unless(
        open >= QUESTIONS_MIN,
        "A server must serve many clients at a time",
        "rejected a request although the number of pending ones is",
        open);
  }

  /**
   * Called when a server has rejected a request at once. A member that knows no leader must hold
   * requests instead, or all clients would retry all the time during an election.
   */
  public void onRefused(RaftCore.Status before, int open) {
    PropertyViolationError.unless(
        before.role() == Role.LEADER
            || before.leader().isPresent()
            || !before.membership().all().contains(before.self())
            || open >= QUESTIONS_MIN,
        "Requests must wait while there is no leader",
        before);
  }

  /** Called before a server handles an event. */
  public void beforeStep(ObservedServer server, Event event) {
    if (event instanceof Event.Received received) {
      hearing.onHeard(server, received.from());
      leaderChecker.onArrived(server, received);
    }
  }

  /** Called after a server has handled an event. */
  public void onStep(
      ObservedServer server, RaftCore.Status before, Event event, RaftCore.Status after) {
    if (event instanceof Event.Received received) {
      onReceived(server, before, received, after);
      leaderChecker.onReceived(server, before, received, after);
    }
    boolean isAsked =
        event instanceof Event.Received received
            && received.message() instanceof Message.TimeoutNow;
    PropertyViolationError.unless(
        after.term() == before.term()
            || after.role() == Role.FOLLOWER
            || isAsked
            || hearing.isHeardByMajority(server, before.membership(), inquiryMax)
            || hearing.isHeardByMajority(server, after.membership(), inquiryMax),
        "A server must win a Pre-Vote before it starts an election",
        after);
    timers.onStep(server, before, event, after);
    leaderChecker.onStep(server, before, after);
  }

  /** Called before a paused server continues. */
  public void onWaking(ObservedServer server) {
    timers.restart(server);
  }

  /**
   * Called after a paused server has continued: it knows the new time, but has not received any
   * message yet. If it was paused for long, it must wait once for messages that its leader has sent
   * meanwhile. A shorter pause may have used up that one time if its timeout was short, too.
   */
  public void onWoken(ObservedServer server, RaftCore.Status before) {
    Long since = followed.get(server.id());
    long late = since == null ? 0 : server.monotonic() - since - TIMEOUT_MIN / 2;
    boolean firstExemption = late >= TIMEOUT_MIN && exempt.add(server.id());
    if (firstExemption && late >= TIMEOUT_MAX && before.role() == Role.FOLLOWER) {
      PropertyViolationError.unless(
          before.leader().equals(server.believes().leader()),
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
    boolean member = before.membership().members().containsKey(received.from());
    ServerIncarnation sender = new ServerIncarnation(received.from(), received.incarnation());
    boolean known = member && MembershipChecker.fits(before.membership(), sender);
    if (message instanceof Message.AppendRequest append) {
      keepsUp(append, after);
      PropertyViolationError.unless(
          append.term() < after.term() || after.role() == Role.FOLLOWER, "Yields", after);
      onLeader(server, append, after);
    } else if (message instanceof Message.InstallRequest install) {
      keepsUp(install, after);
      onLeader(server, install, after);
    } else if (message instanceof Message.VoteRequest request) {
      boolean handedOver = request.byTransfer() && before.membership().isVoter(received.from());
      PropertyViolationError.unless(
          after.term() == before.term() || handedOver || !followsKnownLeader(server, before),
          "Loyalty",
          before,
          after);
    } else if (message instanceof Message.TimeoutNow request) {
      // An earlier leader's request that arrives late would depose the current leader.
      boolean campaigns = after.term() > Math.max(before.term(), request.term());
      boolean ofThisTerm = after.term() == request.term() + 1;
      PropertyViolationError.unless(
          !campaigns || (ofThisTerm && oracle.hasLed(received.from(), request.term())),
          "Only the leader of this term may ask a server to start an election",
          received,
          before,
          after);
    } else if (known && message instanceof Message.Response) {
      keepsUp(message, after);
    }
    boolean leads =
        message instanceof Message.AppendRequest || message instanceof Message.InstallRequest;
    PropertyViolationError.unless(
        member
            || leads
            || after.term() == before.term()
            || !followsKnownLeader(server, before)
            || before.leader().filter(received.from()::equals).isPresent()
            || (message instanceof Message.Response && !oracle.isMembershipCommitted(before)),
        "A non-member must not depose a leader",
        received,
        before,
        after);
  }

  private void onLeader(ObservedServer server, Message message, RaftCore.Status after) {
    if (message.term() == after.term()) {
      followed.put(server.id(), server.monotonic());
      exempt.remove(server.id());
    }
  }

  private static void keepsUp(Message message, RaftCore.Status after) {
    PropertyViolationError.unless(
        message.term() <= after.term(), "A server must adopt a newer term", message, after);
  }

  private boolean followsKnownLeader(ObservedServer server, RaftCore.Status before) {
    Long since = followed.get(server.id());
    return before.role() == Role.LEADER
        || (before.leader().isPresent()
            && since != null
            && server.monotonic() - since < TIMEOUT_MIN);
  }
}

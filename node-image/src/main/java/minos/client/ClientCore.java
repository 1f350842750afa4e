package minos.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minos.kv.Reply;
import minos.raft.Assertion;
import minos.raft.NodeId;
import minos.raft.RaftRules;

/**
 * A client of the reference store as a pure state machine: {@link Event}s in, {@link Effect}s out.
 * Many calls may be in progress at a time, all changes in one session; each call ends with exactly
 * one {@link Effect.Finish}.
 *
 * <p>A change is retried with the same session and sequence number until its outcome is known or
 * the time limit is reached, so the store executes it at most once. Calls are sent in the order in
 * which they were made; those in progress at the same time may take effect in any order. The core's
 * only clock is {@link Event.Tick}: send one before other events if time has passed.
 *
 * <p>The file is long because it contains the events and effects, which define what the client
 * does.
 */
public final class ClientCore {

  /** An input of the client. */
  public sealed interface Event {
    /**
     * The user makes a call.
     *
     * @param number the user's number for the call; exactly one {@link Effect.Finish} returns it
     */
    record Call(long number, ClientCall call) implements Event {}

    /** From now on, reads that any server may answer go to this server first. */
    record ReadFrom(NodeId server) implements Event {}

    record Received(NodeId from, ClientResponse response) implements Event {}

    /** The connection broke; requests may or may not have arrived. */
    record Disconnected(NodeId from, String why) implements Event {}

    /** The connection could not be made; no request was sent. */
    record Unreachable(NodeId to, String why) implements Event {}

    /** The current time of the monotonic clock. */
    record Tick(long nowNanos) implements Event {}
  }

  /** An output of the client. */
  public sealed interface Effect {
    /** Sends this request exactly once, connecting first if necessary. */
    record Send(NodeId to, ClientRequest request) implements Effect {}

    /** Ends the call. */
    record Finish(long call, CallOutcome outcome) implements Effect {}
  }

  /** The maximum number of calls in progress. */
  public static final int CALLS_MAX = 1_000;

  private static final long NEVER = Long.MAX_VALUE;
  private static final int ATTEMPTS_PER_LIMIT = 5;

  private final long limitNanos;
  private final long attemptNanos;
  private final RequestRouting routing;
  private final UnfinishedCalls attempts = new UnfinishedCalls();
  private final RaftRules rules;
  private long nowNanos;
  private long lastOrder;
  private Consumer<? super Effect> effects = effect -> {};

  /** The user's calls in order, which is also that of their deadlines. */
  private final LinkedHashMap<Long, PendingCall> calls = new LinkedHashMap<>();

  private Optional<SessionSequence> session = Optional.empty();
  private Optional<PendingCall> opening = Optional.empty();

  /**
   * Creates a client that tries the next server if there is no answer after a fifth of the time
   * limit.
   *
   * @param rules of which only those for clients are used
   */
  public ClientCore(
      List<NodeId> servers, Duration limit, RaftRules rules, long seed, long nowNanos) {
    this(servers, limit, limit.dividedBy(ATTEMPTS_PER_LIMIT), rules, seed, nowNanos);
  }

  /**
   * @param servers to ask; the first is tried first
   * @param limit time limit of a call; then a change ends as indeterminate and a read as rejected
   * @param patience how long to wait for a server's answer before trying the next
   */
  public ClientCore(
      List<NodeId> servers,
      Duration limit,
      Duration patience,
      RaftRules rules,
      long seed,
      long nowNanos) {
    this.rules = rules;
    this.routing = new RequestRouting(servers, seed, nowNanos);
    this.limitNanos = limit.toNanos();
    this.attemptNanos = patience.toNanos();
    this.nowNanos = nowNanos;
    if (limitNanos <= 0 || attemptNanos <= 0) {
      throw new IllegalArgumentException(
          "time limits must be positive: " + limit + ", " + patience);
    }
  }

  /**
   * Handles one event.
   *
   * @throws IllegalStateException if the number of a new call is in use, or too many calls are in
   *     progress
   */
  public void step(Event event, Consumer<? super Effect> consumer) {
    effects = consumer;
    switch (event) {
      case Event.Call(long number, ClientCall call) -> begin(number, call);
      case Event.ReadFrom(NodeId server) -> routing.readFrom(server);
      case Event.Received(NodeId from, ClientResponse response) ->
          attempts
              .answeredBy(from, response)
              .ifPresent(answered -> onResponse(from, answered, response));
      case Event.Disconnected(NodeId from, String why) -> onLost(from, true, why);
      case Event.Unreachable(NodeId to, String why) -> onLost(to, false, why);
      case Event.Tick(long nanos) -> {
        nowNanos = Math.max(nowNanos, nanos);
        onTime();
      }
    }
    sendWaiting();
  }

  private void begin(long call, ClientCall request) {
    if (calls.containsKey(call)) {
      throw new IllegalStateException("call " + call + " is already in progress");
    }
    if (calls.size() >= CALLS_MAX) {
      throw new IllegalStateException(CALLS_MAX + " calls are in progress; wait for one to end");
    }
    if (calls.isEmpty()) {
      routing.begin(nowNanos);
    }
    PendingCall pending = new PendingCall(++lastOrder, call, request, nowNanos + limitNanos);
    calls.put(call, pending);
    attempts.add(pending);
  }

  // Sending

  private void sendWaiting() {
    if (routing.pausedUntil() > nowNanos || !attempts.isWaiting()) {
      return;
    }
    for (PendingCall call : attempts.waiting()) {
      if (mayBeSent(call)) {
        NodeId to = routing.serverFor(call);
        ClientRequest request = attempts.send(call, to, nowNanos + attemptNanos);
        effects.accept(new Effect.Send(to, request));
      }
    }
    if (opening.isEmpty() && session.isEmpty() && attempts.isWaiting()) {
      PendingCall open = new PendingCall(++lastOrder, 0, new ClientCall.Open(), NEVER);
      opening = Optional.of(open);
      attempts.add(open);
      sendWaiting();
    }
  }

  /** Whether a call can be sent; a change first needs a session and a sequence number. */
  private boolean mayBeSent(PendingCall pending) {
    if (pending.needsSession()) {
      session.filter(SessionSequence::hasFreeNumber).ifPresent(pending::enter);
    }
    return !pending.needsSession();
  }

  // Answers

  private void onResponse(NodeId from, PendingCall pending, ClientResponse response) {
    switch (response) {
      case ClientResponse.Answered(long id, Reply reply) -> {
        routing.answered(pending);
        routing.forgetPauses();
        onReply(pending, reply);
      }
      case ClientResponse.Administered(long id, ClusterView cluster) -> {
        routing.answered(pending);
        finish(pending, new CallOutcome.Administered(cluster));
      }
      case ClientResponse.Declined(long id, String why) ->
          finish(pending, rejectedUnless(pending.isUnknown(), why));
      case ClientResponse.Rejected(long id, Optional<NodeId> leader) -> {
        pending.failedBecause("no leader accepted the request");
        attempts.add(pending);
        routing.turnFrom(from, pending, leader, nowNanos);
      }
      case ClientResponse.NoSpace(long id) -> {
        pending.failedBecause("the leader's disk is full");
        attempts.add(pending);
        routing.turnFrom(from, pending, Optional.empty(), nowNanos);
      }
      case ClientResponse.Indeterminate(long id, Optional<NodeId> leader) -> {
        pending.markInDoubt();
        pending.failedBecause("the leader lost its leadership");
        attempts.add(pending);
        routing.turnFrom(from, pending, leader, nowNanos);
        endIfNotToBeRepeated(pending);
      }
    }
  }

  private void onReply(PendingCall pending, Reply reply) {
    if (reply instanceof Reply.SessionOpened(long id)
        && pending.kind() instanceof ClientCall.Open) {
      attempts.forgetLate(pending);
      session = Optional.of(new SessionSequence(id));
      opening = Optional.empty();
    } else if (reply instanceof Reply.NoSession) {
      onNoSession(pending);
    } else {
      finish(pending, new CallOutcome.Ok(reply));
    }
  }

  /** The session has expired: this attempt had no effect, but an earlier one may have had. */
  private void onNoSession(PendingCall pending) {
    pending.failedBecause("the client's session has expired");
    session = session.filter(current -> !pending.isIn(current));
    if (pending.isInDoubt()) {
      finish(pending, new CallOutcome.Indeterminate(pending.lastFailure()));
    } else {
      pending.leaveSession();
      attempts.add(pending);
      routing.pause(nowNanos);
    }
  }

  private void onLost(NodeId server, boolean mayHaveArrived, String why) {
    List<PendingCall> back = attempts.takeBack(server);
    for (PendingCall pending : back) {
      pending.failedBecause(server + ": " + why);
      if (mayHaveArrived) {
        pending.markInDoubt();
      }
      routing.turnFrom(server, pending, Optional.empty(), nowNanos);
    }
    back.forEach(this::endIfNotToBeRepeated);
  }

  private void endIfNotToBeRepeated(PendingCall pending) {
    if (pending.mustNotBeRepeated()) {
      attempts.drop(pending);
      finish(pending, new CallOutcome.Indeterminate(pending.lastFailure()));
    }
  }

  // Time

  private void onTime() {
    while (!calls.isEmpty() && calls.firstEntry().getValue().deadline() <= nowNanos) {
      PendingCall overdue = calls.firstEntry().getValue();
      if (attempts.drop(overdue)) {
        overdue.markInDoubt();
      }
      finish(overdue, outcomeAtTheLimit(overdue));
    }
    while (attempts.nextDeadline() <= nowNanos) {
      onLate(attempts.takeBackOldest());
    }
  }

  private void onLate(UnfinishedCalls.Attempt late) {
    PendingCall pending = late.pending();
    pending.markInDoubt();
    pending.failedBecause(late.server() + " did not answer");
    routing.passOver(late.server(), pending);
    endIfNotToBeRepeated(pending);
  }

  private CallOutcome outcomeAtTheLimit(PendingCall overdue) {
    String why = overdue.lastFailure() + "; gave up after " + limitNanos / 1_000_000 + " ms";
    boolean isAsk = overdue.kind() instanceof ClientCall.Ask;
    return rejectedUnless(!isAsk && rules.isUnknownAtTheLimit(overdue.isUnknown()), why);
  }

  /** Rejected, unless an earlier attempt may have taken effect. */
  private static CallOutcome rejectedUnless(boolean inDoubt, String why) {
    return inDoubt ? new CallOutcome.Indeterminate(why) : new CallOutcome.Rejected(why);
  }

  private void finish(PendingCall pending, CallOutcome outcome) {
    boolean ended = calls.remove(pending.call(), pending);
    Assertion.that(ended, "a call must end only once");
    pending.settle();
    attempts.forgetLate(pending);
    if (calls.isEmpty()) {
      // An unused session does no harm.
      opening.ifPresent(attempts::drop);
      opening = Optional.empty();
    }
    effects.accept(new Effect.Finish(pending.call(), outcome));
  }

  /** Whether any call is in progress. */
  public boolean isBusy() {
    return !calls.isEmpty();
  }

  /** The time at which the next {@link Event.Tick} is needed; Long.MAX_VALUE if none is. */
  public long nextDeadlineNanos() {
    long callDeadline = calls.isEmpty() ? NEVER : calls.firstEntry().getValue().deadline();
    long pause = routing.pausedUntil();
    long sending = attempts.isWaiting() && nowNanos < pause ? pause : NEVER;
    return Math.min(callDeadline, Math.min(attempts.nextDeadline(), sending));
  }
}

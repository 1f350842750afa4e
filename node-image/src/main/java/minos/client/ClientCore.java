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
 * Calls may be concurrent, and all changes (calls that write) share one session. Each call ends
 * with exactly one {@link Effect.Finish}.
 *
 * <p>A change is retried until its outcome is known or it times out. Retries reuse the session and
 * sequence number, so the store executes the change at most once. Calls are sent in order, but
 * concurrent calls may take effect in any order. The core's only clock is {@link Event.Tick}: send
 * a tick before other events if time has passed.
 *
 * <p>The file is long because it also defines the events and effects.
 */
public final class ClientCore {

  /** An input of the client. */
  public sealed interface Event {
    /**
     * The user makes a call.
     *
     * @param number the user's id for the call; exactly one {@link Effect.Finish} carries it
     */
    record Call(long number, ClientCall call) implements Event {}

    /** Sets the server to try first for follower reads. */
    record SetReadServer(NodeId server) implements Event {}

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
  private static final long OPEN_SESSION_CALL_NUMBER = 0;
  private static final int ATTEMPTS_PER_TIMEOUT = 5;

  private final long callTimeoutNanos;
  private final long attemptTimeoutNanos;
  private final RequestRouting routing;
  private final UnfinishedCalls unfinished = new UnfinishedCalls();
  private final RaftRules rules;
  private long nowNanos;

  /** The position of the latest call among all calls, including those that open a session. */
  private long lastOrdinal;

  private Consumer<? super Effect> effects = effect -> {};

  /** The user's calls, oldest first, and therefore ordered by deadline. */
  private final LinkedHashMap<Long, PendingCall> userCalls = new LinkedHashMap<>();

  private Optional<ActiveSession> session = Optional.empty();
  private Optional<PendingCall> openSessionCall = Optional.empty();

  /**
   * Creates a client whose attempt timeout is {@code callTimeout / 5}.
   *
   * @param rules only the client rules are used
   */
  public ClientCore(
      List<NodeId> servers, Duration callTimeout, RaftRules rules, long seed, long nowNanos) {
    this(servers, callTimeout, callTimeout.dividedBy(ATTEMPTS_PER_TIMEOUT), rules, seed, nowNanos);
  }

  /**
   * Creates a client with an explicit timeout for each attempt.
   *
   * @param servers the servers to contact; the first is tried first
   * @param callTimeout the timeout of a call, after which a change ends as indeterminate and a read
   *     as rejected
   * @param attemptTimeout how long to wait for a server's answer before trying the next
   */
  public ClientCore(
      List<NodeId> servers,
      Duration callTimeout,
      Duration attemptTimeout,
      RaftRules rules,
      long seed,
      long nowNanos) {
    this.rules = rules;
    this.routing = new RequestRouting(servers, seed, nowNanos);
    this.callTimeoutNanos = callTimeout.toNanos();
    this.attemptTimeoutNanos = attemptTimeout.toNanos();
    this.nowNanos = nowNanos;
    if (callTimeoutNanos <= 0 || attemptTimeoutNanos <= 0) {
      throw new IllegalArgumentException(
          "time limits must be positive: " + callTimeout + ", " + attemptTimeout);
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
      case Event.Call(long number, ClientCall call) -> startCall(number, call);
      case Event.SetReadServer(NodeId server) -> routing.setReadServer(server);
      case Event.Received(NodeId from, ClientResponse response) ->
          unfinished
              .removeAnswered(from, response)
              .ifPresent(answered -> onResponse(from, answered, response));
      case Event.Disconnected(NodeId from, String why) ->
          onConnectionFailure(from, /* mayHaveArrived= */ true, why);
      case Event.Unreachable(NodeId to, String why) ->
          onConnectionFailure(to, /* mayHaveArrived= */ false, why);
      case Event.Tick(long nanos) -> {
        nowNanos = Math.max(nowNanos, nanos);
        handleTimeouts();
      }
    }
    sendQueued();
  }

  private void startCall(long callNumber, ClientCall clientCall) {
    if (userCalls.containsKey(callNumber)) {
      throw new IllegalStateException("call " + callNumber + " is already in progress");
    }
    if (userCalls.size() >= CALLS_MAX) {
      throw new IllegalStateException(CALLS_MAX + " calls are in progress; wait for one to end");
    }
    if (userCalls.isEmpty()) {
      routing.resetAfterIdle(nowNanos);
    }
    PendingCall pending =
        new PendingCall(++lastOrdinal, callNumber, clientCall, nowNanos + callTimeoutNanos);
    userCalls.put(callNumber, pending);
    unfinished.enqueue(pending);
  }

  // Sending

  private void sendQueued() {
    if (routing.backoffUntil() > nowNanos || !unfinished.hasQueued()) {
      return;
    }
    for (PendingCall call : unfinished.queued()) {
      if (tryPrepareToSend(call)) {
        NodeId to = routing.serverFor(call);
        ClientRequest request = unfinished.startAttempt(call, to, nowNanos + attemptTimeoutNanos);
        effects.accept(new Effect.Send(to, request));
      }
    }
    boolean changesWaitForSession = session.isEmpty() && unfinished.hasQueued();
    if (changesWaitForSession && openSessionCall.isEmpty()) {
      PendingCall open =
          new PendingCall(
              ++lastOrdinal,
              OPEN_SESSION_CALL_NUMBER,
              new ClientCall.OpenSession(),
              /* deadline= */ NEVER);
      openSessionCall = Optional.of(open);
      unfinished.enqueue(open);
      sendQueued();
    }
  }

  /**
   * Returns whether the call can be sent. A change first needs a session and a sequence number,
   * which this tries to assign.
   */
  private boolean tryPrepareToSend(PendingCall pending) {
    if (pending.needsSession()) {
      session.filter(ActiveSession::hasFreeSequenceNumber).ifPresent(pending::joinSession);
    }
    return !pending.needsSession();
  }

  // Answers

  private void onResponse(NodeId from, PendingCall pending, ClientResponse response) {
    switch (response) {
      case ClientResponse.Answered(long id, Reply reply) -> {
        routing.onAnswered(pending);
        routing.resetBackoffLimit();
        onReply(pending, reply);
      }
      case ClientResponse.Administered(long id, ClusterView cluster) -> {
        routing.onAnswered(pending);
        finish(pending, new CallOutcome.Administered(cluster));
      }
      case ClientResponse.Declined(long id, String why) ->
          finish(pending, failureOutcome(pending.mayHaveChangedState(), why));
      case ClientResponse.Rejected(long id, Optional<NodeId> leader) ->
          retry(pending, from, leader, "no leader accepted the request");
      case ClientResponse.NoSpace(long id) ->
          retry(pending, from, /* leader= */ Optional.empty(), "the leader's disk is full");
      case ClientResponse.Indeterminate(long id, Optional<NodeId> leader) -> {
        pending.markInDoubt();
        retry(pending, from, leader, "the leader lost its leadership");
        finishIfNotRetryable(pending);
      }
    }
  }

  private void retry(PendingCall pending, NodeId from, Optional<NodeId> leader, String why) {
    pending.recordFailure(why);
    unfinished.enqueue(pending);
    routing.failOverFrom(from, pending, leader, nowNanos);
  }

  private void onReply(PendingCall pending, Reply reply) {
    if (reply instanceof Reply.SessionOpened(long id)
        && pending.clientCall() instanceof ClientCall.OpenSession) {
      unfinished.forgetTimedOutAttempts(pending);
      session = Optional.of(new ActiveSession(id));
      openSessionCall = Optional.empty();
    } else if (reply instanceof Reply.NoSession) {
      onNoSession(pending);
    } else {
      finish(pending, new CallOutcome.Ok(reply));
    }
  }

  /** The session has expired: this attempt had no effect, but an earlier one may have executed. */
  private void onNoSession(PendingCall pending) {
    pending.recordFailure("the client's session has expired");
    if (session.isPresent() && pending.isInSession(session.get())) {
      session = Optional.empty();
    }
    if (pending.isInDoubt()) {
      finish(pending, new CallOutcome.Indeterminate(pending.lastFailure()));
    } else {
      pending.leaveSession();
      unfinished.enqueue(pending);
      routing.backOff(nowNanos);
    }
  }

  private void onConnectionFailure(NodeId server, boolean mayHaveArrived, String why) {
    List<PendingCall> requeued = unfinished.requeueInFlight(server);
    for (PendingCall pending : requeued) {
      pending.recordFailure(server + ": " + why);
      if (mayHaveArrived) {
        pending.markInDoubt();
      }
      routing.failOverFrom(server, pending, /* leader= */ Optional.empty(), nowNanos);
    }
    requeued.forEach(this::finishIfNotRetryable);
  }

  private void finishIfNotRetryable(PendingCall pending) {
    if (pending.isUnsafeToRetry()) {
      unfinished.remove(pending);
      finish(pending, new CallOutcome.Indeterminate(pending.lastFailure()));
    }
  }

  // Time

  private void handleTimeouts() {
    while (!userCalls.isEmpty() && userCalls.firstEntry().getValue().deadlineNanos() <= nowNanos) {
      PendingCall overdue = userCalls.firstEntry().getValue();
      boolean wasInFlight = unfinished.remove(overdue);
      if (wasInFlight) {
        overdue.markInDoubt();
      }
      finish(overdue, timeoutOutcome(overdue));
    }
    while (unfinished.nextDeadline() <= nowNanos) {
      onAttemptTimeout(unfinished.requeueOldest());
    }
  }

  private void onAttemptTimeout(UnfinishedCalls.Attempt attempt) {
    PendingCall pending = attempt.call();
    pending.markInDoubt();
    pending.recordFailure(attempt.server() + " did not answer");
    routing.skipUnresponsive(attempt.server(), pending);
    finishIfNotRetryable(pending);
  }

  private CallOutcome timeoutOutcome(PendingCall overdue) {
    String why = overdue.lastFailure() + "; gave up after " + callTimeoutNanos / 1_000_000 + " ms";
    boolean isRead = overdue.clientCall() instanceof ClientCall.Read;
    boolean isOutcomeUnknown = !isRead && rules.isUnknownAtTheLimit(overdue.mayHaveChangedState());
    return failureOutcome(isOutcomeUnknown, why);
  }

  private static CallOutcome failureOutcome(boolean isOutcomeUnknown, String why) {
    return isOutcomeUnknown ? new CallOutcome.Indeterminate(why) : new CallOutcome.Rejected(why);
  }

  private void finish(PendingCall pending, CallOutcome outcome) {
    boolean wasPending = userCalls.remove(pending.callNumber(), pending);
    Assertion.that(wasPending, "a call must end only once");
    pending.releaseSequenceNumber();
    unfinished.forgetTimedOutAttempts(pending);
    if (userCalls.isEmpty()) {
      // Stop opening a session; if it opens anyway, that is harmless.
      openSessionCall.ifPresent(unfinished::remove);
      openSessionCall = Optional.empty();
    }
    effects.accept(new Effect.Finish(pending.callNumber(), outcome));
  }

  /** Whether any call is in progress. */
  public boolean isBusy() {
    return !userCalls.isEmpty();
  }

  /** The time at which the next {@link Event.Tick} is needed; Long.MAX_VALUE if none is. */
  public long nextDeadlineNanos() {
    long callDeadline =
        userCalls.isEmpty() ? NEVER : userCalls.firstEntry().getValue().deadlineNanos();
    long backoffEnd = routing.backoffUntil();
    boolean waitsForBackoff = unfinished.hasQueued() && nowNanos < backoffEnd;
    long sendDeadline = waitsForBackoff ? backoffEnd : NEVER;
    return Math.min(callDeadline, Math.min(unfinished.nextDeadline(), sendDeadline));
  }
}

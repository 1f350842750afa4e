package minos.client;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import minos.kv.Reply;
import minos.raft.NodeId;

/** A client's unfinished calls, in order. Each is either queued or in flight. */
final class UnfinishedCalls {
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * A request that was sent.
   *
   * @param deadline when the attempt times out
   */
  record Attempt(PendingCall call, NodeId server, long deadline) {}

  /** The unanswered requests by id, oldest first, and therefore ordered by deadline. */
  private final LinkedHashMap<Long, Attempt> inFlight = new LinkedHashMap<>();

  /** The timed-out attempts of unfinished calls, by request id. */
  private final Map<Long, Attempt> timedOut = new HashMap<>();

  private final SortedSet<PendingCall> queued =
      new TreeSet<>(Comparator.comparingLong(PendingCall::ordinal));
  private long lastRequestId;

  /** Queues a call for sending or resending. */
  void enqueue(PendingCall pending) {
    queued.add(pending);
  }

  /** The calls to send or resend, in their original order. */
  List<PendingCall> queued() {
    return List.copyOf(queued);
  }

  boolean hasQueued() {
    return !queued.isEmpty();
  }

  /** Records an attempt and returns its request, with a new id. */
  ClientRequest startAttempt(PendingCall call, NodeId server, long deadline) {
    queued.remove(call);
    inFlight.put(++lastRequestId, new Attempt(call, server, deadline));
    return call.toRequest(lastRequestId);
  }

  /**
   * Removes and returns the call that this response answers. A late response to a timed-out attempt
   * counts only if it has a result, not if it is a rejection. If late results were ignored, no call
   * to a slow server would ever succeed.
   */
  Optional<PendingCall> removeAnswered(NodeId server, ClientResponse response) {
    boolean isInFlight = inFlight.containsKey(response.id());
    Attempt attempt = isInFlight ? inFlight.get(response.id()) : timedOut.get(response.id());
    if (attempt == null || !attempt.server.equals(server)) {
      return Optional.empty();
    }
    if (isInFlight) {
      inFlight.remove(response.id());
    } else if (hasResult(response)) {
      boolean ignored = remove(attempt.call); // cancels the retry, queued or in flight
    } else {
      return Optional.empty();
    }
    return Optional.of(attempt.call);
  }

  private static boolean hasResult(ClientResponse response) {
    return response instanceof ClientResponse.Answered(long id, Reply reply)
        && !(reply instanceof Reply.NoSession);
  }

  /** Requeues and returns all calls in flight to this server. */
  List<PendingCall> requeueInFlight(NodeId server) {
    List<PendingCall> requeued =
        inFlight.values().stream()
            .filter(attempt -> attempt.server.equals(server))
            .map(Attempt::call)
            .toList();
    inFlight.values().removeIf(attempt -> attempt.server.equals(server));
    queued.addAll(requeued);
    return requeued;
  }

  /** Marks the oldest attempt as timed out, and requeues its call. */
  Attempt requeueOldest() {
    Map.Entry<Long, Attempt> first = inFlight.pollFirstEntry();
    Attempt attempt = first.getValue();
    timedOut.put(first.getKey(), attempt);
    queued.add(attempt.call);
    return attempt;
  }

  /** Ignores further answers to this call's timed-out attempts. */
  void forgetTimedOutAttempts(PendingCall pending) {
    if (!timedOut.isEmpty()) {
      timedOut.values().removeIf(attempt -> attempt.call == pending);
    }
  }

  /** The time at which the oldest attempt times out. */
  long nextDeadline() {
    return inFlight.isEmpty() ? NEVER : inFlight.firstEntry().getValue().deadline;
  }

  /**
   * Removes a call and all its attempts.
   *
   * @return whether it was waiting for an answer
   */
  boolean remove(PendingCall pending) {
    forgetTimedOutAttempts(pending);
    queued.remove(pending);
    return inFlight.values().removeIf(attempt -> attempt.call == pending);
  }
}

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

/** The unfinished calls of a client, in order: each waits either to be sent or for an answer. */
final class UnfinishedCalls {
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * A request that was sent.
   *
   * @param deadline when the answer counts as late
   */
  record Attempt(PendingCall pending, NodeId server, long deadline) {}

  /** The unanswered requests by id, oldest first, and therefore ordered by deadline. */
  private final LinkedHashMap<Long, Attempt> inFlight = new LinkedHashMap<>();

  /** Attempts whose deadline has passed, while their calls are unfinished. */
  private final Map<Long, Attempt> timedOut = new HashMap<>();

  private final SortedSet<PendingCall> queued =
      new TreeSet<>(Comparator.comparingLong(PendingCall::order));
  private long lastId;

  /** Marks a call to be sent, or to be sent again. */
  void add(PendingCall pending) {
    queued.add(pending);
  }

  /** The calls to send, in their original order, including those that have to be sent again. */
  List<PendingCall> queued() {
    return List.copyOf(queued);
  }

  boolean hasQueued() {
    return !queued.isEmpty();
  }

  /** Records an attempt and returns its request, with a new id. */
  ClientRequest startAttempt(PendingCall call, NodeId server, long deadline) {
    queued.remove(call);
    inFlight.put(++lastId, new Attempt(call, server, deadline));
    return call.request(lastId);
  }

  /**
   * Removes and returns the call that this response answers. An attempt that has timed out accepts
   * only a reply from the store, not a rejection. Ignoring late replies too would starve a client
   * whose attempts all time out.
   */
  Optional<PendingCall> removeAnswered(NodeId server, ClientResponse response) {
    boolean inTime = inFlight.containsKey(response.id());
    Attempt attempt = inTime ? inFlight.get(response.id()) : timedOut.get(response.id());
    if (attempt == null || !attempt.server.equals(server) || !(inTime || isReply(response))) {
      return Optional.empty();
    }
    if (inTime) {
      inFlight.remove(response.id());
    } else {
      boolean ignored = drop(attempt.pending);
    }
    return Optional.of(attempt.pending);
  }

  private static boolean isReply(ClientResponse response) {
    return response instanceof ClientResponse.Answered(long id, Reply reply)
        && !(reply instanceof Reply.NoSession);
  }

  /** Marks all calls that were sent to this server to be sent again. */
  List<PendingCall> requeueSentTo(NodeId server) {
    List<PendingCall> requeued =
        inFlight.values().stream()
            .filter(attempt -> attempt.server.equals(server))
            .map(Attempt::pending)
            .toList();
    inFlight.values().removeIf(attempt -> attempt.server.equals(server));
    queued.addAll(requeued);
    return requeued;
  }

  /** Marks the call of the oldest attempt to be sent again, because its answer is late. */
  Attempt requeueOldest() {
    Map.Entry<Long, Attempt> first = inFlight.pollFirstEntry();
    Attempt attempt = first.getValue();
    timedOut.put(first.getKey(), attempt);
    queued.add(attempt.pending);
    return attempt;
  }

  /** Ignores further answers to late attempts of this call. */
  void forgetTimedOut(PendingCall pending) {
    if (!timedOut.isEmpty()) {
      timedOut.values().removeIf(attempt -> attempt.pending == pending);
    }
  }

  /** The time from which the next answer counts as late. */
  long nextDeadline() {
    return inFlight.isEmpty() ? NEVER : inFlight.firstEntry().getValue().deadline;
  }

  /**
   * Removes a call and all its attempts.
   *
   * @return whether it was waiting for an answer
   */
  boolean drop(PendingCall pending) {
    forgetTimedOut(pending);
    queued.remove(pending);
    return inFlight.values().removeIf(attempt -> attempt.pending == pending);
  }
}

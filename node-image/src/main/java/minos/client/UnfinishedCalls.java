package minos.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minos.kv.Reply;
import minos.raft.NodeId;

/** The unfinished calls of a client, in order: each waits either to be sent or for an answer. */
final class UnfinishedCalls {
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * A request that was sent.
   *
   * @param order position of the call among all calls
   * @param deadline when the answer counts as late
   */
  private record Attempt(long order, PendingCall pending, NodeId server, long deadline) {}

  /**
   * The requests without an answer, by id, in the order of sending, which is also that of the
   * deadlines.
   */
  private final LinkedHashMap<Long, Attempt> awaited = new LinkedHashMap<>();

  /** Attempts whose deadline has passed, while their calls are unfinished. */
  private final Map<Long, Attempt> late = new HashMap<>();

  private final TreeMap<Long, PendingCall> waiting = new TreeMap<>();
  private long lastOrder;
  private long lastId;

  void add(PendingCall pending) {
    waiting.put(++lastOrder, pending);
  }

  /** A call that waits to be sent, and its position among all calls. */
  record Idle(long order, PendingCall pending) {}

  /** The calls to send, in their original order, including those that have to be sent again. */
  List<Idle> waiting() {
    List<Idle> idle = new ArrayList<>(waiting.size());
    waiting.forEach((order, pending) -> idle.add(new Idle(order, pending)));
    return idle;
  }

  boolean isWaiting() {
    return !waiting.isEmpty();
  }

  /** Records an attempt and returns its request, with a new id. */
  ClientRequest send(Idle call, NodeId server, long deadline) {
    waiting.remove(call.order);
    lastId++;
    awaited.put(lastId, new Attempt(call.order, call.pending, server, deadline));
    return call.pending.request(lastId);
  }

  /**
   * Removes and returns the call that this response answers. For an attempt that was already late,
   * only a reply counts: otherwise a client whose every attempt is late would never get one.
   */
  Optional<Idle> answeredBy(NodeId server, ClientResponse response) {
    boolean inTime = awaited.containsKey(response.id());
    Attempt attempt = inTime ? awaited.get(response.id()) : late.get(response.id());
    if (attempt == null || !attempt.server.equals(server) || !(inTime || isReply(response))) {
      return Optional.empty();
    }
    if (inTime) {
      awaited.remove(response.id());
    } else {
      boolean ignored = drop(attempt.pending);
    }
    return Optional.of(new Idle(attempt.order, attempt.pending));
  }

  private static boolean isReply(ClientResponse response) {
    return response instanceof ClientResponse.Answered(long id, Reply reply)
        && !(reply instanceof Reply.NoSession);
  }

  /** Marks a call to be sent again. */
  void again(Idle answered) {
    waiting.put(answered.order, answered.pending);
  }

  /** Marks all calls that were sent to this server to be sent again. */
  List<PendingCall> takeBack(NodeId server) {
    List<PendingCall> back = new ArrayList<>();
    Iterator<Attempt> each = awaited.values().iterator();
    while (each.hasNext()) {
      Attempt attempt = each.next();
      if (attempt.server.equals(server)) {
        each.remove();
        waiting.put(attempt.order, attempt.pending);
        back.add(attempt.pending);
      }
    }
    return back;
  }

  /** An attempt whose answer is late: the server and the call. */
  record Late(NodeId server, PendingCall pending) {}

  /** Marks the call of the oldest attempt to be sent again, because its answer is late. */
  Late takeBackOldest() {
    Map.Entry<Long, Attempt> first = awaited.pollFirstEntry();
    Attempt attempt = first.getValue();
    late.put(first.getKey(), attempt);
    waiting.put(attempt.order, attempt.pending);
    return new Late(attempt.server, attempt.pending);
  }

  /** Ignores further answers to late attempts of this call. */
  void forgetLate(PendingCall pending) {
    if (!late.isEmpty()) {
      late.values().removeIf(attempt -> attempt.pending == pending);
    }
  }

  /** The time from which the next answer counts as late. */
  long nextDeadline() {
    return awaited.isEmpty() ? NEVER : awaited.firstEntry().getValue().deadline;
  }

  /**
   * Removes a call and all its attempts.
   *
   * @return whether it was waiting for an answer
   */
  boolean drop(PendingCall pending) {
    forgetLate(pending);
    waiting.values().remove(pending);
    return awaited.values().removeIf(attempt -> attempt.pending == pending);
  }
}

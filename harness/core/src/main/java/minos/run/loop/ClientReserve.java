package minos.run.loop;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import minos.history.Op;

/**
 * Keeps some clients asking while the others hang. When the leader is cut off, followers that
 * forward to it swallow every request. At the usual rate all clients would hang within a moment,
 * and nobody would ask the next leader until their timeouts. So the last third of the clients is
 * spread over that time. Used on the run's event loop.
 */
final class ClientReserve {
  private static final int RESERVED_ONE_IN = 3;

  private final int clients;
  private final long timeoutNanos;
  private final MedianLatency latency = new MedianLatency();

  /** When each open operation began, by its index, the oldest first. */
  private final SequencedMap<Long, Long> open = new LinkedHashMap<>();

  /** The operation whose answer is awaited before another one may begin early. */
  private long latest = -1;

  ClientReserve(int clients, long timeoutNanos) {
    this.clients = clients;
    this.timeoutNanos = timeoutNanos;
  }

  void began(Op invocation) {
    open.put(invocation.index(), invocation.time());
    latest = invocation.index();
  }

  void ended(Op invocation, Op.Type outcome, long nanos) {
    open.remove(invocation.index());
    if (outcome == Op.Type.OK) {
      latency.add(nanos - invocation.time());
    }
  }

  /** Lets the next operation begin at once, because there is a new leader to ask. */
  void release() {
    latest = -1;
  }

  /** When the next operation may begin; earlier, if an open one ends before. */
  long dueNanos(long nanos) {
    int free = clients - open.size();
    Long began = open.get(latest);
    if (began == null || free > clients / RESERVED_ONE_IN || !areHalfOverdue(nanos)) {
      return nanos;
    }
    long firstTimeout = open.firstEntry().getValue() + timeoutNanos;
    return began + (firstTimeout - began) / (free + 1);
  }

  /** A healthy store under full load has all clients busy, too, but few of them for long. */
  private boolean areHalfOverdue(long nanos) {
    return open.values().stream()
        .skip(clients / 2)
        .findFirst()
        .filter(began -> latency.isOverdue(nanos - began))
        .isPresent();
  }
}

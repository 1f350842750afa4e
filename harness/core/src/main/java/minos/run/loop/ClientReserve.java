package minos.run.loop;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import minos.history.Op;

/**
 * Keeps some clients available while the others hang. When the leader is partitioned, requests
 * forwarded to it hang. Soon all clients would be stuck, and the new leader would get no requests
 * until they time out. So a third of the clients is held back, and their requests are spread over
 * the timeout. Used on the run's event loop.
 */
final class ClientReserve {
  private static final int RESERVED_ONE_IN = 3;

  private final int clientCount;
  private final long timeoutNanos;
  private final MedianLatency latency = new MedianLatency();

  /** The start time of each pending operation by its index, the oldest first. */
  private final SequencedMap<Long, Long> pendingStartTimes = new LinkedHashMap<>();

  /** The index of the latest operation; once it completes, the next operation need not wait. */
  private long latestIndex = -1;

  ClientReserve(int clientCount, long timeoutNanos) {
    this.clientCount = clientCount;
    this.timeoutNanos = timeoutNanos;
  }

  void recordStart(Op invocation) {
    pendingStartTimes.put(invocation.index(), invocation.time());
    latestIndex = invocation.index();
  }

  void recordCompletion(Op invocation, Op.Type outcome, long nanos) {
    pendingStartTimes.remove(invocation.index());
    if (outcome == Op.Type.OK) {
      latency.add(nanos - invocation.time());
    }
  }

  /** Lets the next operation begin at once, because there is a new leader to ask. */
  void release() {
    latestIndex = -1;
  }

  /**
   * When the next operation may begin; the time can become earlier if a pending operation
   * completes.
   */
  long dueNanos(long nanos) {
    int idleClients = clientCount - pendingStartTimes.size();
    Long latestStart = pendingStartTimes.get(latestIndex);
    if (latestStart == null
        || idleClients > clientCount / RESERVED_ONE_IN
        || !areHalfOverdue(nanos)) {
      return nanos;
    }
    long firstTimeout = pendingStartTimes.firstEntry().getValue() + timeoutNanos;
    return latestStart + (firstTimeout - latestStart) / (idleClients + 1);
  }

  /** Tells a hang from full load, where all clients are also busy, but only briefly. */
  private boolean areHalfOverdue(long nanos) {
    return pendingStartTimes.values().stream()
        .skip(clientCount / 2)
        .findFirst()
        .filter(startNanos -> latency.isOverdue(nanos - startNanos))
        .isPresent();
  }
}

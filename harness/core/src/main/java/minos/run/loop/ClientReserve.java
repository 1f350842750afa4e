package minos.run.loop;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import minos.history.Op;

/**
 * Keeps some clients available while the others hang. Requests to a partitioned leader hang, and
 * could block every client until the timeout. The new leader would then get no requests. So a third
 * of the clients are held back, and released one by one over the timeout. Used on the run's event
 * loop.
 */
final class ClientReserve {
  private static final int RESERVED_ONE_IN = 3;
  private static final long NO_OPERATION = -1;

  private final int clientCount;
  private final long timeoutNanos;
  private final MedianLatency latency = new MedianLatency();

  /** The start time of each pending operation by its index, the oldest first. */
  private final SequencedMap<Long, Long> pendingStartTimes = new LinkedHashMap<>();

  /** The index of the latest operation; once it completes, the next operation need not wait. */
  private long latestIndex = NO_OPERATION;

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
  void allowNextOperationAtOnce() {
    latestIndex = NO_OPERATION;
  }

  /**
   * When the next operation may begin; the time can become earlier if a pending operation
   * completes.
   */
  long nextStartNanos(long nanos) {
    int idleClients = clientCount - pendingStartTimes.size();
    Long latestStart = pendingStartTimes.get(latestIndex);
    boolean isOnlyReserveIdle = idleClients <= clientCount / RESERVED_ONE_IN;
    if (latestStart == null || !isOnlyReserveIdle || !areMostClientsOverdue(nanos)) {
      return nanos;
    }
    // Spread the idle clients evenly over the time until the oldest operation times out.
    long firstTimeout = pendingStartTimes.firstEntry().getValue() + timeoutNanos;
    return latestStart + (firstTimeout - latestStart) / (idleClients + 1);
  }

  /** Distinguishes a hang from saturation, where all clients are busy but each request is fast. */
  private boolean areMostClientsOverdue(long nowNanos) {
    // The oldest come first, so if the operation at position clientCount / 2 is overdue, so are
    // all before it: more than half of the clients.
    return pendingStartTimes.values().stream()
        .skip(clientCount / 2)
        .findFirst()
        .filter(startNanos -> latency.isOverdue(nowNanos - startNanos))
        .isPresent();
  }
}

package minos.raft;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * A leader's view of one follower: nextIndex, matchIndex and the batches in flight. The leader
 * streams batches, limited by a window of unacknowledged bytes. After a rejection, it probes with
 * empty AppendEntries requests for the last matching entry, and resumes from there.
 *
 * <p>The leader numbers its rounds of heartbeats, and each reply echoes the round of its request.
 */
final class FollowerProgress {
  private record Batch(long lastIndex, long bytes) {}

  /** Batches that are not acknowledged yet. */
  private final Deque<Batch> inFlight = new ArrayDeque<>();

  private long bytesInFlight;
  private long nextIndex;
  private long matchIndex;

  /** The leader's heartbeat round when {@link #matchIndex} last increased. */
  private long roundAtLastAck;

  private long newestConfirmedRound;
  private long lastHeardNanos;
  private long lastHeartbeatNanos;
  private boolean probing;
  private long incarnation = Member.UNKNOWN_INCARNATION;

  /**
   * Starts tracking a follower.
   *
   * @param nextIndex the index of the first entry to send
   */
  FollowerProgress(long nextIndex, long nowNanos) {
    this.nextIndex = nextIndex;
    this.lastHeardNanos = nowNanos;
    this.lastHeartbeatNanos = nowNanos;
  }

  long nextIndex() {
    return nextIndex;
  }

  /** The highest index known to be durable on the follower. */
  long matchIndex() {
    return matchIndex;
  }

  /** The newest heartbeat round that the follower has acknowledged. */
  long confirmedRound() {
    return newestConfirmedRound;
  }

  long lastHeardNanos() {
    return lastHeardNanos;
  }

  /** When the leader last sent the follower a message that counts as a heartbeat. */
  long lastHeartbeatNanos() {
    return lastHeartbeatNanos;
  }

  void onHeartbeatSent(long nowNanos) {
    lastHeartbeatNanos = nowNanos;
  }

  /**
   * The follower's incarnation (disk id), from its first reply. Replies from other incarnations are
   * ignored.
   */
  long incarnation() {
    return incarnation;
  }

  void setIncarnation(long claimed) {
    incarnation = claimed;
  }

  /**
   * Whether the leader may send another batch without waiting for a reply. If not, entries
   * accumulate into one larger batch.
   */
  boolean maySend(long windowBytes) {
    return !probing && bytesInFlight < windowBytes;
  }

  /**
   * Records that a batch up to this index was sent.
   *
   * @param bytes the size of the batch's entries
   */
  void onBatchSent(long lastIndex, long bytes) {
    Assertion.that(!probing, "a probe must not contain entries");
    Assertion.atLeast(lastIndex, nextIndex, "a batch must begin after the entries already sent");
    inFlight.addLast(new Batch(lastIndex, bytes));
    bytesInFlight += bytes;
    nextIndex = lastIndex + 1;
  }

  void onReply(long nowNanos, long confirmedRound) {
    lastHeardNanos = nowNanos;
    newestConfirmedRound = Math.max(newestConfirmedRound, confirmedRound);
  }

  /**
   * Records that the follower's log matches up to {@code ackedIndex}; acks may arrive in any order.
   *
   * @param newMatchIndex the greater of matchIndex and {@code ackedIndex}, unless a deliberately
   *     planted bug changes that rule
   * @param newestRound the leader's current heartbeat round
   */
  void onAcknowledged(long ackedIndex, long newMatchIndex, long newestRound) {
    if (newMatchIndex > matchIndex) {
      roundAtLastAck = newestRound;
    }
    matchIndex = newMatchIndex;
    // A probe asks whether the follower has the entry before nextIndex.
    boolean confirmsProbe = probing && ackedIndex >= nextIndex - 1;
    if (confirmsProbe) {
      probing = false;
    }
    nextIndex = Math.max(nextIndex, matchIndex + 1);
    while (!inFlight.isEmpty() && inFlight.getFirst().lastIndex() <= matchIndex) {
      bytesInFlight -= inFlight.removeFirst().bytes();
    }
    Assertion.above(nextIndex, matchIndex, "nextIndex must be greater than matchIndex");
  }

  /**
   * Handles a rejected request by lowering nextIndex.
   *
   * @param hintIndex the highest index at which the logs may match; ignored unless it lowers
   *     nextIndex
   * @return whether the leader must send a probe; false for a late or repeated rejection
   */
  boolean onRejected(long hintIndex) {
    boolean lowersNextIndex = hintIndex < nextIndex - 1;
    if (!lowersNextIndex) {
      return false;
    }
    probeFrom(hintIndex + 1);
    return true;
  }

  /** Resumes sending batches; the reply to the next one shows whether the logs match. */
  void endProbing() {
    probing = false;
  }

  /** Whether the given round began after matchIndex last increased. */
  boolean isRoundAfterLastAck(long heartbeatRound) {
    return heartbeatRound > roundAtLastAck;
  }

  /** Records that the follower's disk has lost acknowledged entries after this index. */
  void onEntriesLost(long lastKeptIndex) {
    matchIndex = Math.min(matchIndex, lastKeptIndex);
  }

  /**
   * Starts probing a silent follower, since sent batches may be lost.
   *
   * @param lastCompactedIndex the leader's last compacted index. Probing starts after it, because a
   *     lower nextIndex would trigger a snapshot transfer, and silence does not prove that one is
   *     needed
   */
  void onUnresponsive(long lastCompactedIndex) {
    probeFrom(Math.max(matchIndex, lastCompactedIndex) + 1);
  }

  private void probeFrom(long index) {
    Assertion.above(index, matchIndex, "a probe must begin after matchIndex");
    nextIndex = Math.min(nextIndex, index);
    probing = true;
    inFlight.clear();
    bytesInFlight = 0;
  }
}

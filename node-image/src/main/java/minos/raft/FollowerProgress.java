package minos.raft;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * What a leader knows about one follower: nextIndex, matchIndex and the batches in flight. The
 * leader streams batches, up to a window of unacknowledged bytes, until one is rejected; then it
 * probes for the last entry on which the logs agree, and streams on from there.
 */
final class FollowerProgress {
  private record Batch(long lastIndex, long bytes) {}

  /** Batches that are not acknowledged yet. */
  private final Deque<Batch> inFlight = new ArrayDeque<>();

  private long bytesInFlight;
  private long next;
  private long match;

  /** The leader's newest read round when {@link #match} last increased. */
  private long matchRound;

  private long round;
  private long lastHeardNanos;
  private long lastHeartbeatNanos;
  private boolean probing;
  private long incarnation = Member.UNKNOWN;

  /**
   * @param next index of the first entry to send
   */
  FollowerProgress(long next, long nowNanos) {
    this.next = next;
    this.lastHeardNanos = nowNanos;
    this.lastHeartbeatNanos = nowNanos;
  }

  long next() {
    return next;
  }

  /** The highest index known to be durable on the follower. */
  long match() {
    return match;
  }

  /** The number of the newest read round that the follower has confirmed. */
  long round() {
    return round;
  }

  long lastHeardNanos() {
    return lastHeardNanos;
  }

  /** When the leader last sent the follower a message that counts as a heartbeat. */
  long lastHeartbeatNanos() {
    return lastHeartbeatNanos;
  }

  void heartbeatSent(long nowNanos) {
    lastHeartbeatNanos = nowNanos;
  }

  /**
   * The incarnation of the follower that answered this leader first; answers of other incarnations
   * are ignored.
   */
  long incarnation() {
    return incarnation;
  }

  void incarnationKnown(long claimed) {
    incarnation = claimed;
  }

  /**
   * Whether the leader may send another batch before it gets an answer. If not, entries gather and
   * leave later as one larger batch.
   */
  boolean maySend(long windowBytes) {
    return !probing && bytesInFlight < windowBytes;
  }

  /**
   * @param bytes of the batch's entries
   */
  void sentUpTo(long lastIndex, long bytes) {
    Assertion.that(!probing, "a probe must not contain entries");
    Assertion.atLeast(lastIndex, next, "a batch must begin after the entries already sent");
    inFlight.addLast(new Batch(lastIndex, bytes));
    bytesInFlight += bytes;
    next = lastIndex + 1;
  }

  void heard(long nowNanos, long confirmedRound) {
    lastHeardNanos = nowNanos;
    round = Math.max(round, confirmedRound);
  }

  /**
   * Records that the follower's log is equal up to {@code index}; acknowledgements may arrive in
   * any order.
   *
   * @param known the new matchIndex
   * @param newestRound that the leader has begun
   */
  void acknowledged(long index, long known, long newestRound) {
    if (known > match) {
      matchRound = newestRound;
    }
    match = known;
    if (probing && index >= next - 1) {
      probing = false;
    }
    next = Math.max(next, match + 1);
    while (!inFlight.isEmpty() && inFlight.getFirst().lastIndex() <= match) {
      bytesInFlight -= inFlight.removeFirst().bytes();
    }
    Assertion.above(next, match, "nextIndex must be greater than matchIndex");
  }

  /**
   * Handles a rejected request: chooses an earlier entry to try next.
   *
   * @param agreed highest index up to which the logs may agree; a late rejection names one that was
   *     sent already
   * @return whether a probe must answer it; false for a late or repeated rejection
   */
  boolean rejected(long agreed) {
    if (agreed >= next - 1) {
      return false;
    }
    probeFrom(agreed + 1);
    return true;
  }

  /** Ends probing: the next batch serves as the probe. */
  void endProbing() {
    probing = false;
  }

  /** Whether a message of {@code laterRound} was sent after the last acknowledgement arrived. */
  boolean isAfterLastMatch(long laterRound) {
    return laterRound > matchRound;
  }

  /** Records that the follower's disk has lost acknowledged entries after this index. */
  void lost(long kept) {
    match = Math.min(match, kept);
  }

  /**
   * Records that the follower does not answer, so that sent batches may be lost; starts probing.
   *
   * @param base the last entry that is no longer in the leader's log; only a rejection proves that
   *     the follower lacks it
   */
  void notAnswering(long base) {
    probeFrom(Math.max(match, base) + 1);
  }

  private void probeFrom(long index) {
    Assertion.above(index, match, "a probe must begin after matchIndex");
    next = Math.min(next, index);
    probing = true;
    inFlight.clear();
    bytesInFlight = 0;
  }
}

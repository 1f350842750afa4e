package minos.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The reads waiting for a heartbeat round to confirm leadership. A round confirms only reads that
 * arrived before it began; later reads wait for the next.
 */
final class PendingReads {
  /** The origin of a read. */
  sealed interface Reader {
    /** A client of the leader. */
    record Local(long request) implements Reader {}

    /**
     * A peer, on behalf of its clients.
     *
     * @param id the peer's request id
     */
    record Remote(NodeId server, long id) implements Reader {}
  }

  private final Deque<Reader> queued = new ArrayDeque<>();
  private List<Reader> activeReads = List.of();
  private long newestRound;
  private long activeRound;
  private long readIndex;

  void add(Reader reader) {
    queued.addLast(reader);
  }

  /** Whether any reads are queued for a round. */
  boolean hasQueued() {
    return !queued.isEmpty();
  }

  boolean mayBeginRound() {
    return activeReads.isEmpty() && !queued.isEmpty();
  }

  boolean hasActiveRound() {
    return !activeReads.isEmpty();
  }

  /**
   * Begins a round for all waiting reads.
   *
   * @param commitIndex becomes the read index; it covers every operation that was already answered
   */
  void beginRound(long commitIndex) {
    Assertion.that(mayBeginRound(), "only one round of heartbeats for reads may be in progress");
    activeRound = ++newestRound;
    readIndex = commitIndex;
    activeReads = drainQueued();
  }

  /** Begins a round without reads, to renew the lease or detect a follower's lost entries. */
  void beginRoundWithoutReads() {
    newestRound++;
  }

  /** The number of the newest round, unique within the leader's term; 0 before the first. */
  long newestRound() {
    return newestRound;
  }

  /** The number of the round that must be confirmed before reads can be answered. */
  long activeRound() {
    return activeRound;
  }

  /** The read index of the active round. */
  long readIndex() {
    return readIndex;
  }

  /** Ends the active round, which a majority has confirmed, and returns its reads. */
  List<Reader> endRound() {
    Assertion.that(hasActiveRound(), "a confirmed read round must be in progress");
    List<Reader> confirmed = activeReads;
    activeReads = List.of();
    return confirmed;
  }

  /** Removes and returns the reads queued for the next round. */
  List<Reader> drainQueued() {
    List<Reader> drained = List.copyOf(queued);
    queued.clear();
    return drained;
  }

  void rejectAll(Consumer<Reader> reject) {
    activeReads.forEach(reject);
    queued.forEach(reject);
    activeReads = List.of();
    queued.clear();
  }
}

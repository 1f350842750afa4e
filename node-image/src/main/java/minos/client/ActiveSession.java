package minos.client;

import java.util.TreeSet;
import minos.raft.Assertion;

/**
 * Assigns a unique sequence number to each change (write) in a client session, and tracks which may
 * still be retried.
 */
final class ActiveSession {
  /**
   * The maximum span of unacknowledged sequence numbers; the store keeps only this many replies.
   */
  static final int WINDOW_SIZE = 1_000;

  private final long id;
  private final TreeSet<Long> outstanding = new TreeSet<>();
  private long lastSequence;

  ActiveSession(long id) {
    Assertion.that(id > 0, "the id of a session must be a log index");
    this.id = id;
  }

  long id() {
    return id;
  }

  /** Whether the window has room for another sequence number. */
  boolean hasFreeSequenceNumber() {
    return lastSequence - acknowledgedUpTo() < WINDOW_SIZE;
  }

  long allocateSequenceNumber() {
    Assertion.that(hasFreeSequenceNumber(), "too many changes in this session have no outcome yet");
    outstanding.add(++lastSequence);
    return lastSequence;
  }

  /** Marks a change as finished or abandoned, so that the store may drop its cached reply. */
  void release(long sequence) {
    outstanding.remove(sequence);
  }

  /**
   * The low-water mark: all changes up to this sequence number are finished, so the store may drop
   * their replies.
   */
  long acknowledgedUpTo() {
    return outstanding.isEmpty() ? lastSequence : outstanding.first() - 1;
  }
}

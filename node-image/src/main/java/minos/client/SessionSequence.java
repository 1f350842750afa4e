package minos.client;

import java.util.TreeSet;
import minos.raft.Assertion;

/**
 * Assigns the sequence numbers of a client's session, and records which changes may still be
 * retried. No number is ever used for two changes.
 */
final class SessionSequence {
  /**
   * The maximum span of unacknowledged sequence numbers; the store keeps only this many replies.
   */
  static final int WINDOW = 1_000;

  private final long id;
  private final TreeSet<Long> outstanding = new TreeSet<>();
  private long lastSequence;

  SessionSequence(long id) {
    Assertion.that(id > 0, "the id of a session must be a log index");
    this.id = id;
  }

  long id() {
    return id;
  }

  /** Whether the window allows another number. */
  boolean hasFreeNumber() {
    return lastSequence - acknowledged() < WINDOW;
  }

  long allocateNumber() {
    Assertion.that(hasFreeNumber(), "too many changes in this session have no outcome yet");
    outstanding.add(++lastSequence);
    return lastSequence;
  }

  /**
   * Records that a change has an outcome or will not be retried, so that the store may forget its
   * reply.
   */
  void release(long sequence) {
    outstanding.remove(sequence);
  }

  /**
   * The number up to which all changes have an outcome, so that the store may forget their replies.
   */
  long acknowledged() {
    return outstanding.isEmpty() ? lastSequence : outstanding.first() - 1;
  }
}

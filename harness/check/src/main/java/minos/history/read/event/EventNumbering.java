package minos.history.read.event;

import minos.history.Op;

/** Assigns indices and times to events that have none, and corrects times that go back. */
public final class EventNumbering {
  /** The number that stands for a missing time. */
  public static final long UNTOLD = -1;

  /**
   * How far times may go back without a warning: recorders read the clock a little before they
   * write an event, so another event may come in between.
   */
  private static final long BACKWARDS_TOLERATED = 10_000_000;

  private long lastIndex = -1;
  private long lastTime = -1;

  /** The most by which a time was earlier than one before it. */
  private long backwardsMax;

  /** Notes that the history has a further event. */
  public void advanceTo(long index, long time) {
    lastIndex = index;
    lastTime = time;
  }

  /** Whether an op may be the next one, as far as its index and time tell. */
  boolean isInOrder(Op op) {
    return op.index() > lastIndex && op.time() >= lastTime;
  }

  /** Returns the index for an op without one. */
  public long nextIndex() {
    return lastIndex + 1;
  }

  /** Returns the time for an op without one. */
  public long nextTime() {
    return lastTime + 1;
  }

  /**
   * Returns the time for the next event: at least that of the last event, or one more than that if
   * the time is missing.
   *
   * @param told time of the event, or {@link #UNTOLD}
   */
  public long timeFrom(long told) {
    if (told == UNTOLD) {
      return nextTime();
    }
    backwardsMax = Math.max(backwardsMax, lastTime - told);
    return Math.max(told, lastTime);
  }

  /**
   * Like {@link #timeFrom}, but keeps a time that is much too early, so that its op is rejected.
   */
  public long orderedTimeFrom(long told) {
    return told < lastTime - BACKWARDS_TOLERATED ? told : timeFrom(told);
  }

  /** How far times went back, in milliseconds; 0 if not more than usual. */
  public long backwardsMillis() {
    return backwardsMax > BACKWARDS_TOLERATED ? backwardsMax / 1_000_000 : 0;
  }
}

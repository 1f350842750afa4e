package minos.history.read.event;

import minos.history.Op;

/** Fills in missing event indices and times, and keeps times monotonic. */
public final class EventNumbering {
  /** The sentinel for a missing time. */
  public static final long NO_TIME = -1;

  /**
   * The largest backward time jump that causes no warning. Small jumps are normal, since recorders
   * read the clock before they write the event.
   */
  private static final long BACKWARDS_TOLERANCE_NANOS = 10_000_000;

  private long lastIndex = -1;
  private long lastTime = -1;

  /** The largest backward jump in time so far. */
  private long maxBackwardsNanos;

  /** Records the latest event's index and time. */
  public void advanceTo(long index, long time) {
    lastIndex = index;
    lastTime = time;
  }

  /** Whether the op's index and time may follow the last event's. */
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
   * Raises a time to the last event's time if it is earlier; returns {@link #nextTime} if it is
   * missing.
   *
   * @param recordedTime the event's time, or {@link #NO_TIME}
   */
  public long clampTime(long recordedTime) {
    if (recordedTime == NO_TIME) {
      return nextTime();
    }
    maxBackwardsNanos = Math.max(maxBackwardsNanos, lastTime - recordedTime);
    return Math.max(recordedTime, lastTime);
  }

  /**
   * Like {@link #clampTime}, but a time that goes back by more than the tolerance is returned
   * unchanged, so that its op is rejected.
   */
  public long clampWithinTolerance(long recordedTime) {
    return recordedTime < lastTime - BACKWARDS_TOLERANCE_NANOS
        ? recordedTime
        : clampTime(recordedTime);
  }

  /** How far times went back, in milliseconds; 0 if within the tolerance. */
  public long maxBackwardsMillis() {
    return maxBackwardsNanos > BACKWARDS_TOLERANCE_NANOS ? maxBackwardsNanos / 1_000_000 : 0;
  }
}

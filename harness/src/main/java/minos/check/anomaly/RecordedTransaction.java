package minos.check.anomaly;

import java.util.List;

/**
 * A transaction as its client recorded it.
 *
 * @param number from 0, in order of invocation
 * @param invoked its place among all events
 * @param completed likewise; {@link #NEVER} unless it committed
 * @param steps with results if it committed; otherwise only its writes
 */
record RecordedTransaction(
    int number, Fate fate, int process, int invoked, int completed, List<MicroOp> steps) {

  static final int NEVER = Integer.MAX_VALUE;

  enum Fate {
    COMMITTED,
    ABORTED,
    UNKNOWN
  }

  boolean isCommitted() {
    return fate == Fate.COMMITTED;
  }

  boolean isAborted() {
    return fate == Fate.ABORTED;
  }
}

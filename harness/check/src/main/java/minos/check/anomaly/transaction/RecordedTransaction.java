package minos.check.anomaly.transaction;

import java.util.List;

/**
 * A transaction as its client recorded it.
 *
 * @param number from 0, in order of invocation
 * @param invokedAt the position of its invocation among all events
 * @param completedAt the position of its completion; {@link #NEVER} unless it committed
 * @param steps its reads, with their results, and its writes, if it committed; otherwise only its
 *     writes
 */
public record RecordedTransaction(
    int number,
    boolean isCommitted,
    boolean isAborted,
    int process,
    int invokedAt,
    int completedAt,
    List<MicroOp> steps) {
  public static final int NEVER = Integer.MAX_VALUE;
}

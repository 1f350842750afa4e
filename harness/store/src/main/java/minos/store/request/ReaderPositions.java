package minos.store.request;

import java.util.Map;
import minos.generate.Generator.Invocation;
import minos.history.Op;

/**
 * The workloads whose readers have positions, which Minos keeps for them, so that a store gets
 * plain requests.
 */
public final class ReaderPositions {
  public static final String LOGS = "kafka";
  public static final String LOG_TRANSACTIONS = "kafka-txn";
  public static final String WATCHES = "watch";

  private ReaderPositions() {}

  /** An example of what the store gets for an operation of a workload. */
  public static Op sent(Op op, String workload) {
    if ((workload.equals(LOGS) || workload.equals(LOG_TRANSACTIONS))
        && !op.f().startsWith("send")) {
      return poll(op, Map.of("0", 0L));
    }
    return workload.equals(WATCHES) && op.f().startsWith("watch") ? watch(op, 0) : op;
  }

  /**
   * @param offsets of the first wanted message, by log
   */
  public static Op poll(Op cause, Map<String, Long> offsets) {
    return like(cause, "poll", offsets);
  }

  /**
   * @param after the revision of the last change that is not wanted
   */
  public static Op watch(Op cause, long after) {
    return like(cause, "watch", after);
  }

  private static Op like(Op cause, String f, Object value) {
    return new Invocation(f, null, value, cause.extra())
        .op(cause.index(), cause.time(), cause.process());
  }
}

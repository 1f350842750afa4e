package minos.store.request;

import java.util.Map;
import minos.generate.Generator.Invocation;
import minos.history.Op;

/**
 * Builds requests for workloads that read from an offset or revision. Minos tracks these positions,
 * so that requests are stateless.
 */
public final class OffsetRequests {
  public static final String LOG_WORKLOAD = "kafka";
  public static final String LOG_TXN_WORKLOAD = "kafka-txn";
  public static final String WATCH_WORKLOAD = "watch";

  private OffsetRequests() {}

  /** An example request for an operation; a poll or watch starts from position 0. */
  public static Op exampleRequest(Op op, String workload) {
    boolean isLogWorkload = workload.equals(LOG_WORKLOAD) || workload.equals(LOG_TXN_WORKLOAD);
    if (isLogWorkload && !op.f().startsWith("send")) {
      return poll(op, /* offsets= */ Map.of("0", 0L));
    }
    return workload.equals(WATCH_WORKLOAD) && op.f().startsWith("watch")
        ? watch(op, /* afterRevision= */ 0)
        : op;
  }

  /**
   * Creates a poll request for an operation.
   *
   * @param offsets the offset of the first wanted message, by log
   */
  public static Op poll(Op original, Map<String, Long> offsets) {
    return derivedOp(original, "poll", offsets);
  }

  /**
   * Creates a watch request for an operation.
   *
   * @param afterRevision only changes after this revision are wanted
   */
  public static Op watch(Op original, long afterRevision) {
    return derivedOp(original, "watch", afterRevision);
  }

  private static Op derivedOp(Op original, String f, Object value) {
    return new Invocation(f, /* key= */ null, value, original.extra())
        .op(original.index(), original.time(), original.process());
  }
}

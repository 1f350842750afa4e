package minos.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Whether an operation reads or writes. Unknown operations, such as from a user's workload, are
 * assumed to do both.
 *
 * @param reads whether the result reveals the state of the objects
 * @param mayWrite whether the operation may change the objects
 */
public record OperationEffect(boolean reads, boolean mayWrite) {
  /** The placeholder key for operations that have no key. */
  public static final Object NO_KEY = "";

  private static final OperationEffect READ =
      new OperationEffect(/* reads= */ true, /* mayWrite= */ false);
  private static final OperationEffect WRITE =
      new OperationEffect(/* reads= */ false, /* mayWrite= */ true);
  private static final OperationEffect BOTH =
      new OperationEffect(/* reads= */ true, /* mayWrite= */ true);

  public static OperationEffect of(String f, @Nullable Object value) {
    return switch (f) {
      case "read", "get", "read-all", "poll", "poll-all", "assign", "range", "watch", "watch-all" ->
          READ;
      case "compact", "send-abort" ->
          new OperationEffect(/* reads= */ false, /* mayWrite= */ false);
      case "write",
          "put",
          "add",
          "append",
          "enqueue",
          "delete",
          "broadcast",
          "send",
          "send-commit" ->
          WRITE;
      case "txn" -> isConditionalTxn(value) ? BOTH : ofTransaction(steps(value));
      default -> BOTH;
    };
  }

  /** A transaction of etcd is a map with if, then and else, instead of a list of steps. */
  private static boolean isConditionalTxn(@Nullable Object value) {
    return value instanceof Map;
  }

  private static OperationEffect ofTransaction(List<List<?>> steps) {
    long readCount = steps.stream().filter(OperationEffect::isRead).count();
    if (readCount == steps.size()) {
      return READ;
    }
    return readCount == 0 ? WRITE : BOTH;
  }

  /**
   * The keys that an operation accesses. Unless it is a transaction made of steps, that is just its
   * own key, or {@link #NO_KEY}.
   *
   * @param read for a transaction: true selects the keys that it reads, false those that it writes
   */
  public static List<Object> accessedKeys(Op op, boolean read) {
    if (!op.f().equals("txn") || isConditionalTxn(op.value())) {
      return List.of(Objects.requireNonNullElse(op.key(), NO_KEY));
    }
    return steps(op.value()).stream()
        .filter(step -> isRead(step) == read)
        .<Object>map(step -> Objects.requireNonNullElse(step.get(1), NO_KEY))
        .toList();
  }

  /**
   * The steps of a transaction, each with a function, a key and a value: {@code [append, 3, 1]}.
   */
  private static List<List<?>> steps(@Nullable Object value) {
    List<List<?>> steps = new ArrayList<>();
    if (value instanceof List<?> all) {
      for (Object each : all) {
        if (each instanceof List<?> step && step.size() > 1) {
          steps.add(step);
        }
      }
    }
    return steps;
  }

  private static boolean isRead(List<?> step) {
    return "r".equals(step.getFirst());
  }

  /**
   * Whether a healthy store accepts this write whatever the state of the object. A cas, in
   * contrast, may keep failing.
   */
  public static boolean isUnconditionalWrite(String f) {
    return switch (f) {
      case "write", "put", "add", "append", "enqueue" -> true;
      default -> false;
    };
  }
}

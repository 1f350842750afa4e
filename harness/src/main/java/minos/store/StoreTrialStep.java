package minos.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import minos.cluster.Client.Completion;
import minos.history.Op;
import minos.store.request.ClientProgramProtocol;
import minos.store.request.StoreOperation;
import org.jspecify.annotations.Nullable;

/**
 * An operation that {@code minos try} performs on a new store, with the expected outcome.
 *
 * @param object that a client program is told, where several kinds have the same operations
 * @param expected outcome
 * @param result expected value of one that is ok and returns any
 */
record StoreTrialStep(
    StoreOperation operation,
    String object,
    long key,
    @Nullable Object value,
    Op.Type expected,
    @Nullable Object result) {

  private static StoreTrialStep ok(
      StoreOperation operation, long key, @Nullable Object value, @Nullable Object result) {
    return new StoreTrialStep(operation, "", key, value, Op.Type.OK, result);
  }

  private StoreTrialStep of(String kind) {
    return new StoreTrialStep(operation, kind, key, value, expected, result);
  }

  /**
   * Returns a list with each operation at least once, and with reads that show the effects of
   * changes.
   */
  static List<StoreTrialStep> of(List<String> workloads, Set<StoreOperation> operations) {
    List<StoreTrialStep> steps = new ArrayList<>();
    if (workloads.contains("read-write")) {
      steps.addAll(register(operations));
    }
    if (workloads.contains("set")) {
      steps.add(ok(StoreOperation.ADD, 2, 5L, null).of("set"));
      steps.add(ok(StoreOperation.READ, 2, null, List.of(5L)).of("set"));
    }
    if (workloads.contains("list-append")) {
      steps.add(ok(StoreOperation.APPEND, 3, 5L, null).of("list"));
      steps.add(ok(StoreOperation.APPEND, 3, 6L, null).of("list"));
      steps.add(ok(StoreOperation.READ, 3, null, List.of(5L, 6L)).of("list"));
    }
    if (workloads.contains("queue")) {
      steps.add(ok(StoreOperation.DEQUEUE, 4, null, null).of("queue"));
      steps.add(ok(StoreOperation.ENQUEUE, 4, 5L, null).of("queue"));
      steps.add(ok(StoreOperation.ENQUEUE, 4, 6L, null).of("queue"));
      steps.add(ok(StoreOperation.DEQUEUE, 4, null, 5L).of("queue"));
    }
    if (workloads.contains("txn-list-append")) {
      List<Object> asked = List.of(List.of("append", 6L, 5L), Arrays.asList("r", 6L, null));
      List<Object> done = List.of(List.of("append", 6L, 5L), List.of("r", 6L, List.of(5L)));
      steps.add(ok(StoreOperation.TXN, 6, asked, done).of("list"));
    }
    if (workloads.contains("txn-rw-register")) {
      List<Object> asked = List.of(List.of("w", 7L, 5L), Arrays.asList("r", 7L, null));
      List<Object> done = List.of(List.of("w", 7L, 5L), List.of("r", 7L, 5L));
      steps.add(ok(StoreOperation.TXN, 7, asked, done).of("register"));
    }
    return steps;
  }

  private static List<StoreTrialStep> register(Set<StoreOperation> operations) {
    List<StoreTrialStep> steps =
        new ArrayList<>(
            List.of(
                ok(StoreOperation.READ, 1, null, null),
                ok(StoreOperation.WRITE, 1, 7L, null),
                ok(StoreOperation.READ, 1, null, 7L)));
    if (operations.contains(StoreOperation.CAS)) {
      steps.add(ok(StoreOperation.CAS, 1, List.of(7L, 8L), null));
      steps.add(new StoreTrialStep(StoreOperation.CAS, "", 1, List.of(7L, 9L), Op.Type.FAIL, null));
      steps.add(ok(StoreOperation.READ, 1, null, 8L));
    }
    if (operations.contains(StoreOperation.DELETE)) {
      steps.add(ok(StoreOperation.DELETE, 1, null, null));
      steps.add(ok(StoreOperation.READ, 1, null, null));
    }
    return steps;
  }

  Op op(long index) {
    return new Op(
        index,
        0,
        0,
        Op.Type.INVOKE,
        operation.word(),
        operation == StoreOperation.TXN ? null : key,
        value,
        object.isEmpty() ? Map.of() : Map.of("object", object));
  }

  /** Describes the expected answer if the actual one differs; otherwise empty. */
  String objection(Completion completion) {
    boolean returns = expected == Op.Type.OK && operation.returnsValue();
    if (completion.type() == expected && (!returns || Objects.equals(completion.value(), result))) {
      return "";
    }
    if (returns) {
      return "expected ok " + (result == null ? "nil" : ClientProgramProtocol.text(result));
    }
    return expected == Op.Type.OK ? "expected ok" : "expected fail: the key has another value";
  }

  /** Formats the operation: {@code cas 1 [7,8]}. */
  @Override
  public String toString() {
    return operation.word()
        + (operation == StoreOperation.TXN ? "" : " " + key)
        + (value == null ? "" : " " + ClientProgramProtocol.text(value));
  }
}

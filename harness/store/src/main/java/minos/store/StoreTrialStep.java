package minos.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.cluster.Client.Completion;
import minos.generate.Generator.Invocation;
import minos.history.Op;
import minos.store.client.RunKeys;
import minos.store.description.StoreWorkloads;
import minos.store.request.ClientProgramProtocol;
import minos.store.request.RequestDescription;
import minos.store.request.StoreOperations;
import org.jspecify.annotations.Nullable;

/**
 * An operation that {@code minos try} performs on a new store, with the expected outcome.
 *
 * @param expected outcomes
 * @param result expected value of one that is ok and returns any; {@link #ANY} if Minos cannot know
 *     it
 */
record StoreTrialStep(Op op, Set<Op.Type> expected, @Nullable Object result) {
  private static final Object ANY = new Object();

  /** A key that no other step uses. */
  private static final long PROBE_KEY = 9;

  static final StoreTrialStep PROBE_READ = ok("", "read", PROBE_KEY, null, ANY);

  /** A change that may be repeated until the cluster serves, without disturbing these steps. */
  static Optional<StoreTrialStep> probe(List<StoreTrialStep> steps) {
    return steps.stream()
        .filter(
            step -> !ANY.equals(step.result) && step.op.key() != null && step.op.value() != null)
        .map(StoreTrialStep::op)
        .map(op ->
            ok((String) op.extra().getOrDefault("object", ""), op.f(), PROBE_KEY, op.value(), ANY))
        .findFirst();
  }

  private static StoreTrialStep ok(
      String object, String f, long key, @Nullable Object value, @Nullable Object result) {
    return new StoreTrialStep(op(object, f, key, value), Set.of(Op.Type.OK), result);
  }

  private static Op op(String object, String f, long key, @Nullable Object value) {
    Map<String, Object> extra = object.isEmpty() ? Map.of() : Map.of("object", object);
    return new Invocation(f, f.equals("txn") ? null : key, value, extra).op(0, 0, 0);
  }

  /**
   * Returns a list with each operation at least once, and with reads that show the effects of
   * changes.
   */
  static List<StoreTrialStep> of(StoreWorkloads workloads) {
    List<StoreTrialStep> steps = new ArrayList<>();
    if (workloads.has("read-write")) {
      steps.addAll(register(workloads));
    }
    if (workloads.has("set")) {
      steps.add(ok("set", "add", 2, 5L, null));
      steps.add(ok("set", "read", 2, null, List.of(5L)));
    }
    if (workloads.has("list-append")) {
      steps.add(ok("list", "append", 3, 5L, null));
      steps.add(ok("list", "append", 3, 6L, null));
      steps.add(ok("list", "read", 3, null, List.of(5L, 6L)));
    }
    if (workloads.has("queue")) {
      steps.add(ok("queue", "dequeue", 4, null, null));
      steps.add(ok("queue", "enqueue", 4, 5L, null));
      steps.add(ok("queue", "enqueue", 4, 6L, null));
      steps.add(ok("queue", "dequeue", 4, null, 5L));
    }
    if (workloads.has("txn-list-append")) {
      List<Object> asked = List.of(List.of("append", 6L, 5L), Arrays.asList("r", 6L, null));
      List<Object> done = List.of(List.of("append", 6L, 5L), List.of("r", 6L, List.of(5L)));
      steps.add(ok("list", "txn", 6, asked, done));
    }
    if (workloads.has("txn-rw-register")) {
      List<Object> asked = List.of(List.of("w", 7L, 5L), Arrays.asList("r", 7L, null));
      List<Object> done = List.of(List.of("w", 7L, 5L), List.of("r", 7L, 5L));
      steps.add(ok("register", "txn", 7, asked, done));
    }
    // The operations of a client of Minos need no trial beyond that.
    if (workloads.store().clients().driver().isEmpty() || steps.isEmpty()) {
      workloads.names().forEach(workload -> addSamples(workloads, workload, steps));
    }
    return steps;
  }

  /** Adds one of each operation of a workload, if it has any with a name that no step has yet. */
  private static void addSamples(
      StoreWorkloads workloads, String workload, List<StoreTrialStep> steps) {
    List<Op> sample = workloads.operations(workload);
    Set<String> tried =
        steps.stream().map(step -> StoreOperations.name(step.op)).collect(Collectors.toSet());
    if (workloads.own(workload).isPresent()
        || !sample.stream().map(StoreOperations::name).allMatch(tried::contains)) {
      sample.forEach(op ->
          steps.add(
              new StoreTrialStep(
                  op,
                  StoreOperations.changes(op.f())
                          && (workloads.own(workload).isPresent()
                              || List.of("acquire", "release").contains(op.f()))
                      ? Set.of(Op.Type.OK, Op.Type.FAIL)
                      : Set.of(Op.Type.OK),
                  ANY)));
    }
  }

  private static List<StoreTrialStep> register(StoreWorkloads workloads) {
    RequestDescription read = workloads.store().clients().calls().get("read");
    Op.Type ofAbsent = read != null && read.hidesAbsence() ? Op.Type.FAIL : Op.Type.OK;
    StoreTrialStep absent = new StoreTrialStep(op("", "read", 1, null), Set.of(ofAbsent), null);
    List<StoreTrialStep> steps =
        new ArrayList<>(List.of(absent, ok("", "write", 1, 7L, null), ok("", "read", 1, null, 7L)));
    if (workloads.has("register")) {
      steps.add(ok("", "cas", 1, List.of(7L, 8L), null));
      steps.add(new StoreTrialStep(op("", "cas", 1, List.of(7L, 9L)), Set.of(Op.Type.FAIL), null));
      steps.add(ok("", "read", 1, null, 8L));
    }
    boolean deletes =
        workloads.store().clients().operations().contains("delete")
            && workloads.store().whyUnconfined(RunKeys.removal(1)).isEmpty();
    if (workloads.has("key-value") || deletes) {
      steps.add(ok("", "delete", 1, null, null));
      steps.add(absent);
    }
    return steps;
  }

  boolean returnsValue() {
    return StoreOperations.result(op) != StoreOperations.Result.NONE;
  }

  /** Describes the expected answer if the actual one differs; otherwise empty. */
  String objection(Completion completion) {
    boolean returns = expected.contains(Op.Type.OK) && returnsValue() && !ANY.equals(result);
    if (expected.contains(completion.type())
        && (!returns || Objects.equals(completion.value(), result))) {
      return "";
    }
    if (returns) {
      return "expected ok " + (result == null ? "nil" : ClientProgramProtocol.text(result));
    }
    return expected.contains(Op.Type.OK)
        ? "expected ok"
        : "expected fail: the key has another value";
  }

  /** Formats the operation: {@code cas 1 [7,8]}. */
  @Override
  public String toString() {
    return op.f()
        + (op.key() == null ? "" : " " + op.key())
        + (op.value() == null ? "" : " " + ClientProgramProtocol.text(op.value()));
  }
}

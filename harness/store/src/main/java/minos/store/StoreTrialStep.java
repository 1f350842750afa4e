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
 * @param expectedOutcomes the acceptable outcomes
 * @param expectedValue the expected value if the operation succeeds and returns one; {@link #ANY}
 *     if Minos cannot know it
 */
record StoreTrialStep(Op op, Set<Op.Type> expectedOutcomes, @Nullable Object expectedValue) {
  private static final Object ANY = new Object();

  /** A key that no other step uses. */
  private static final long PROBE_KEY = 9;

  static final StoreTrialStep PROBE_READ = expectOk("", "read", PROBE_KEY, null, ANY);

  /** Returns a write to {@link #PROBE_KEY}, which can be retried until the cluster is ready. */
  static Optional<StoreTrialStep> probe(List<StoreTrialStep> steps) {
    return steps.stream()
        .filter(step ->
            !ANY.equals(step.expectedValue) && step.op.key() != null && step.op.value() != null)
        .map(StoreTrialStep::op)
        .map(op ->
            expectOk(
                (String) op.extra().getOrDefault("object", ""), op.f(), PROBE_KEY, op.value(), ANY))
        .findFirst();
  }

  private static StoreTrialStep expectOk(
      String object, String f, long key, @Nullable Object value, @Nullable Object expectedValue) {
    return new StoreTrialStep(op(object, f, key, value), Set.of(Op.Type.OK), expectedValue);
  }

  private static Op op(String object, String f, long key, @Nullable Object value) {
    Map<String, Object> extra = object.isEmpty() ? Map.of() : Map.of("object", object);
    return new Invocation(f, f.equals("txn") ? null : key, value, extra).op(0, 0, 0);
  }

  /** Returns steps that cover each operation, with reads that verify the writes. */
  static List<StoreTrialStep> of(StoreWorkloads workloads) {
    List<StoreTrialStep> steps = new ArrayList<>();
    if (workloads.canRun("read-write")) {
      steps.addAll(registerSteps(workloads));
    }
    if (workloads.canRun("set")) {
      steps.add(expectOk("set", "add", 2, 5L, null));
      steps.add(expectOk("set", "read", 2, null, List.of(5L)));
    }
    if (workloads.canRun("list-append")) {
      steps.add(expectOk("list", "append", 3, 5L, null));
      steps.add(expectOk("list", "append", 3, 6L, null));
      steps.add(expectOk("list", "read", 3, null, List.of(5L, 6L)));
    }
    if (workloads.canRun("queue")) {
      steps.add(expectOk("queue", "dequeue", 4, null, null));
      steps.add(expectOk("queue", "enqueue", 4, 5L, null));
      steps.add(expectOk("queue", "enqueue", 4, 6L, null));
      steps.add(expectOk("queue", "dequeue", 4, null, 5L));
    }
    if (workloads.canRun("txn-list-append")) {
      List<Object> requested = List.of(List.of("append", 6L, 5L), Arrays.asList("r", 6L, null));
      List<Object> completed = List.of(List.of("append", 6L, 5L), List.of("r", 6L, List.of(5L)));
      steps.add(expectOk("list", "txn", 6, requested, completed));
    }
    if (workloads.canRun("txn-rw-register")) {
      List<Object> requested = List.of(List.of("w", 7L, 5L), Arrays.asList("r", 7L, null));
      List<Object> completed = List.of(List.of("w", 7L, 5L), List.of("r", 7L, 5L));
      steps.add(expectOk("register", "txn", 7, requested, completed));
    }
    // Built-in clients skip the remaining operations.
    if (workloads.store().clients().driver().isEmpty() || steps.isEmpty()) {
      workloads.runnableNames().forEach(workload -> addSamples(workloads, workload, steps));
    }
    return steps;
  }

  /**
   * Adds a step for each of the workload's operations. Skips built-in workloads that are already
   * covered.
   */
  private static void addSamples(
      StoreWorkloads workloads, String workload, List<StoreTrialStep> steps) {
    List<Op> sample = workloads.sampleOps(workload);
    Set<String> covered =
        steps.stream().map(step -> StoreOperations.name(step.op)).collect(Collectors.toSet());
    boolean isUserDefined = workloads.userDefined(workload).isPresent();
    if (!isUserDefined && sample.stream().map(StoreOperations::name).allMatch(covered::contains)) {
      return;
    }
    for (Op op : sample) {
      boolean isLockOp = List.of("acquire", "release").contains(op.f());
      boolean mayFail = StoreOperations.mayChangeState(op.f()) && (isUserDefined || isLockOp);
      Set<Op.Type> outcomes = mayFail ? Set.of(Op.Type.OK, Op.Type.FAIL) : Set.of(Op.Type.OK);
      steps.add(new StoreTrialStep(op, outcomes, ANY));
    }
  }

  private static List<StoreTrialStep> registerSteps(StoreWorkloads workloads) {
    RequestDescription read = workloads.store().clients().requests().get("read");
    Op.Type absentKeyOutcome = read != null && read.failsIfAbsent() ? Op.Type.FAIL : Op.Type.OK;
    StoreTrialStep absentKeyRead =
        new StoreTrialStep(op("", "read", 1, null), Set.of(absentKeyOutcome), null);
    List<StoreTrialStep> steps =
        new ArrayList<>(
            List.of(
                absentKeyRead,
                expectOk("", "write", 1, 7L, null),
                expectOk("", "read", 1, null, 7L)));
    if (workloads.canRun("register")) {
      steps.add(expectOk("", "cas", 1, List.of(7L, 8L), null));
      steps.add(new StoreTrialStep(op("", "cas", 1, List.of(7L, 9L)), Set.of(Op.Type.FAIL), null));
      steps.add(expectOk("", "read", 1, null, 8L));
    }
    boolean canDelete =
        workloads.store().clients().operations().contains("delete")
            && workloads.store().whyUnsafe(RunKeys.deleteOp(1)).isEmpty();
    if (workloads.canRun("key-value") || canDelete) {
      steps.add(expectOk("", "delete", 1, null, null));
      steps.add(absentKeyRead);
    }
    return steps;
  }

  boolean returnsValue() {
    return StoreOperations.resultKind(op) != StoreOperations.ResultKind.NONE;
  }

  /** Describes the expected answer if the actual one differs; otherwise empty. */
  String describeMismatch(Completion completion) {
    boolean checksValue =
        expectedOutcomes.contains(Op.Type.OK) && returnsValue() && !ANY.equals(expectedValue);
    if (expectedOutcomes.contains(completion.type())
        && (!checksValue || Objects.equals(completion.value(), expectedValue))) {
      return "";
    }
    if (checksValue) {
      return "expected ok "
          + (expectedValue == null ? "nil" : ClientProgramProtocol.toJson(expectedValue));
    }
    return expectedOutcomes.contains(Op.Type.OK)
        ? "expected ok"
        : "expected fail: the key has another value";
  }

  /** Formats the operation: {@code cas 1 [7,8]}. */
  @Override
  public String toString() {
    return op.f()
        + (op.key() == null ? "" : " " + op.key())
        + (op.value() == null ? "" : " " + ClientProgramProtocol.toJson(op.value()));
  }
}

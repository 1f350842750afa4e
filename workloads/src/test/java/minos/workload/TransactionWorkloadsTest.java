package minos.workload;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.anomaly.Isolation;
import minos.generate.Generator.Invocation;
import minos.history.History;
import minos.history.Op;
import minos.run.Workload;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("Transactions")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TransactionWorkloadsTest {
  private static final Workload.Options OPTIONS = new Workload.Options(3, 5, 7);
  private static final int COUNT = 400;

  static Stream<Workload> workloads() {
    return Stream.of(TransactionWorkloads.LIST_APPEND, TransactionWorkloads.RW_REGISTER);
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void never_write_the_same_value_to_a_key_twice(Workload workload) {
    Set<Object> written = new HashSet<>();
    for (Invocation txn : GeneratedOps.first(COUNT, 0, workload.generator(OPTIONS))) {
      for (Object step : steps(txn)) {
        List<?> parts = (List<?>) step;
        assertTrue(parts.getFirst().equals("r") || written.add(parts), step::toString);
      }
    }
    assertTrue(written.size() > COUNT / 2);
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void of_a_store_that_runs_one_after_the_other_are_valid(Workload workload) {
    assertEquals(Validity.VALID, verdict(workload, 1));
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void that_read_an_old_state_are_invalid(Workload workload) {
    assertEquals(Validity.INVALID, verdict(workload, 10));
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void that_read_an_old_state_are_valid_if_the_store_promises_no_more(Workload workload) {
    Isolation promised = Isolation.named("read-uncommitted").orElseThrow();

    assertEquals(Validity.VALID, verdict(workload, 10, promised));
  }

  /** The verdict on a store whose reads see only what was written up to the last refresh. */
  private static Validity verdict(Workload workload, int refresh) {
    return verdict(workload, refresh, Isolation.STRICT_SERIALIZABLE);
  }

  private static Validity verdict(Workload workload, int refresh, Isolation promised) {
    Map<Object, Object> state = new HashMap<>();
    Map<Object, Object> seen = Map.of();
    List<Op> history = new ArrayList<>();
    for (Invocation txn : GeneratedOps.first(COUNT, 0, workload.generator(OPTIONS))) {
      if (history.size() / 2 % refresh == 0) {
        seen = refresh == 1 ? state : Map.copyOf(state);
      }
      List<Object> done = new ArrayList<>();
      for (Object step : steps(txn)) {
        done.add(perform((List<?>) step, state, seen));
      }
      history.add(op(history.size(), Op.Type.INVOKE, txn.value()));
      history.add(op(history.size(), Op.Type.OK, done));
    }
    Budget budget = new Budget(Duration.ofMinutes(1), System::nanoTime);
    Workload.Options options =
        new Workload.Options(OPTIONS.keys(), OPTIONS.concurrency(), OPTIONS.seed(), promised);
    return workload.checker(options).check(new History(history), budget).validity();
  }

  private static List<@Nullable Object> perform(
      List<?> step, Map<Object, Object> state, Map<Object, Object> seen) {
    Object key = step.get(1);
    switch (String.valueOf(step.getFirst())) {
      case "r" -> {
        return Arrays.asList("r", key, seen.get(key));
      }
      case "append" ->
          state.merge(
              key,
              List.of(step.get(2)),
              (all, one) ->
                  Stream.concat(((List<?>) all).stream(), ((List<?>) one).stream()).toList());
      default -> state.put(key, step.get(2));
    }
    return Arrays.asList(step.toArray());
  }

  private static List<?> steps(Invocation txn) {
    return (List<?>) requireNonNull(txn.value());
  }

  private static Op op(long index, Op.Type type, @Nullable Object value) {
    return new Op(index, index, 0, type, "txn", null, value, Map.of());
  }
}

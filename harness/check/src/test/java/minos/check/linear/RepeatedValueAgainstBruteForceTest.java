package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.RandomHistories;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.calls.RegisterCalls;
import minos.check.calls.RegisterTransitions;
import minos.check.special.OrderFinder;
import minos.check.special.register.RepeatedValueAlgorithm;
import minos.history.Columns;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import minos.history.write.JsonLines;
import minos.model.KeyValue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@RandomHistories
@DisplayName("The algorithm for one repeated value, beside brute force")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class RepeatedValueAgainstBruteForceTest {
  private static final int HISTORIES = RandomHistories.Count.of(20_000);
  private static final KeyValue MODEL = new KeyValue();

  private int valid;
  private int invalid;

  @ParameterizedTest(name = "{0}, every {1}th value is the same")
  @CsvSource({
    "get get put delete, 1000",
    "get get put delete cas cas, 1000",
    "get get put cas cas, 3",
    "get put cas, 2",
    "get get put, 2",
  })
  void agrees_on_every_history(String operations, int same) {
    for (int seed = 0; seed < HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int calls = 2 + random.nextInt(10);
      History distinct = RandomHistory.unique(random, calls, operations.split(" ", -1));
      compare(new History(distinct.ops().stream().map(op -> merged(op, same)).toList()), seed);
    }

    assertTrue(valid > HISTORIES / 20, valid + " valid histories");
    assertTrue(invalid > HISTORIES / 100, invalid + " invalid histories");
  }

  /** Replaces every n-th value by 0. */
  private static Op merged(Op op, int same) {
    Object value =
        op.value() instanceof List<?> pair
            ? pair.stream().map(one -> merged(one, same)).toList()
            : merged(op.value(), same);
    return new Op(op.index(), op.time(), op.process(), op.type(), op.f(), null, value, op.extra());
  }

  private static @Nullable Object merged(@Nullable Object value, int same) {
    return value instanceof Long number && number % same == 0 ? (Object) 0L : value;
  }

  private void compare(History history, int seed) {
    RegisterCalls values =
        new CallsByObject(MODEL, Columns.of(history)).registerCalls(0).orElseThrow();
    Optional<OrderFinder> finder = RepeatedValueAlgorithm.of(values);
    if (finder.isPresent()) {
      boolean expected = BruteForce.isLinearizable(MODEL, history.operations());
      Optional<int[]> order = finder.get().order(values.calls().events().length - 1);

      assertEquals(expected, order.isPresent(), () -> "seed " + seed + "\n" + text(history));
      order.ifPresent(calls ->
          assertTrue(
              explains(values, calls),
              () -> "seed " + seed + " " + Arrays.toString(calls) + "\n" + text(history)));
      valid += expected ? 1 : 0;
      invalid += expected ? 0 : 1;
      if (!expected) {
        confirmFirst(history, values.calls(), finder.get(), seed);
      }
    }
  }

  /** Confirms that the first event for which there is no order shows that there is none. */
  private static void confirmFirst(History history, Calls calls, OrderFinder finder, int seed) {
    int first = 0;
    while (finder.order(first).isPresent()) {
      first++;
    }
    int event = calls.events()[first];
    long index = calls.operation(event >> 1).completion().orElseThrow().index();
    List<Operation> seen =
        new History(history.ops().subList(0, (int) index + 1))
            .operations().stream().filter(op -> !failsLater(history, op)).toList();

    assertEquals(1, event & 1, "a return shows it");
    assertFalse(
        BruteForce.isLinearizable(MODEL, seen),
        () -> "seed " + seed + " up to event " + index + "\n" + text(history));
    for (int later = first; later < calls.events().length; later++) {
      assertTrue(finder.order(later).isEmpty(), "seed " + seed + ", event " + later);
    }
  }

  private static boolean failsLater(History history, Operation operation) {
    return history.operations().stream()
        .anyMatch(whole -> whole.isFailed() && whole.invocation().equals(operation.invocation()));
  }

  /** Whether an order has all calls that returned, respects real time, and each finds its value. */
  private static boolean explains(RegisterCalls values, int[] order) {
    Calls calls = values.calls();
    BitSet done = new BitSet();
    int value = values.initial();
    int latestBegin = -1;
    for (int call : order) {
      boolean isLegal =
          !done.get(call)
              && latestBegin < calls.returned()[call]
              && (values.expected()[call] == RegisterTransitions.ANY
                  || values.expected()[call] == value);
      if (!isLegal) {
        return false;
      }
      done.set(call);
      latestBegin = Math.max(latestBegin, calls.invoked()[call]);
      value = values.written()[call] == RegisterTransitions.ANY ? value : values.written()[call];
    }
    for (int call = 0; call < calls.size(); call++) {
      if (!done.get(call) && !calls.isCrashed(call)) {
        return false;
      }
    }
    return true;
  }

  private static String text(History history) {
    return String.join("\n", history.ops().stream().map(JsonLines::line).toList());
  }
}

package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import minos.RandomHistories;
import minos.check.calls.Calls;
import minos.check.calls.CallsByObject;
import minos.check.special.OrderFinder;
import minos.check.special.lock.FencedLockAlgorithm;
import minos.history.Columns;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import minos.history.write.JsonLines;
import minos.model.Call;
import minos.model.FencedLock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@RandomHistories
@DisplayName("The algorithm for locks with fencing tokens, beside brute force")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class FencedLockAgainstBruteForceTest {
  private static final int HISTORIES = RandomHistories.Count.of(20_000);
  private static final int PROCESSES = 4;
  private static final FencedLock MODEL = new FencedLock();

  private int valid;
  private int invalid;
  private int undecided;

  /** A simulated lock, and what its clients see. */
  private static final class Recorder {
    final List<Op> ops = new ArrayList<>();
    final @Nullable Op[] open = new Op[PROCESSES];
    final @Nullable Object[] result = new Object[PROCESSES];
    final int[] ids = {0, 1, 2, 3};
    boolean isHeld;
    long token;

    Op add(int process, Op.Type type, String f, @Nullable Object value) {
      Op op = new Op(ops.size(), ops.size(), process, type, f, null, value, Map.of());
      ops.add(op);
      return op;
    }
  }

  @ParameterizedTest(name = "one call in {0} crashes")
  @ValueSource(ints = {1_000_000, 12, 4})
  void agrees_on_every_history(int crashes) {
    for (int seed = 0; seed < HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      compare(history(random, 2 + random.nextInt(10), crashes), "seed " + seed);
    }

    assertTrue(valid > HISTORIES / 5, valid + " valid histories");
    assertTrue(invalid > HISTORIES / 50, invalid + " invalid histories");
    assertTrue(undecided < HISTORIES / 1000, undecided + " left to the search");
  }

  private void compare(History history, String which) {
    CallsByObject layout = new CallsByObject(MODEL, Columns.of(history));
    Optional<OrderFinder> finder = FencedLockAlgorithm.of(layout.withoutCrashedReads(0, "read"));
    if (finder.isEmpty()) {
      undecided++;
      return;
    }
    boolean expected = BruteForce.isLinearizable(MODEL, history.operations());
    Calls calls = finder.get().calls();
    Optional<int[]> order = finder.get().order(calls.events().length - 1);

    assertEquals(expected, order.isPresent(), () -> which + "\n" + text(history));
    order.ifPresent(found ->
        assertTrue(
            explains(calls, found),
            () -> which + " " + Arrays.toString(found) + "\n" + text(history)));
    valid += expected ? 1 : 0;
    invalid += expected ? 0 : 1;
    for (int event = 0; event < calls.events().length; event++) {
      if (finder.get().order(event).isEmpty()) {
        assertEquals(1, calls.events()[event] & 1, "a return shows it");
        assertTrue(!expected, () -> which + "\n" + text(history));
        assertTrue(
            isImpossible(history, calls, event), which + " at " + event + "\n" + text(history));
        break;
      }
    }
  }

  /** Whether nothing explains the calls up to an event. */
  private static boolean isImpossible(History history, Calls calls, int event) {
    long end = calls.operation(calls.events()[event] >> 1).completion().orElseThrow().index();
    List<Operation> seen =
        new History(history.ops().subList(0, (int) end + 1))
            .operations().stream()
                .filter(op ->
                    history.operations().stream()
                        .noneMatch(
                            one -> one.isFailed() && one.invocation().equals(op.invocation())))
                .toList();
    return !BruteForce.isLinearizable(MODEL, seen);
  }

  private static boolean explains(Calls calls, int[] order) {
    FencedLock.State state = MODEL.initial();
    boolean[] done = new boolean[calls.size()];
    int latestBegin = -1;
    for (int call : order) {
      Operation operation = calls.operation(call);
      boolean isKnown = operation.isOk();
      Object result = isKnown ? operation.completion().orElseThrow().value() : null;
      Optional<FencedLock.State> next =
          MODEL.step(
              state, new Call(operation.f(), operation.invocation().value(), isKnown, result));
      if (next.isEmpty() || done[call] || latestBegin > calls.returned()[call]) {
        return false;
      }
      done[call] = true;
      latestBegin = Math.max(latestBegin, calls.invoked()[call]);
      state = next.get();
    }
    for (int call = 0; call < done.length; call++) {
      if (!done[call] && !calls.isCrashed(call)) {
        return false;
      }
    }
    return true;
  }

  private static History history(SplittableRandom random, int calls, int crashes) {
    Recorder recorder = new Recorder();
    int left = calls;
    while (left > 0 || Arrays.stream(recorder.open).anyMatch(op -> op != null)) {
      int process = random.nextInt(PROCESSES);
      Op op = recorder.open[process];
      if (op == null) {
        if (left-- > 0) {
          String f = List.of("acquire", "release", "read").get(random.nextInt(3));
          boolean isNamed = f.equals("release") && random.nextBoolean();
          @Nullable Object token = isNamed ? recorder.token + random.nextInt(2) : null;
          recorder.open[process] = recorder.add(recorder.ids[process], Op.Type.INVOKE, f, token);
          recorder.result[process] = "open";
        }
      } else if (random.nextInt(crashes) == 0) {
        recorder.open[process] = null;
        recorder.ids[process] += PROCESSES;
      } else if ("open".equals(recorder.result[process])) {
        apply(recorder, process, op);
      } else {
        boolean failed = "failed".equals(recorder.result[process]);
        @Nullable Object result =
            random.nextInt(3 * calls) == 0 ? lie(random, op) : recorder.result[process];
        recorder.add(
            recorder.ids[process],
            failed ? Op.Type.FAIL : Op.Type.OK,
            op.f(),
            failed ? op.value() : result);
        recorder.open[process] = null;
      }
    }
    return new History(recorder.ops);
  }

  private static @Nullable Object lie(SplittableRandom random, Op op) {
    return op.f().equals("release")
        ? op.value()
        : op.f().equals("read") && random.nextBoolean() ? null : (Object) (long) random.nextInt(5);
  }

  private static void apply(Recorder lock, int process, Op op) {
    boolean fits = op.value() == null || op.value().equals(lock.token);
    lock.result[process] =
        switch (op.f()) {
          case "read" -> lock.isHeld ? (Object) lock.token : null;
          case "acquire" -> lock.isHeld ? "failed" : (Object) (lock.token + 1);
          default -> lock.isHeld && fits ? op.value() : "failed";
        };
    if (!"failed".equals(lock.result[process]) && !op.f().equals("read")) {
      lock.isHeld = op.f().equals("acquire");
      lock.token += lock.isHeld ? 1 : 0;
    }
  }

  private static String text(History history) {
    return String.join("\n", history.ops().stream().map(JsonLines::line).toList());
  }
}

package minos.check.online;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import minos.check.Budget;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.linear.Linearizability;
import minos.check.online.ObjectMonitor.MonitorLimits;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import minos.history.write.JsonLines;
import minos.model.CasRegister;
import minos.model.FifoQueue;
import minos.model.GrowOnlySet;
import minos.model.ListAppend;
import minos.model.Model;
import minos.model.OneValue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("An object judged again and again by the algorithm made for it")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RecheckingObjectMonitorTest {
  private static final int HISTORIES = 1_000;
  private static final long MEMORY = 1 << 20;
  private static final Set<HistoryShape.Kind> LET_GO =
      EnumSet.complementOf(EnumSet.of(HistoryShape.Kind.SET));
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  /**
   * Whether an open addition to a set changes anything is only known when it returns, so a
   * contradiction may show later.
   */
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {
        "GROWING_TEXT",
        "TEXT",
        "STACK",
        "PRIORITY_QUEUE",
        "MAP"
      }) // live, these are searched
  @Tag("computing")
  void is_judged_as_the_whole_history_is_whatever_was_let_go(HistoryShape.Kind kind) {
    int[] seen = new int[2];
    long letGo = 0;
    for (int seed = 0; seed < HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<Op> ops = history(kind, random);
      ObjectMonitor gathered = following(kind.model(), 1 + random.nextInt(12));

      ops.forEach(gathered::accept);
      letGo += gathered.checkedEvents();
      gathered.close();

      Verdict whole = Linearizability.ofRecorded(kind.model()).check(new History(ops), AMPLE);
      String which = kind + " seed " + seed;
      Optional<Long> refused = gathered.violation().map(found -> index(found.refused()));
      boolean isAsLate = kind != HistoryShape.Kind.SET || refused.isEmpty();
      assertEquals(
          refused(whole),
          isAsLate ? refused : refused(whole).filter(first -> first <= refused.orElseThrow()),
          () -> which + ":\n" + text(ops));
      seen[whole.validity() == Validity.VALID ? 0 : 1]++;
    }

    assertTrue(seen[0] > HISTORIES / 10, () -> seen[0] + " are valid");
    assertTrue(seen[1] > HISTORIES / 10, () -> seen[1] + " are invalid");
    assertTrue(letGo > 10 * HISTORIES || !LET_GO.contains(kind), letGo + " events were let go");
  }

  private static Optional<Long> refused(Verdict whole) {
    return whole.validity() == Validity.VALID
        ? Optional.empty()
        : whole.parts().getFirst().counterexample().map(found -> index(found.refused()));
  }

  private static long index(Operation operation) {
    return operation.completion().orElseThrow().index();
  }

  /** Exchanges some results in every second history. */
  private static List<Op> history(HistoryShape.Kind kind, SplittableRandom random) {
    List<Op> ops = new ArrayList<>();
    HardHistoryGenerator.streamTo(
        HistoryShape.of(kind, 10 + random.nextInt(90), 2 + random.nextInt(8))
            .withCrashRate(random.nextInt(3) * 0.06)
            .withDistinctValues(kind == HistoryShape.Kind.GROWING_SET ? random.nextInt(2) * 6 : 0)
            .seed(random.nextLong()),
        ops::add);
    List<Integer> told =
        ops.stream()
            .filter(op -> op.type() == Op.Type.OK && op.value() != null)
            .filter(op -> List.of("read", "dequeue", "contains").contains(op.f()))
            .map(op -> (int) op.index())
            .toList();
    for (int lies = random.nextInt(3); lies > 0 && told.size() > 4; lies--) {
      int at = 4 + random.nextInt(told.size() - 4);
      exchange(ops, told.get(at), told.get(at - 1 - random.nextInt(4)));
    }
    return ops;
  }

  private static void exchange(List<Op> ops, int one, int other) {
    Op first = ops.get(one);
    if (first.f().equals("contains") && first.value() instanceof List<?> pair) {
      ops.set(one, with(first, List.of(pair.getFirst(), !(Boolean) pair.getLast())));
      return;
    }
    ops.set(one, with(first, ops.get(other).value()));
    ops.set(other, with(ops.get(other), first.value()));
  }

  private static Op with(Op op, @Nullable Object value) {
    return new Op(
        op.index(), op.time(), op.process(), op.type(), op.f(), op.key(), value, op.extra());
  }

  private static String text(List<Op> ops) {
    return String.join("\n", ops.stream().map(JsonLines::line).toList());
  }

  /** Registers are only rechecked when many operations are open at once. */
  private static ObjectMonitor following(Model<?> model, int eventsMin) {
    return model instanceof OneValue
        ? gathered(model, eventsMin)
        : new AdaptiveObjectMonitor(
            model, new MonitorLimits(configurations -> AMPLE, MEMORY, eventsMin));
  }

  private static RecheckingObjectMonitor gathered(Model<?> model, int eventsMin) {
    return new RecheckingObjectMonitor(
        DiscardedOperationEffects.none(model),
        new MonitorLimits(configurations -> AMPLE, MEMORY, eventsMin));
  }

  @Test
  void remembers_what_was_in_a_queue_while_one_began_that_found_nothing() {
    List<Op> ops = new ArrayList<>();
    enqueue(ops, 0, 1);
    invoke(ops, 5, "dequeue", null);
    enqueue(ops, 0, 2);
    dequeue(ops, 0, 1L);
    invoke(ops, 6, "dequeue", null);
    ok(ops, 5, "dequeue", null);
    assertRefused(Optional.empty(), ops);

    dequeue(ops, 1, 2L);

    assertRefused(Optional.of(10L), ops);
  }

  @Test
  void remembers_that_what_crashed_must_have_taken_what_was_in_a_queue() {
    List<Op> ops = new ArrayList<>();
    invoke(ops, 5, "dequeue", null);
    ops.add(op(ops.size(), 5, Op.Type.INFO, "dequeue", null));
    enqueue(ops, 0, 1);
    dequeue(ops, 1, null);
    assertRefused(Optional.empty(), ops);

    dequeue(ops, 1, 1L);

    assertRefused(Optional.of(7L), ops);
  }

  @Test
  void shows_a_read_of_what_grows_as_it_was_recorded() {
    List<Object> lost = List.of(1L, 3L);
    List<Object> swapped = List.of(2L, 1L, 3L);
    List<Object> replaced = List.of(1L, 2L, 4L);
    List<Object> more = List.of(1L, 2L, 3L, 9L);
    for (List<Object> wrong : List.of(lost, swapped, replaced, more)) {
      ObjectMonitor list = following(new ListAppend(), 1);
      List<Op> ops = new ArrayList<>();
      for (long value = 1; value <= 3; value++) {
        invoke(ops, 0, "append", value);
        ok(ops, 0, "append", value);
        invoke(ops, 0, "read", null);
        ok(ops, 0, "read", LongStream.rangeClosed(1, value).boxed().toList());
      }
      invoke(ops, 0, "read", null);
      ok(ops, 0, "read", wrong);

      ops.forEach(list::accept);

      Operation refused = list.violation().orElseThrow().refused();
      assertEquals(Optional.of(ops.getLast()), refused.completion());
      assertTrue(list.checkedEvents() >= 10, () -> list.checkedEvents() + " were let go");
    }
  }

  @Test
  void does_not_wait_for_what_adds_only_what_a_set_has() {
    ObjectMonitor set = following(new GrowOnlySet(), 100);
    List<Op> ops = new ArrayList<>();
    invoke(ops, 0, "add", 1L);
    ok(ops, 0, "add", 1L);
    invoke(ops, 0, "read", null);
    ok(ops, 0, "read", List.of(1L));
    invoke(ops, 5, "add", 1L);
    ops.forEach(set::accept);
    set.checkPending();
    int before = ops.size();
    ops.add(op(before, 5, Op.Type.INFO, "add", 1L));
    invoke(ops, 0, "add", 2L);
    ok(ops, 0, "add", 2L);
    invoke(ops, 0, "read", null);
    ok(ops, 0, "read", List.of(2L, 1L));

    ops.subList(before, ops.size()).forEach(set::accept);
    set.checkPending();

    assertEquals(ops.size(), set.checkedEvents());
  }

  @Test
  void finds_an_element_that_a_set_has_twice() {
    ObjectMonitor set = following(new GrowOnlySet(), 1);
    List<Op> ops = new ArrayList<>();
    invoke(ops, 0, "add", 1L);
    ok(ops, 0, "add", 1L);
    for (List<Long> found : List.of(List.of(1L), List.of(1L, 1L))) {
      invoke(ops, 0, "read", null);
      ok(ops, 0, "read", found);
    }

    ops.forEach(set::accept);
    set.close();

    assertEquals(5, index(set.violation().orElseThrow().refused()));
  }

  @Test
  void names_the_first_contradiction_though_a_later_one_is_seen_at_once() {
    ObjectMonitor list = following(new ListAppend(), 100);
    List<Op> ops = new ArrayList<>();
    invoke(ops, 0, "append", 1L);
    ok(ops, 0, "append", 1L);
    for (List<Long> found : List.of(List.of(1L), List.of(1L, 9L), List.<Long>of())) {
      invoke(ops, 0, "read", null);
      ok(ops, 0, "read", found);
    }

    ops.subList(0, 4).forEach(list::accept);
    list.checkPending();
    ops.subList(4, ops.size()).forEach(list::accept);

    assertEquals(5, index(list.violation().orElseThrow().refused()));
  }

  /** Checks after each event. */
  private static void assertRefused(Optional<Long> expected, List<Op> ops) {
    RecheckingObjectMonitor gathered = gathered(new FifoQueue(), 1);
    ops.forEach(gathered::accept);
    assertEquals(expected, gathered.violation().map(found -> index(found.refused())), text(ops));
  }

  private static void enqueue(List<Op> ops, int process, long value) {
    invoke(ops, process, "enqueue", value);
    ok(ops, process, "enqueue", value);
  }

  private static void dequeue(List<Op> ops, int process, @Nullable Object value) {
    invoke(ops, process, "dequeue", null);
    ok(ops, process, "dequeue", value);
  }

  private static void invoke(List<Op> ops, int process, String f, @Nullable Object value) {
    ops.add(op(ops.size(), process, Op.Type.INVOKE, f, value));
  }

  private static void ok(List<Op> ops, int process, String f, @Nullable Object value) {
    ops.add(op(ops.size(), process, Op.Type.OK, f, value));
  }

  @Test
  void is_given_back_where_values_come_again() {
    RecheckingObjectMonitor gathered = gathered(new CasRegister(), 100);
    List<Op> ops = writes(1, 2, 1);

    ops.forEach(gathered::accept);
    gathered.checkPending();

    assertEquals(Optional.of(ops), gathered.eventsToHandOver());
  }

  @Test
  void is_not_judged_any_more_where_values_come_again_after_some_were_let_go() {
    RecheckingObjectMonitor gathered = gathered(new CasRegister(), 1);

    writes(1, 2, 3, 4, 5, 5).forEach(gathered::accept);
    gathered.close();

    assertTrue(gathered.checkedEvents() > 0);
    assertTrue(gathered.uncheckedReason().orElseThrow().contains("a value was written again"));
    assertEquals(Optional.empty(), gathered.eventsToHandOver());
  }

  @Test
  void is_not_judged_any_more_where_too_much_would_have_to_be_kept() {
    RecheckingObjectMonitor gathered = gathered(new CasRegister(), 100);

    for (int i = 0; i < 6_000; i++) {
      gathered.accept(op(i, i, Op.Type.INVOKE, i));
    }

    assertTrue(gathered.uncheckedReason().orElseThrow().contains("would have to keep more than "));
  }

  private static List<Op> writes(int... values) {
    List<Op> ops = new ArrayList<>();
    for (int value : values) {
      ops.add(op(ops.size(), 0, Op.Type.INVOKE, value));
      ops.add(op(ops.size(), 0, Op.Type.OK, value));
    }
    return ops;
  }

  private static Op op(long index, int process, Op.Type type, long value) {
    return op(index, process, type, "write", value);
  }

  private static Op op(long index, int process, Op.Type type, String f, @Nullable Object value) {
    return new Op(index, index, process, type, f, null, value, Map.of());
  }
}

package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import minos.check.Budget;
import minos.check.Counterexample;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.hard.CrashedWritesGenerator;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.history.History;
import minos.history.Op;
import minos.history.Operation;
import minos.model.CasRegister;
import minos.model.Model;
import minos.model.Register;
import minos.model.Stack;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The judgement of linearizability")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class LinearizabilityCheckerTest {
  private static final Budget AMPLE = new Budget(Duration.ofHours(1), () -> 0L);

  @Test
  void of_an_empty_history_is_unknown() {
    Verdict verdict = judge(new Register(), new History(List.of()));

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertEquals(List.of("Nothing was checked."), verdict.reasons());
  }

  @Test
  void of_writes_that_nobody_reads_is_unknown() {
    Verdict verdict = judge(new Register(), new HistoryBuilder().write(0, 1L).history());

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertEquals(
        List.of("Not checked: no completed operation observed the state."), verdict.reasons());
  }

  @Test
  void of_pushes_or_writes_alone_is_unknown_even_if_it_has_to_search() {
    History pushes = new HistoryBuilder().invoke(0, "push", 1L).ok(0).history();
    History writes = new HistoryBuilder().write(0, 1L).invoke(0, "toggle", null).info(0).history();

    for (Linearizability checker :
        List.of(
            new Linearizability(new Stack()), new Linearizability(new Stack()).onlySearching())) {
      assertEquals(Validity.UNKNOWN, checker.check(pushes, AMPLE).validity());
    }
    assertEquals(
        Validity.UNKNOWN, new Linearizability(new SwitchModel()).check(writes, AMPLE).validity());
  }

  @Test
  void of_an_operation_that_the_model_does_not_have_is_unknown_and_names_it() {
    Verdict verdict =
        judge(new Register(), new HistoryBuilder("x").write(0, 1L).cas(0, 1L, 2L).history());

    assertEquals(
        List.of(
            "linearizable key x: Not checked: at index 2, register supports read and write, not"
                + " cas."),
        verdict.reasons());
  }

  @Test
  void leaves_out_what_the_nemesis_did() {
    List<Op> ops = new ArrayList<>(new HistoryBuilder().write(0, 1L).read(0, 1L).history().ops());
    ops.add(new Op(4, 9000, Op.NEMESIS, Op.Type.INFO, "heal", null, Map.of(), Map.of()));

    assertEquals(Validity.VALID, judge(new Register(), new History(ops)).validity());
  }

  @Test
  void gives_each_key_a_part_and_the_worst_counts() {
    List<Op> ops = new ArrayList<>();
    ops.addAll(new HistoryBuilder("x").write(0, 1L).read(0, 1L).history().ops());
    for (Op op : new HistoryBuilder("y").write(0, 1L).read(0, 2L).history().ops()) {
      ops.add(
          new Op(
              op.index() + 4, op.time() + 4000, 1, op.type(), op.f(), "y", op.value(), Map.of()));
    }

    Verdict verdict = judge(new Register(), new History(ops));

    assertEquals(Validity.INVALID, verdict.validity());
    assertEquals(
        List.of("linearizable key x", "linearizable key y"),
        verdict.parts().stream().map(Verdict::checker).toList());
    assertEquals(
        List.of(Validity.VALID, Validity.INVALID),
        verdict.parts().stream().map(Verdict::validity).toList());
  }

  @Test
  void takes_a_failed_write_as_never_done_and_a_crashed_one_as_perhaps() {
    HistoryBuilder failed = new HistoryBuilder().invoke(0, "write", 1L).fail(0).read(1, 1L);
    HistoryBuilder crashed =
        new HistoryBuilder().invoke(0, "write", 1L).info(0).read(1, null).read(1, 1L);

    assertEquals(Validity.INVALID, judge(new Register(), failed.history()).validity());
    assertEquals(Validity.VALID, judge(new Register(), crashed.history()).validity());
  }

  @Test
  void needs_a_write_later_even_if_it_equals_the_state_now() {
    HistoryBuilder recorder =
        new HistoryBuilder()
            .write(0, 1L)
            .invoke(1, "write", 1L)
            .read(0, 1L)
            .write(0, 2L)
            .read(0, 1L);

    assertEquals(Validity.VALID, judge(new Register(), recorder.ok(1).history()).validity());
  }

  @Test
  void says_that_a_read_is_stale() {
    HistoryBuilder recorder =
        new HistoryBuilder().write(0, 2L).write(1, 4L).read(2, 4L).read(1, 4L).read(3, 2L);

    Counterexample counterexample = refuted(new Register(), recorder.history());

    assertEquals(
        "stale read: process 3 read 2 (ops 8-9), although process 1 wrote 4 (ops 2-3), before that"
            + " read began.",
        counterexample.sentence());
    assertEquals(List.of("4"), counterexample.possible());
    assertEquals(List.of(0L, 2L, 8L), invocations(counterexample));
  }

  @Test
  void names_the_possible_states_where_no_simple_words_fit() {
    HistoryBuilder recorder =
        new HistoryBuilder()
            .write(0, 1L)
            .invoke(1, "write", 3L)
            .invoke(2, "write", 5L)
            .ok(1)
            .ok(2)
            .cas(3, 1L, 9L);

    Counterexample counterexample = refuted(new CasRegister(), recorder.history());

    assertEquals(List.of("3", "5"), counterexample.possible().stream().sorted().toList());
  }

  @ParameterizedTest(name = "{0} crashed writes, {1}")
  @CsvSource({
    "24, UNIQUE", "24, SAME", "24, OBSERVED", "24, SAME_OBSERVED",
    "1000, UNIQUE", "1000, SAME", "1000, OBSERVED", "1000, SAME_OBSERVED"
  })
  void is_not_blown_up_by_crashed_writes(int crashed, CrashedWritesGenerator.Kind kind) {
    Verdict illegal =
        new Linearizability(new Register())
            .check(CrashedWritesGenerator.of(crashed, kind, false), looks(300));
    Verdict legal =
        new Linearizability(new Register())
            .check(CrashedWritesGenerator.of(crashed, kind, true), looks(300));

    assertEquals(Validity.INVALID, illegal.validity());
    assertEquals(Validity.VALID, legal.validity());
    assertEquals(3, counterexample(illegal).core().size());
  }

  @ParameterizedTest(name = "{0} processes")
  @ValueSource(ints = {5, 20, 100})
  void is_not_blown_up_by_few_values_that_many_write_again_and_again(int processes) {
    HistoryShape shape =
        HistoryShape.of(HistoryShape.Kind.REGISTER, 10_000, processes)
            .withDistinctValues(5)
            .withCrashRate(0.01);

    Verdict verdict =
        Linearizability.ofRecorded(new CasRegister())
            .check(HardHistoryGenerator.generate(shape), looks(500));

    assertEquals(Validity.VALID, verdict.validity(), verdict.reasons()::toString);
  }

  @ParameterizedTest(name = "{0}")
  @EnumSource(names = {"GROWING_TEXT", "TEXT"})
  void needs_no_search_for_a_text_to_which_each_part_is_appended_once(HistoryShape.Kind kind) {
    HistoryShape shape = HistoryShape.of(kind, 3_000, 50).withCrashRate(0.01);

    Verdict verdict =
        Linearizability.ofRecorded(kind.model())
            .check(HardHistoryGenerator.generate(shape), looks(1));

    assertEquals(Validity.VALID, verdict.validity(), verdict.reasons()::toString);
  }

  @Test
  void is_not_blown_up_by_a_hundred_swaps_of_unknown_outcome() {
    SplittableRandom random = new SplittableRandom(3);
    HistoryBuilder recorder = new HistoryBuilder(0L);
    for (int i = 0; i < 100; i++) {
      List<Long> swap = List.of((long) random.nextInt(5), (long) random.nextInt(5));
      recorder.invoke(1000 + i, "cas", swap);
    }
    List<Op> ops = new ArrayList<>(recorder.history().ops());
    HistoryShape shape =
        HistoryShape.of(HistoryShape.Kind.REGISTER, 3_000, 20).withDistinctValues(5);
    HardHistoryGenerator.streamTo(
        shape,
        op ->
            ops.add(
                new Op(
                    ops.size(),
                    1_000_000 + op.time(),
                    op.process(),
                    op.type(),
                    op.f(),
                    0L,
                    op.value(),
                    Map.of())));

    Verdict verdict =
        Linearizability.ofRecorded(new CasRegister()).check(new History(ops), looks(500));

    assertEquals(Validity.VALID, verdict.validity(), verdict.reasons()::toString);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {0, 1, 2, 3, 4, 5})
  void of_a_default_run_is_never_unknown(long seed) {
    History honest = DefaultRunHistory.of(seed, 3000, 5, 10, 60, false);
    History lying = DefaultRunHistory.of(seed, 3000, 5, 10, 60, true);

    Verdict valid = new Linearizability(new CasRegister()).check(honest, looks(2000));
    Verdict invalid = new Linearizability(new CasRegister()).check(lying, looks(2000));

    assertEquals(Validity.VALID, valid.validity(), valid.reasons()::toString);
    assertEquals(Validity.INVALID, invalid.validity());
    assertTrue(counterexample(invalid).core().size() <= 10, counterexample(invalid)::toString);
  }

  @Test
  void is_unknown_when_the_time_is_up_and_says_how_far_it_came() {
    History history = notUnique(DefaultRunHistory.of(0, 3000, 1, 10, 60, false));

    Verdict verdict = new Linearizability(new CasRegister()).check(history, looks(3));

    assertEquals(Validity.UNKNOWN, verdict.validity());
    String reason = verdict.reasons().getFirst();
    assertTrue(reason.contains("The check ran out of time"), reason);
    assertTrue(reason.matches(".*Checked up to index \\d+ \\(\\w+ by process \\d+\\).*"), reason);
  }

  @Test
  void is_unknown_when_the_memory_is_up() {
    History history = notUnique(DefaultRunHistory.of(0, 3000, 1, 10, 60, false));

    Verdict verdict = new Linearizability(new CasRegister()).check(history, within(2000));

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertTrue(verdict.reasons().getFirst().contains("The check ran out of memory"));
  }

  @Test
  void counts_the_states_of_the_model_as_memory() {
    HistoryBuilder recorder = new HistoryBuilder();
    for (int i = 0; i < 30; i++) {
      recorder.invoke(i, "push", (long) i);
    }
    for (int i = 0; i < 30; i++) {
      recorder.ok(i);
    }
    recorder.invoke(0, "pop", null).ok(0, 99L);

    Verdict verdict =
        new Linearizability(new Stack()).onlySearching().check(recorder.history(), within(1 << 22));

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertTrue(verdict.reasons().getFirst().contains("The check ran out of memory"));
  }

  /** Two values are written twice at the end, so that a search is needed. */
  private static History notUnique(History history) {
    List<Op> ops = new ArrayList<>(history.ops());
    Object key = ops.getLast().key();
    HistoryBuilder end = new HistoryBuilder(key);
    for (Op op : end.write(0, -1L).write(0, -1L).write(0, -2L).write(0, -2L).history().ops()) {
      long index = ops.size();
      ops.add(new Op(index, index * 1000, 1 << 20, op.type(), op.f(), key, op.value(), Map.of()));
    }
    return new History(ops);
  }

  /** A budget that ends after a number of clock reads, on any machine. */
  private static Budget looks(int looks) {
    AtomicLong clock = new AtomicLong();
    return new Budget(Duration.ofNanos(looks), clock::incrementAndGet);
  }

  private static Verdict judge(Model<?> model, History history) {
    return new Linearizability(model).check(history, AMPLE);
  }

  private static Counterexample refuted(Model<?> model, History history) {
    Verdict verdict = judge(model, history);
    assertEquals(Validity.INVALID, verdict.validity());
    return counterexample(verdict);
  }

  private static Counterexample counterexample(Verdict verdict) {
    return verdict.parts().stream()
        .flatMap(part -> part.counterexample().stream())
        .findFirst()
        .orElseThrow();
  }

  private static List<Long> invocations(Counterexample counterexample) {
    return counterexample.core().stream().map(Operation::invocation).map(Op::index).toList();
  }

  private static Budget within(long memoryBytes) {
    return new Budget(new Limits(Duration.ofHours(1), memoryBytes), () -> 0L);
  }
}

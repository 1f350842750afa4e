package minos.check.online;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.linear.Linearizability;
import minos.history.Op;
import minos.model.CasRegister;
import minos.model.GrowOnlySet;
import minos.model.Register;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Judging while it happens")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LinearizabilityMonitorTest {
  private static final long SECOND = 1_000_000_000;

  private final LinearizabilityMonitor monitor =
      LinearizabilityMonitor.ofRun(new Linearizability(new CasRegister()));
  private long index;
  private long now;

  /** Elements that are added again while their first addition is forgotten. */
  @ParameterizedTest
  @CsvSource({"REGISTER, 0", "COUNTER, 0", "LIST, 0", "GROWING_SET, 0", "GROWING_SET, 20"})
  @Tag("computing")
  void lets_go_of_what_was_judged(HistoryShape.Kind kind, int values) {
    HistoryShape shape =
        HistoryShape.of(kind, 20_000, 5)
            .withKeyCount(10)
            .withCrashRate(0.01)
            .withDistinctValues(values);
    List<Long> waiting = new ArrayList<>();
    LinearizabilityMonitor ofShape =
        LinearizabilityMonitor.ofRun(new Linearizability(shape.kind().model()));

    HardHistoryGenerator.streamTo(
        shape,
        op -> {
          assertEquals(Optional.empty(), ofShape.accept(op));
          waiting.add(ofShape.progress().events() - ofShape.progress().checkedEvents());
        });

    assertEquals(Validity.VALID, ofShape.close().validity());
    assertTrue(waiting.stream().allMatch(events -> events < 4_096), () -> "waiting: " + waiting);
    assertEquals(ofShape.progress().events(), ofShape.progress().checkedEvents());
  }

  /** Concurrent appends have far too many orders for a search. */
  @ParameterizedTest(name = "{0}, a wrong result: {1}")
  @CsvSource({"GROWING_TEXT, false", "TEXT, false", "GROWING_TEXT, true", "TEXT, true"})
  @Tag("computing")
  void decides_texts_that_grow_by_appends_at_the_end(HistoryShape.Kind kind, boolean isWrong) {
    HistoryShape shape = HistoryShape.of(kind, 1_000, 10).withCrashRate(0.01);
    LinearizabilityMonitor ofShape =
        LinearizabilityMonitor.ofRun(new Linearizability(shape.kind().model()));

    HardHistoryGenerator.streamTo(isWrong ? shape.withFalsifiedResult() : shape, ofShape::accept);

    assertEquals(!isWrong, ofShape.close().validity() == Validity.VALID);
  }

  @Test
  @Tag("computing")
  void lets_go_of_reads_of_what_does_not_grow_any_more() {
    LinearizabilityMonitor sets =
        LinearizabilityMonitor.ofRun(new Linearizability(new GrowOnlySet()));
    add(sets, 1L, List.of(7L));
    for (int reads = 0; reads < 2_000; reads++) {
      for (Op.Type type : new Op.Type[] {Op.Type.INVOKE, Op.Type.OK}) {
        Object found = type == Op.Type.OK ? List.of(7L) : null;
        var unused = sets.accept(new Op(index++, now, 0, type, "read", 1L, found, Map.of()));
      }
    }

    assertTrue(sets.progress().checkedEvents() > 3_000, sets.progress()::toString);
  }

  @Test
  @Tag("computing")
  void finds_the_lie_in_a_long_history_when_it_is_told() {
    HistoryShape shape =
        HistoryShape.of(HistoryShape.Kind.REGISTER, 20_000, 5)
            .withKeyCount(2)
            .withFalsifiedResult();
    LinearizabilityMonitor ofShape =
        LinearizabilityMonitor.ofRun(new Linearizability(shape.kind().model()));
    List<LinearizabilityViolation> seen = new ArrayList<>();
    long[] taken = {0};

    HardHistoryGenerator.streamTo(
        shape,
        op -> {
          taken[0] += seen.isEmpty() ? 1 : 0;
          ofShape.accept(op).ifPresent(seen::add);
        });

    assertEquals(1, seen.size());
    long told = seen.getFirst().refused().completion().orElseThrow().index();
    assertTrue(taken[0] - told < 4_096, taken[0] + " events were taken, it was told at " + told);
    assertEquals(Validity.INVALID, ofShape.close().validity());
  }

  @Test
  void lets_what_crashed_take_effect_after_any_cut_but_only_once() {
    write(0, 1);
    take(1, Op.Type.INVOKE, "write", 2L);
    take(1, Op.Type.INFO, "write", 2L);
    pass();
    read(0, 1);
    pass();
    read(0, 2);
    pass();
    write(0, 3);
    pass();
    assertEquals(Optional.empty(), monitor.violation());

    read(0, 2);

    pass();
    assertEquals("read", monitor.violation().orElseThrow().refused().f());
  }

  @Test
  void remembers_that_only_one_of_two_can_have_come_last() {
    take(0, Op.Type.INVOKE, "write", 1L);
    take(1, Op.Type.INVOKE, "write", 2L);
    take(0, Op.Type.OK, "write", 1L);
    take(1, Op.Type.OK, "write", 2L);
    pass();
    read(0, 1);
    pass();
    assertEquals(Optional.empty(), monitor.violation());

    read(0, 2);

    pass();
    assertTrue(monitor.violation().isPresent());
    assertEquals(Validity.INVALID, monitor.close().validity());
  }

  @Test
  void does_not_wait_for_what_hangs() {
    take(9, Op.Type.INVOKE, "write", 9L);
    write(0, 1);
    pass();

    read(0, 5);

    pass();
    LinearizabilityViolation found = monitor.violation().orElseThrow();
    assertEquals(5L, found.refused().completion().orElseThrow().value());
    assertTrue(
        found.sentence().startsWith("No order explains this result: process "), found::sentence);
    assertEquals("0.500 s", found.detectionTime());
  }

  @Test
  void says_the_same_however_the_hanging_one_ends() {
    for (Op.Type end : new Op.Type[] {Op.Type.OK, Op.Type.INFO, Op.Type.FAIL}) {
      LinearizabilityMonitorTest one = new LinearizabilityMonitorTest();
      one.take(9, Op.Type.INVOKE, "write", 9L);
      one.write(0, 1);
      one.pass();
      one.read(0, 9);
      one.pass();
      one.take(9, end, "write", 9L);
      one.pass();

      Validity expected = end == Op.Type.FAIL ? Validity.INVALID : Validity.VALID;
      assertEquals(expected, one.monitor.close().validity(), end::toString);
    }
  }

  @Test
  void forgets_what_grew_and_was_not_asked_for_longest_where_there_is_no_room() {
    for (boolean isAskedAgain : new boolean[] {false, true}) {
      LinearizabilityMonitor small = LinearizabilityMonitor.ofRecorded(new GrowOnlySet(), 10_000);
      for (long set = 0; set < 5; set++) {
        add(small, set, List.of(7L));
      }
      add(small, 4L, List.of(7L, 8L));
      if (isAskedAgain) {
        add(small, 0L, List.of(7L));
      }

      Verdict verdict = small.close();

      assertEquals(isAskedAgain ? Validity.UNKNOWN : Validity.VALID, verdict.validity());
      assertEquals(5, verdict.parts().size());
      String why = String.join("", verdict.parts().getFirst().reasons());
      assertEquals(isAskedAgain, why.contains("its state was removed from memory"), why);
    }
  }

  /** Adds the last element of what is read then, and lets time pass. */
  private void add(LinearizabilityMonitor sets, long key, List<Long> content) {
    now += SECOND;
    Op.Type[] both = {Op.Type.INVOKE, Op.Type.OK};
    for (Op.Type type : both) {
      var unused =
          sets.accept(new Op(index++, now, 0, type, "add", key, content.getLast(), Map.of()));
    }
    for (Op.Type type : both) {
      Object found = type == Op.Type.OK ? content : null;
      var unused = sets.accept(new Op(index++, now, 0, type, "read", key, found, Map.of()));
    }
  }

  @Test
  void that_saw_nothing_is_unknown_unless_others_recorded_it() {
    write(0, 1);
    LinearizabilityMonitor recorded = LinearizabilityMonitor.ofRecorded(new Register(), 1 << 20);
    recorded.accept(op(0, Op.Type.INVOKE, "write", 1L));

    assertEquals(Validity.UNKNOWN, monitor.close().validity());
    assertEquals(Validity.VALID, recorded.close().validity());
  }

  @Test
  void does_not_judge_what_the_model_does_not_know_and_says_so() {
    take(0, Op.Type.INVOKE, "enqueue", 1L);
    take(0, Op.Type.OK, "enqueue", 1L);

    assertTrue(monitor.close().reasons().getFirst().contains("cas-register supports read, write"));
  }

  @Test
  void does_not_judge_either_what_the_model_does_not_know_after_something_crashed() {
    take(1, Op.Type.INVOKE, "write", 2L);
    take(1, Op.Type.INFO, "write", 2L);
    pass();
    take(0, Op.Type.INVOKE, "enqueue", 1L);
    take(0, Op.Type.OK, "enqueue", 1L);
    pass();

    assertTrue(monitor.close().reasons().getFirst().contains("cas-register supports read, write"));
  }

  private void write(int process, long value) {
    take(process, Op.Type.INVOKE, "write", value);
    take(process, Op.Type.OK, "write", value);
  }

  private void read(int process, long value) {
    take(process, Op.Type.INVOKE, "read", null);
    take(process, Op.Type.OK, "read", value);
  }

  /** Lets time pass, after which all that can be checked is checked. */
  private void pass() {
    now += SECOND / 4;
    var unused =
        monitor.accept(new Op(index++, now, 100, Op.Type.INVOKE, "read", "other", null, Map.of()));
    unused = monitor.accept(new Op(index++, now, 100, Op.Type.OK, "read", "other", null, Map.of()));
  }

  private void take(int process, Op.Type type, String f, @Nullable Object value) {
    var unused = monitor.accept(op(process, type, f, value));
  }

  private Op op(int process, Op.Type type, String f, @Nullable Object value) {
    return new Op(index++, now, process, type, f, null, value, Map.of());
  }
}

package minos.check.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.anomaly.Isolation;
import minos.check.anomaly.checker.IsolationChecker;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.weaker.BoundedStaleness;
import minos.history.Columns;
import minos.history.History;
import minos.model.CasRegister;
import minos.model.Counter;
import minos.model.Model;
import minos.model.Models;
import minos.model.Mutex;
import minos.model.VersionedRegister;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Long histories with many timeouts are decided in few steps")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ManyTimeoutsTest {
  private static final int CLOCK_READS_MAX = 2_000;

  /** A search reads the clock once in a thousand steps. */
  private final AtomicLong clockReads = new AtomicLong();

  @ParameterizedTest
  @ValueSource(strings = {"versioned-register", "multi-register", "add-returns-count"})
  void a_correct_store_is_valid(String model) {
    ModelUnderTest<?> subject = subject(model);

    Verdict verdict = check(Linearizability.ofRecorded(subject.model()), correct(subject));

    assertEquals(Validity.VALID, verdict.validity(), verdict::toString);
  }

  @Test
  void a_register_is_valid_if_its_reads_may_be_stale() {
    Columns history =
        HardHistoryGenerator.generate(
            new HistoryShape(
                HistoryShape.Kind.REGISTER,
                /* operations= */ 20_000,
                /* processes= */ 10,
                /* keyCount= */ 1,
                /* crashRate= */ 0.05,
                /* distinctValues= */ 0,
                /* isFalsified= */ false,
                /* seed= */ 1));
    Checker checker =
        BoundedStaleness.byVersions(HistoryShape.Kind.REGISTER.model(), /* versions= */ 3);

    Verdict verdict =
        checker.check(
            history, new Budget(Duration.ofSeconds(CLOCK_READS_MAX), this::secondPerRead));

    assertEquals(Validity.VALID, verdict.validity());
  }

  @Test
  void transactions_that_repeat_values_are_serializable() {
    Checker checker =
        new IsolationChecker(Isolation.STRICT_SERIALIZABLE).trying(WitnessSearch::briefly);

    assertEquals(Validity.VALID, check(checker, correct(subject("multi-register"))).validity());
  }

  @Test
  void a_count_cannot_fall_or_exceed_all_additions() {
    for (long count : List.of(39L, 5_000L)) {
      HistoryBuilder history = new HistoryBuilder();
      for (int process = 1; process <= 60; process++) {
        history.invoke(process, "add", (long) process).info(process);
      }
      history.read(0, 40L).read(0, count);

      assertViolation(
          count == 39 ? "give at least 40," : "give at most 1830,", new Counter(), history);
    }
  }

  @Test
  void gaps_in_the_versions_are_not_filled_with_writes_that_later_reads_need() {
    HistoryBuilder history = new HistoryBuilder();
    for (int process = 1; process <= 60; process++) {
      history.invoke(process, "write", Arrays.asList(null, (long) process)).info(process);
    }
    for (long gap = 1; gap <= 30; gap++) {
      history.invoke(0, "write", Arrays.asList(null, -gap)).ok(0, List.of(2 * gap, -gap));
      repeatRead(history, List.of(2 * gap, -gap));
    }
    for (long read = 1; read <= 30; read++) {
      repeatRead(history, List.of(60 + read, 2 * read));
    }
    Budget brief = new Budget(Duration.ofSeconds(50), this::secondPerRead);

    Verdict verdict =
        Linearizability.ofRecorded(new VersionedRegister())
            .check(Columns.of(history.history()), brief);

    assertEquals(Validity.VALID, verdict.validity(), verdict::toString);
  }

  private static void repeatRead(HistoryBuilder history, List<Long> result) {
    for (int i = 0; i < 40; i++) {
      history.read(0, result);
    }
  }

  @Test
  void a_version_cannot_fall() {
    HistoryBuilder history = new HistoryBuilder();
    for (int process = 1; process <= 60; process++) {
      history.invoke(process, "write", Arrays.asList(null, (long) process)).info(process);
    }
    history.read(0, List.of(30L, 1L)).read(0, List.of(29L, 1L));

    assertViolation("impossible version: ", new VersionedRegister(), history);
  }

  @Test
  void appends_of_unknown_outcome_do_not_explain_a_replaced_or_unwritten_string() {
    for (String read : List.of("a", "c")) {
      HistoryBuilder history = new HistoryBuilder();
      for (int process = 1; process <= 60; process++) {
        history.invoke(process, "append", process + ";").info(process);
      }
      history.invoke(0, "put", "a").ok(0).invoke(0, "append", "b").ok(0, "a");
      history.invoke(0, "get", null).ok(0, read);

      assertViolation(
          read.equals("a") ? "stale read: " : "a value out of nowhere: ",
          Models.named("append-returns-old").orElseThrow(),
          history);
    }
  }

  @Test
  void a_read_may_not_be_more_versions_old_than_allowed() {
    HistoryBuilder history = new HistoryBuilder();
    for (int process = 1; process <= 60; process++) {
      history.invoke(process, "write", (long) -process).info(process);
    }
    history.write(0, 1L).write(0, 2L).write(0, 3L).write(0, 4L).write(0, 5L).read(0, 1L);

    Verdict verdict = check(BoundedStaleness.byVersions(new CasRegister(), 3), history.history());

    assertEquals(Validity.INVALID, verdict.validity());
  }

  @Test
  void a_contradiction_that_cannot_shrink_does_not_use_up_the_budget() {
    HistoryBuilder history = new HistoryBuilder();
    // Each call overlaps the next, so that none is certainly replaced before the next begins.
    history.invoke(0, "acquire", null);
    for (int round = 0; round < 1_500; round++) {
      history.invoke(1, "release", null).ok(0).invoke(0, "acquire", null).ok(1);
    }
    history.invoke(1, "acquire", null).ok(0).ok(1);
    Budget endless = new Budget(Duration.ofDays(365), this::secondPerRead);

    Verdict verdict =
        new Linearizability(new Mutex()).check(Columns.of(history.history()), endless);

    assertEquals(Validity.INVALID, verdict.validity());
    assertTrue(clockReads.get() < 5_000, clockReads + " reads of the clock");
  }

  private void assertViolation(String text, Model<?> model, HistoryBuilder history) {
    Verdict verdict = check(Linearizability.ofRecorded(model), history.history());

    assertEquals(Validity.INVALID, verdict.validity(), verdict::toString);
    String sentence = verdict.parts().getFirst().counterexample().orElseThrow().sentence();
    assertTrue(sentence.contains(text), sentence);
  }

  private Verdict check(Checker checker, History history) {
    Budget budget = new Budget(Duration.ofSeconds(CLOCK_READS_MAX), this::secondPerRead);
    return checker.check(Columns.of(history), budget);
  }

  private long secondPerRead() {
    return Duration.ofSeconds(clockReads.incrementAndGet()).toNanos();
  }

  private static History correct(ModelUnderTest<?> subject) {
    return SimulatedHistory.valid(
        subject,
        new SplittableRandom(1),
        /* calls= */ 2_000,
        /* processes= */ 6,
        /* crashes= */ 80);
  }

  private static ModelUnderTest<?> subject(String model) {
    return ModelUnderTest.all().stream()
        .filter(it -> it.model().name().equals(model))
        .findFirst()
        .orElseThrow();
  }
}

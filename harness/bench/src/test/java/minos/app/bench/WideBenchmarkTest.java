package minos.app.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import minos.app.bench.WideBenchmark.Row;
import minos.app.bench.stores.Subject;
import minos.app.bench.stores.SubjectTable;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.aggregate.AggregateChecks;
import minos.check.anomaly.Isolation;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape.Kind;
import minos.check.hard.Traffic;
import minos.history.Columns;
import minos.model.Models;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The benchmark of checkers")
@DisplayNameGeneration(ReplaceUnderscores.class)
class WideBenchmarkTest {
  /** These allow stale reads of registers, or judge no results. */
  private static final String LENIENT =
      ".*(read-(un)?committed|cursor-stability).*|(read-atomic|causal|prefix|snapshot-isolation"
          + "|repeatable-read|serializable), .*|--checks (stats|unhandled-exceptions)";

  private final AtomicLong nanos = new AtomicLong();

  @Test
  void has_every_model_level_and_check() {
    Set<String> missing = new TreeSet<>(Models.summaries().keySet());
    Isolation.all().forEach(level -> missing.add(level.name()));
    AggregateChecks.summaries().keySet().forEach(check -> missing.add("--checks " + check));

    SubjectTable.all().forEach(subject -> missing.remove(subject.name().split("[,:]", 2)[0]));

    assertEquals(Set.of(), missing);
  }

  @Test
  void has_stores_that_are_correct_also_with_timeouts() {
    assertEquals(
        List.of(),
        SubjectTable.all().stream()
            .filter(
                it -> verdict(it, /* crashRate= */ 0.02, /* isWrong= */ false) != Validity.VALID)
            .map(Subject::name)
            .toList());
  }

  @Test
  void has_wrong_results_that_are_violations() {
    assertEquals(
        List.of(),
        SubjectTable.all().stream()
            .filter(it -> !it.name().matches(LENIENT))
            .filter(it -> verdict(it, /* crashRate= */ 0, /* isWrong= */ true) != Validity.INVALID)
            .map(Subject::name)
            .toList());
  }

  @Test
  void puts_false_alarms_first_then_unknown_verdicts_then_the_steepest_growth() {
    List<Subject> subjects =
        List.of(
            subject("slow", size -> 100L * size, size -> Validity.VALID),
            subject("steep", size -> size * size / 1000, size -> Validity.VALID),
            subject("long", size -> 1, size -> size > 1000 ? Validity.UNKNOWN : Validity.VALID),
            subject("any", size -> 1, size -> Validity.UNKNOWN),
            subject("false", size -> 1, size -> Validity.INVALID));

    List<Row> rows =
        new WideBenchmark(2000, /* seeds= */ 1, nanos::get)
            .measure(subjects).stream().filter(row -> !row.name().contains(",")).toList();

    assertEquals(
        List.of("false", "any", "long", "steep", "slow"), rows.stream().map(Row::name).toList());
    assertEquals(Optional.empty(), rows.get(1).large());
    assertEquals(100, rows.get(3).growth());
    assertTrue(rows.getLast().growth() < WideBenchmark.GROWTH_GOAL);
  }

  private static Validity verdict(Subject subject, double crashRate, boolean isWrong) {
    Columns history = subject.history().apply(new Traffic(500, 4, 1, crashRate, 0, isWrong, 1));
    Budget ample = new Budget(WideBenchmark.timeLimit(500), () -> 0L);
    return subject.checker().apply(history).check(history, ample).validity();
  }

  /** A checker that moves the clock and gives a verdict, both by the size of the history. */
  private Subject subject(String name, IntToLongFunction millis, IntFunction<Validity> validity) {
    Checker checker =
        new Checker() {
          @Override
          public String name() {
            return name;
          }

          @Override
          public Verdict check(Columns history, Budget budget) {
            nanos.addAndGet(1_000_000 * millis.applyAsLong(history.size()));
            return new Verdict(validity.apply(history.size()), name, List.of("why"), List.of());
          }
        };
    return new Subject(
        name,
        history -> checker,
        /* repeatsValues= */ false,
        traffic -> HardHistoryGenerator.generate(traffic.on(Kind.COUNTER)));
  }
}

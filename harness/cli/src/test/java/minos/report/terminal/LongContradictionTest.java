package minos.report.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import minos.check.Budget;
import minos.check.linear.Linearizability;
import minos.history.History;
import minos.history.Op;
import minos.model.Counter;
import minos.report.Paint;
import minos.report.picture.Contradiction;
import minos.report.run.RunReport;
import minos.report.run.SampleReports;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A contradiction of many operations")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LongContradictionTest {
  private static final int BEFORE = 300;
  private static final int AFTER = 500;

  private final RunReport run = run();

  @Test
  void ends_with_the_one_that_fits_no_order() {
    Contradiction found = run.contradiction().orElseThrow();

    assertEquals(BEFORE + 1, found.operations().size());
    assertEquals(found.illegalIndex(), found.operations().getLast().index());
  }

  @Test
  void is_shown_in_part_with_the_place_of_the_rest() {
    String text = TerminalReport.of(run, Paint.NONE, 200, true);

    assertTrue(text.lines().count() < 40, text);
    assertTrue(text.contains("ok 7   <- fits no order\n"), text);
    assertTrue(
        text.contains(
            "not shown: 277 operations before these, 0 after; all are in counterexample.txt in the"
                + " run's folder\n"),
        text);
  }

  @Test
  void is_whole_in_its_file() {
    String text = TerminalReport.counterexample(run, run.contradiction().orElseThrow());

    assertEquals(BEFORE, text.lines().filter(line -> line.endsWith("  ok")).count());
  }

  @Test
  void is_a_sentence_where_the_run_is_one_of_many() {
    String text = TerminalReport.brief(run, 100, true);

    assertTrue(text.startsWith("  why     no order: process 0 read 7"), text);
    assertTrue(text.contains("\n  repeat  ./minos run"), text);
    assertFalse(text.contains("smallest contradiction"), text);
  }

  /** A run of additions, with one impossible read between them. */
  private static RunReport run() {
    List<Op> ops = new ArrayList<>();
    for (int i = 0; i < BEFORE + 1 + AFTER; i++) {
      boolean reads = i == BEFORE;
      String f = reads ? "read" : "add";
      Object value = reads ? null : 1L;
      long time = i * 1_000_000L;
      ops.add(new Op(2L * i, time, 0, Op.Type.INVOKE, f, null, value, Map.of()));
      ops.add(new Op(2L * i + 1, time, 0, Op.Type.OK, f, null, reads ? 7L : value, Map.of()));
    }
    History history = new History(ops);
    Budget budget = new Budget(Duration.ofSeconds(60), () -> 0);
    return SampleReports.report(
        history,
        new Linearizability(new Counter()).onlySearching().check(history, budget),
        List.of());
  }
}

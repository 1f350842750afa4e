package minos.report.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import minos.history.Columns;
import minos.history.History;
import minos.history.Op;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;
import minos.report.run.IndexToTimeReplacer;
import minos.report.run.SampleReports;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A sentence in the report of a run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class IndexToTimeReplacerTest {
  /** Events 2 and 3 are a write at 13.870 s to 13.880 s, 4 and 7 one of unknown outcome. */
  private static final List<OperationSpan> SPANS = SampleReports.staleRead().spans();

  @Test
  void says_when_an_operation_ended() {
    assertEquals("process 2 wrote 4 at 13.880 s.", timed("process 2 wrote 4 (ops 2-3)."));
    assertEquals(
        "by one that failed: process 2 at 13.880 s.",
        timed("by one that failed: process 2, ops 2-3."));
    assertEquals(
        "process 7 wrote 5 at 18.900 s (outcome unknown), and",
        timed("process 7 wrote 5 (ops 4-7, outcome unknown), and"));
  }

  @Test
  void says_what_became_of_a_transaction_and_when_an_open_operation_began() {
    assertEquals(
        "T1 is process 2's txn at 13.880 s (aborted), T2",
        timed("T1 is process 2's txn (ops 2-3, aborted), T2"));
    assertEquals(
        "process 7 wrote 5, begun at 13.900 s (never completed).",
        timed("process 7 wrote 5 (op 4, never completed)."));
  }

  @Test
  void has_the_times_of_all_operations_of_a_history_that_has_some() {
    Columns history =
        Columns.of(
            new History(
                SPANS.stream()
                    .flatMap(
                        span -> Stream.of(span.invoked(), Objects.requireNonNull(span.ended())))
                    .sorted(Comparator.comparingLong(Op::index))
                    .toList()));

    assertEquals(
        "process 1's write at 12.004 s and process 2's at 13.880 s",
        new HistoryIndexToTimeReplacer(Optional.of(history), List.of())
            .timed("process 1's write (ops 0-1) and process 2's (ops 2-3)"));
  }

  @Test
  void says_when_something_was_certain() {
    assertEquals("replaced at 13.880 s at the latest", timed("replaced at index 3 at the latest"));
    assertEquals("between 13.870 s and 13.880 s", timed("between index 2 and 3"));
  }

  @Test
  void keeps_what_names_no_operation_of_the_run() {
    String other = "process 1 read \"$1 (ops 2-4)\" at index 99";

    assertEquals(other, timed(other));
  }

  @Test
  void keeps_indices_if_times_do_not_distinguish_the_operations() {
    Contradiction found = SampleReports.staleRead().contradiction().orElseThrow();
    List<OperationSpan> instant =
        found.core().stream()
            .map(span -> new OperationSpan(atOnce(span.invoked()), atOnce(span.ended())))
            .toList();
    String words = "process 2 wrote 4 (ops 2-3)";

    assertEquals("process 2 wrote 4 at 13.880 s", timed(found, words));
    assertEquals(words, timed(withCore(found, instant), words), "no times in a file");
    assertEquals(words, timed(withCore(found, instant.subList(1, 2)), words), "and one operation");
  }

  private static Op atOnce(@Nullable Op op) {
    Op some = Objects.requireNonNull(op);
    return new Op(
        some.index(), 0, some.process(), some.type(), some.f(), some.key(), some.value(), Map.of());
  }

  private static Contradiction withCore(Contradiction found, List<OperationSpan> core) {
    return new Contradiction(
        found.key(),
        core,
        found.refused(),
        found.rule(),
        found.sentence(),
        found.keyedSentence(),
        found.details());
  }

  private static String timed(Contradiction found, String words) {
    return new HistoryIndexToTimeReplacer(Optional.empty(), found.core()).timed(words);
  }

  private static String timed(String sentence) {
    return IndexToTimeReplacer.of(sentence, SPANS);
  }
}

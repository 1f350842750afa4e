package minos.report.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.check.Verdict;
import minos.check.Verdicts;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;
import minos.check.proof.Reference.Moment;
import minos.check.proof.Reference.Position;
import minos.history.Columns;
import minos.history.History;
import minos.history.Op;
import minos.outcome.Outcome;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;
import minos.report.run.OperationTimes;
import minos.report.run.SampleReports;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A sentence in the report of a run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class OperationTimesTest {
  /** Events 2 and 3 are a write at 13.870 s to 13.880 s, 4 and 7 one of unknown outcome. */
  private static final List<OperationSpan> SPANS = SampleReports.staleRead().spans();

  @Test
  void says_when_an_operation_ended() {
    assertNames(
        "process 2 wrote 4 (ops 2-3).",
        "process 2 wrote 4 at 13.880 s.",
        Reason.of("process 2 wrote 4", position(2, 3, ""), "."));
    assertNames(
        "by one that failed: process 2, ops 2-3.",
        "by one that failed: process 2 at 13.880 s.",
        Reason.format(
            "by one that failed: process %d%s.",
            2, new Position(2, OptionalLong.of(3), "", false)));
    assertNames(
        "process 7 wrote 5 (ops 4-7, outcome unknown), and",
        "process 7 wrote 5 at 18.900 s (outcome unknown), and",
        Reason.of("process 7 wrote 5", position(4, 7, "outcome unknown"), ", and"));
  }

  @Test
  void says_what_became_of_a_transaction_and_when_an_open_operation_began() {
    assertNames(
        "T1 is process 2's txn (ops 2-3, aborted), T2",
        "T1 is process 2's txn at 13.880 s (aborted), T2",
        Reason.of("T1 is process 2's txn", position(2, 3, "aborted"), ", T2"));
    assertNames(
        "process 7 wrote 5 (op 4, never completed).",
        "process 7 wrote 5, begun at 13.900 s (never completed).",
        Reason.of(
            "process 7 wrote 5",
            new Position(4, OptionalLong.empty(), Position.NEVER_COMPLETED, true),
            "."));
  }

  @Test
  void has_the_times_of_all_operations_of_a_history_that_has_some() {
    Columns history =
        Columns.of(
            new History(
                SPANS.stream()
                    .flatMap(span ->
                        Stream.of(span.invocation(), Objects.requireNonNull(span.completion())))
                    .sorted(Comparator.comparingLong(Op::index))
                    .toList()));

    Reason reason =
        Reason.of("process 1's write", position(0, 1, ""), " and process 2's", position(2, 3, ""));

    assertEquals(
        "process 1's write at 12.004 s and process 2's at 13.880 s",
        OperationTimes.ifDistinct(reason, Optional.of(history), List.of())
            .orElseThrow()
            .format(reason));
  }

  @Test
  void says_when_something_was_certain() {
    assertNames(
        "replaced at index 3 at the latest",
        "replaced at 13.880 s at the latest",
        Reason.format("replaced at %s at the latest", Moment.moment(3)));
    assertNames(
        "between index 2 and 3",
        "between 13.870 s and 13.880 s",
        Reason.format("between %s and %s", Moment.moment(2), new Moment(3, "")));
  }

  @Test
  void keeps_what_names_no_operation_of_the_run() {
    String other = "process 1 read $1 (ops 2-4) at index 99";

    assertNames(
        other,
        other,
        Reason.of("process 1 read $1", position(2, 4, ""), " at ", Moment.moment(99)));
  }

  @Test
  void keeps_a_value_that_looks_like_the_place_of_an_operation() {
    String words = "process 1 read \"100 % (ops 2-3) at index 3\"";

    assertNames(
        words, words, Reason.format("process %d read \"%s\"", 1, "100 % (ops 2-3) at index 3"));
  }

  @Test
  void keeps_its_operations_when_verdicts_are_combined() {
    Verdict part = Verdicts.invalid("key 1", Reason.of("process 2 wrote 4", position(2, 3, "")));

    Verdict whole =
        Outcome.aborted("Stopped.")
            .withHistoryVerdict(Verdict.of("all", List.of(part)), List.of())
            .verdict();

    assertEquals(List.of("key 1: process 2 wrote 4 (ops 2-3)", "Stopped."), whole.reasons());
    assertEquals(
        "key 1: process 2 wrote 4 at 13.880 s",
        new OperationTimes(SPANS).format(Reasons.fromSentences(whole.reasons()).getFirst()));
  }

  @Test
  void keeps_indices_if_times_do_not_distinguish_the_operations() {
    Contradiction found = SampleReports.staleRead().contradiction().orElseThrow();
    List<OperationSpan> instant =
        found.operations().stream()
            .map(span -> new OperationSpan(atOnce(span.invocation()), atOnce(span.completion())))
            .toList();
    String words = "process 2 wrote 4 (ops 2-3)";

    assertEquals("process 2 wrote 4 at 13.880 s", timed(found));
    assertEquals(words, timed(withCore(found, instant)), "no times in a file");
    assertEquals(words, timed(withCore(found, instant.subList(1, 2))), "and one operation");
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
        found.illegalIndex(),
        found.anomaly(),
        found.sentence(),
        found.sentenceWithKey(),
        found.details());
  }

  private static String timed(Contradiction found) {
    Reason reason = Reason.of("process 2 wrote 4", position(2, 3, ""));
    return OperationTimes.ifDistinct(reason, Optional.empty(), found.operations())
        .map(times -> times.format(reason))
        .orElse(reason.toString());
  }

  private static Position position(long invoked, long completed, String remark) {
    return new Position(invoked, OptionalLong.of(completed), remark, true);
  }

  private static void assertNames(String byIndex, String byTime, Reason reason) {
    assertEquals(byIndex, reason.toString());
    assertEquals(byTime, new OperationTimes(SPANS).format(reason));
  }
}

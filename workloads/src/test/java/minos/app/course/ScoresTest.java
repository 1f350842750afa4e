package minos.app.course;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import minos.app.course.CourseMetric.Grade;
import minos.app.course.CourseMetric.GradeLimits;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The scores of the course")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ScoresTest {
  private static final long MS = 1_000_000;
  private final Scores.Accumulator count = new Scores.Accumulator(List.of("n1", "n2", "n3"));

  @Test
  void count_what_replicas_send_to_one_another_and_not_what_clients_and_they_say() {
    asks(0, "get", "M1");
    replicas(3);
    answers(1, "ok", "M1");

    assertEquals(3, scores().valueOf(CourseMetric.TOTAL_MSGS));
  }

  @Test
  void count_fails_and_silence_as_failures_and_a_redirect_as_none() {
    asks(0, "get", "M1");
    asks(0, "put", "M2");
    asks(0, "put", "M3");
    asks(0, "put", "M4");
    answers(1, "fail", "M1");
    answers(1, "redirect", "M2");
    answers(1, "ok", "M3");

    assertEquals(2, scores().valueOf(CourseMetric.FAILURES));
  }

  @Test
  void count_each_further_answer_as_a_duplicate() {
    asks(0, "get", "M1");
    answers(1, "ok", "M1");
    answers(2, "ok", "M1");
    answers(3, "fail", "M1");

    assertEquals(2, scores().valueOf(CourseMetric.DUPLICATES));
    assertEquals(0, scores().valueOf(CourseMetric.FAILURES));
  }

  @Test
  void take_the_latency_in_the_middle_of_all_first_answers() {
    for (int i = 0; i < 5; i++) {
      asks(0, "get", "M" + i);
      answers((long) i * i, i == 4 ? "fail" : "ok", "M" + i);
    }

    assertEquals(OptionalDouble.of(0.004), scores().medianLatencySeconds());
  }

  @Test
  void of_nothing_that_was_answered_are_the_worst() {
    GradeLimits limits = new GradeLimits(1, 2, 3);

    assertEquals(Grade.NO_CREDIT, limits.grade(scores().valueOf(CourseMetric.MEDIAN_LATENCY)));
  }

  @Test
  void reach_a_tier_only_below_its_limit() {
    GradeLimits limits = new GradeLimits(1, 2, 3);

    assertEquals(Grade.BONUS, limits.grade(0.9));
    assertEquals(Grade.FULL_CREDIT, limits.grade(1));
    assertEquals(Grade.PARTIAL_CREDIT, limits.grade(2));
    assertEquals(Grade.NO_CREDIT, limits.grade(3));
  }

  @Test
  void say_what_falls_short_of_a_pass() {
    asks(0, "get", "M1");
    asks(0, "put", "M2");

    CourseTestConfiguration course =
        assertDoesNotThrow(() ->
            CourseTestConfigurationFile.read(
                "it", "{\"lifetime\": 9, \"replicas\": 3, \"requests\": 10, \"mix\": 0}"));
    assertEquals(
        List.of(
            "1 of 1 gets had no answer",
            "1 of 1 puts had no answer",
            "8 of 10 requests were not sent, since all clients were waiting for answers",
            "0 messages between replicas are too few for replication; expected at least 15"),
        count.scores(2).shortfalls(course));

    answers(1, "ok", "M1");
    answers(1, "ok", "M2");
    replicas(15);

    assertEquals(List.of(), count.scores(9).shortfalls(course));
  }

  @Test
  void leave_out_the_final_reads_even_if_the_first_request_was_sent_late() {
    List<Op> begun = Stream.of(5000L, 5060L, 7060L).map(ScoresTest::begunAt).toList();

    assertEquals(1560 * MS, ScoredRun.scoringCutoffNanos(begun, 2));
    assertEquals(Long.MAX_VALUE, ScoredRun.scoringCutoffNanos(begun, 3));
    assertEquals(0, ScoredRun.scoringCutoffNanos(begun, 0));
  }

  private static Op begunAt(long ms) {
    return new Op(0, ms * MS, 0, Op.Type.INVOKE, "read", 1L, null, Map.of());
  }

  private Scores scores() {
    return count.scores(1);
  }

  private void asks(long ms, String type, String mid) {
    count.addMessage(ms * MS, "client-0", "n1", type, mid);
  }

  private void answers(long ms, String type, String mid) {
    count.addMessage(ms * MS, "n1", "client-0", type, mid);
  }

  private void replicas(int messages) {
    for (int i = 0; i < messages; i++) {
      count.addMessage(0, "n1", "n2", "append", "");
    }
  }
}

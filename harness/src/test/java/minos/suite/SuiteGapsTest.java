package minos.suite;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import minos.suite.CaseRunResult.Ending;
import minos.untested.NotTested;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What a suite has not tested")
class SuiteGapsTest {
  @Test
  void leaves_out_a_fault_that_only_failed_runs_had() {
    String gaps =
        gapsOf(
            run(Ending.VALID, "select it", "power loss", "pauses"),
            run(Ending.INVALID, "select it", "pauses"));

    assertTrue(gaps.contains("pauses"), gaps);
    assertFalse(gaps.contains("power loss"), gaps);
  }

  @Test
  void has_the_remedy_of_the_most_thorough_run() {
    String gaps =
        gapsOf(
            run(Ending.VALID, "use dense faults", "snapshots", "pauses"),
            run(Ending.VALID, "lower the threshold", "snapshots"));

    assertTrue(gaps.contains("lower the threshold"), gaps);
  }

  private static String gapsOf(CaseRunResult first, CaseRunResult second) {
    return SampleCases.suite(
            SampleCases.report(SampleCases.real("a", 1), first),
            SampleCases.report(SampleCases.real("b", 2), second))
        .notTested()
        .toString();
  }

  private static CaseRunResult run(Ending ending, String remedy, String... subjects) {
    CaseRunResult run = SampleCases.attempt(ending, "a reason");
    List<NotTested> gaps =
        Stream.of(subjects)
            .map(subject ->
                new NotTested(
                    NotTested.Kind.FAULTS, NotTested.Importance.HIGH, subject, "not seen", remedy))
            .toList();
    return new CaseRunResult(
        ending,
        run.reasons(),
        run.command(),
        run.folder(),
        run.finding(),
        run.secondOpinion(),
        run.times(),
        run.metrics(),
        gaps);
  }
}

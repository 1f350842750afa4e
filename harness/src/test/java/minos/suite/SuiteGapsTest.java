package minos.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.fault.Situation;
import minos.suite.CaseRunResult.Ending;
import minos.suite.CaseRunResult.FaultCounts;
import minos.suite.CaseRunResult.Metrics;
import minos.untested.NotTested;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource({
    "deleted keys, many keys and large values",
    "five nodes, replication",
    "the data at n2, replication",
    "membership changes, replication",
    "a crash in an election, pauses",
    "whether a refused cas was rightly refused, pauses"
  })
  void keeps_a_gap_that_another_run_neither_lists_nor_tests(String gap, String otherGap) {
    String gaps = gapsOf(run(Ending.VALID, "fix", otherGap), run(Ending.VALID, "fix", gap));

    assertTrue(gaps.contains(gap), gaps);
    assertFalse(gaps.contains(otherGap), gaps);
  }

  @Test
  void leaves_out_a_situation_that_a_run_has_reached() {
    String reachedBySampleRuns = Situation.LED_AFTER_DIFF.description();

    assertEquals(
        "{}", gapsOf(run(Ending.VALID, "fix", reachedBySampleRuns), run(Ending.VALID, "fix")));
  }

  @ParameterizedTest
  @CsvSource({
    "failover, 500, clock, true",
    "failover, 500, pause, false",
    "many changes, 99, kill, true",
    "many changes, 500, kill, false"
  })
  void keeps_a_gap_unless_another_run_had_the_faults_and_operations_to_test_it(
      String gap, long ok, String faultGroup, boolean isKept) {
    Metrics metrics =
        new Metrics(
            ok,
            0,
            0,
            OptionalLong.empty(),
            FaultCounts.NONE,
            Map.of(),
            List.of(faultGroup),
            Map.of());
    CaseRunResult other = copyWith(run(Ending.VALID, "fix"), metrics, List.of());

    assertEquals(isKept, gapsOf(run(Ending.VALID, "fix", gap), other).contains(gap));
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
    return copyWith(run, run.metrics(), gaps);
  }

  private static CaseRunResult copyWith(CaseRunResult run, Metrics metrics, List<NotTested> gaps) {
    return new CaseRunResult(
        run.ending(),
        run.reasons(),
        run.command(),
        run.folder(),
        run.finding(),
        run.knossosOpinion(),
        run.times(),
        metrics,
        gaps);
  }
}

package minos.suite;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.suite.CaseRunResult.Ending;
import minos.suite.CaseRunResult.FaultCounts;
import minos.suite.CaseRunResult.Metrics;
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
            testing("power loss", run(Ending.INVALID, "select it", "pauses")));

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

  @Test
  void keeps_a_gap_that_another_run_neither_lists_nor_tests() {
    String gaps =
        gapsOf(
            run(Ending.VALID, "fix", "failover", "cas"), testing("cas", run(Ending.VALID, "fix")));
    assertTrue(gaps.contains("failover"), gaps);
    assertFalse(gaps.contains("cas"), gaps);
  }

  @Test
  void is_not_made_up_for_by_a_replay_another_store_or_a_run_without_a_verdict() {
    SuiteCase other = SampleCases.real("b", 2);
    SuiteCase replay = other.withReplay(Optional.of(new SuiteCase.Replay("1a", false)));
    CaseRunResult thorough = testing("pauses", run(Ending.VALID, "fix"));

    String gaps =
        SampleCases.suite(
                SampleCases.report(SampleCases.real("a", 1), run(Ending.VALID, "fix", "pauses")),
                SampleCases.report(replay, thorough),
                SampleCases.report(other.withStoreName("etcd"), thorough),
                SampleCases.report(other, testing("pauses", run(Ending.UNKNOWN, "fix"))))
            .notTested()
            .toString();

    assertTrue(gaps.contains("pauses"), gaps);
  }

  private static CaseRunResult testing(String subject, CaseRunResult run) {
    return copyWith(
        run,
        new Metrics(
            500,
            0,
            0,
            Optional.empty(),
            FaultCounts.NONE,
            Map.of(),
            List.of("pause"),
            Map.of(),
            List.of(subject),
            false,
            Optional.empty(),
            Map.of()),
        run.notTested());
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
        false,
        run.reasons(),
        run.command(),
        run.folder(),
        run.failure(),
        run.knossosOpinion(),
        run.times(),
        metrics,
        gaps);
  }
}

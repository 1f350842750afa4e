package minos.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.suite.CaseRunResult.Ending;
import minos.suite.finding.FindingSummary;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A suite whose shards have no failure")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SuiteVerdictTest {
  private static final CaseReport PASSED =
      SampleCases.report(SampleCases.real("kill", 1), SampleCases.attempt(Ending.VALID));
  private static final CaseReport NOT_RUN = withStatus(CaseStatus.NOT_RUN);

  private RequiredCases required = RequiredCases.ALL;
  private String commit = "c1";

  @Test
  void is_valid_if_all_of_them_finished() {
    SuiteReport merged = merge(shard(2, PASSED), shard(1, PASSED));

    assertEquals(Ending.VALID, merged.verdict());
    assertEquals(2, merged.cases().size());
  }

  @Test
  void is_unknown_if_one_is_missing() {
    assertUnknown("Shard 2/2 is missing.", merge(shard(1, PASSED)));
  }

  @Test
  void is_unknown_if_one_did_not_finish() {
    SuiteReport interrupted = shard(2, PASSED).resumedWithBudget(Optional.empty());

    assertUnknown("Shard 2/2 did not finish.", merge(shard(1, PASSED), interrupted));
  }

  @Test
  void keeps_their_problems_once() {
    assertUnknown(
        "No disk.", merge(with("No disk.", shard(1, PASSED)), with("No disk.", shard(2, PASSED))));
  }

  @Test
  void is_refused_if_they_tested_different_commits() {
    SuiteReport first = shard(1, PASSED);
    commit = "c2";

    Exception refusal =
        assertThrows(IllegalArgumentException.class, () -> merge(first, shard(2, PASSED)));

    String message = String.valueOf(refusal.getMessage());
    assertTrue(message.startsWith("gate 1/2 and gate 2/2 have tested different"), message);
  }

  @Test
  void needs_its_share_of_cases_only_in_all_shards_together() {
    required = new RequiredCases(0.5, List.of());
    SuiteReport slow = shard(2, NOT_RUN);

    assertEquals(
        Ending.VALID,
        merge(shard(1, PASSED), with(slow.notRunProblems().getFirst(), slow)).verdict());
    assertUnknown(
        "Only 1 of 3 cases ran, but 50 % must. Raise --budget, or lower 'must-run' in g.yaml.",
        merge(shard(1, PASSED, NOT_RUN), slow));
  }

  @Test
  void needs_each_case_that_it_names() {
    required = new RequiredCases(0, List.of("*pause*"));

    assertUnknown(
        "1 cases that g.yaml requires did not run: register pause [seed 2]. Raise --budget.",
        merge(shard(1, PASSED), shard(2, NOT_RUN)));
  }

  @Test
  void counts_no_replay_as_a_case_that_ran() {
    required = new RequiredCases(0.5, List.of());
    SuiteReport merged = merge(shard(1, PASSED, passedReplay()), shard(2, NOT_RUN, NOT_RUN));

    assertEquals(Ending.UNKNOWN, merged.verdict());
    assertEquals(List.of(passedReplay().testCase()), merged.replays());
  }

  @Test
  void is_unknown_if_only_a_replay_passed_beside_quarantined_cases() {
    required = new RequiredCases(0, List.of());

    assertUnknown(
        "No case has passed, since quarantined failures ended all that ran; fix the most frequent"
            + " one.",
        merge(shard(1, withStatus(CaseStatus.QUARANTINED), NOT_RUN), shard(2, passedReplay())));
  }

  @Test
  void counts_no_replay_without_a_verdict_as_passed() {
    CaseReport replay =
        SampleCases.report(passedReplay().testCase(), SampleCases.attempt(Ending.UNKNOWN, "slow"));

    assertEquals(1, merge(shard(1, PASSED), shard(2, replay)).count(CaseStatus.PASSED));
  }

  private static void assertUnknown(String problem, SuiteReport report) {
    assertEquals(List.of(problem), report.problems());
    assertEquals(Ending.UNKNOWN, report.verdict());
  }

  private static CaseReport withStatus(CaseStatus status) {
    return new CaseReport(SampleCases.real("pause", 2), status, "why", /* attempts= */ List.of());
  }

  private static CaseReport passedReplay() {
    SuiteCase replay =
        SampleCases.real("scenario", 1).withReplay(Optional.of(new SuiteCase.Replay("1a", false)));
    return SampleCases.report(replay, SampleCases.attempt(Ending.VALID));
  }

  private static SuiteReport with(String problem, SuiteReport shard) {
    return shard.withResults(
        Duration.ZERO, /* isComplete= */ true, List.of(problem), shard.cases());
  }

  private static SuiteReport merge(SuiteReport... shards) {
    return ShardMerger.merge(List.of(shards));
  }

  private SuiteReport shard(int index, CaseReport... cases) {
    return new SuiteReport(
        new SuiteReport.Request(
            "gate",
            "g.yaml",
            "0",
            Optional.of(new SuiteShard(index, 2)),
            /* budget= */ Optional.empty(),
            Optional.of(required)),
        SampleCases.NIGHT,
        Duration.ZERO,
        /* complete= */ true,
        Map.of(),
        List.of(),
        List.of(cases),
        FindingSummary.of(Optional.of(commit), List.of()));
  }
}

package minos.suite.schedule;

import static minos.suite.triage.SampleNights.MISSING;
import static minos.suite.triage.SampleNights.caused;
import static minos.suite.triage.SampleNights.failed;
import static minos.suite.triage.SampleNights.report;
import static minos.suite.triage.SampleNights.run;
import static minos.suite.triage.SampleNights.seen;
import static minos.suite.triage.SampleNights.shrunk;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Optional;
import minos.json.JsonRecords;
import minos.results.Scenario;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SampleCases;
import minos.suite.SuiteCase;
import minos.suite.finding.FailureRate;
import minos.suite.finding.FindingStatus;
import minos.suite.finding.Occurrence;
import minos.suite.finding.TrackedFinding;
import minos.suite.triage.Triage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

@DisplayName("The first night after a fix")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ConfirmedFixTest extends SchedulerFixture {
  private static final Occurrence FIXED = caused("acked-unsynced", shrunk(MISSING, "kill"));
  private static final Occurrence OTHER = caused("skipped", seen(MISSING, "kill"));
  private static final List<String> OF_OTHER = List.of(OTHER.symptom().fingerprint());

  @ParameterizedTest
  @CsvSource({"8, 6, GONE", "1, 13, GONE", "0, 9, KNOWN"})
  void needs_as_many_rounds_as_a_replay(int roundsPerRun, int runs, FindingStatus status) {
    TrackedFinding finding = nightWith(List.of(), List.of(), withRounds(run(), roundsPerRun));

    assertEquals(runs, saved.size());
    assertEquals(status, finding.status());
  }

  @Test
  void confirms_it_beside_an_accepted_finding_that_did_not_mask_the_bug() {
    accept(OTHER);

    assertEquals(
        FindingStatus.GONE, nightWith(List.of(), OF_OTHER, withRounds(run(OTHER), 8)).status());
    assertFalse(
        effects.stream()
            .anyMatch(
                it -> it instanceof SuiteEffect.Start start && start.run().endsAtViolation()));
  }

  @Test
  void confirms_nothing_beside_one_that_may_mask_it() {
    accept(OTHER);

    assertEquals(
        FindingStatus.KNOWN, nightWith(List.of(), List.of(), withRounds(run(OTHER), 8)).status());
  }

  @Test
  void counts_another_cause_that_shrinking_saw_as_a_failure_even_if_it_is_accepted() {
    accept(OTHER);

    TrackedFinding finding = nightWith(OF_OTHER, OF_OTHER, withRounds(run(OTHER), 8));

    assertEquals(new FailureRate(1, 1), finding.history().nights().getLast().replays());
  }

  /** Replays a scenario that failed in 3 of 4 runs with 5 rounds in all. */
  private TrackedFinding nightWith(List<String> causes, List<String> beside, CaseRunResult each) {
    Scenario scenario =
        Scenario.of(FIXED.scenario().orElseThrow().test(), 3, 4, Optional.empty())
            .with(new Scenario.Measured(5, 0, causes, beside));
    CaseReport first = failed(FIXED.withScenario(Optional.of(scenario)));
    memory = Triage.classify(memory, report(1, List.of(), first), Optional.empty()).memory();
    String fingerprint = FIXED.symptom().fingerprint();
    start(
        SampleCases.real("scenario", 1)
            .withReplay(Optional.of(new SuiteCase.Replay(fingerprint, false))));
    while (!active.isEmpty()) {
      end(each);
    }
    CaseReport replays = scheduler.allCases().getFirst();
    return Triage.classify(memory, report(2, quarantine, replays), Optional.empty())
        .memory()
        .find(fingerprint)
        .orElseThrow();
  }

  private static CaseRunResult withRounds(CaseRunResult run, int rounds) {
    return JsonRecords.read(
        ((ObjectNode) JsonRecords.toTree(run)).put("rounds", rounds), CaseRunResult.class);
  }
}

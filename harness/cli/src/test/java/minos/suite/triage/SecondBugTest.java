package minos.suite.triage;

import static minos.suite.triage.SampleNights.CRASH;
import static minos.suite.triage.SampleNights.MISSING;
import static minos.suite.triage.SampleNights.failed;
import static minos.suite.triage.SampleNights.passed;
import static minos.suite.triage.SampleNights.repeated;
import static minos.suite.triage.SampleNights.replays;
import static minos.suite.triage.SampleNights.run;
import static minos.suite.triage.SampleNights.seen;
import static minos.suite.triage.SampleNights.shrunk;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minos.outcome.Finding;
import minos.outcome.stack.Signature;
import minos.quarantine.Quarantine;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SampleCases;
import minos.suite.finding.Occurrence;
import minos.suite.finding.Symptom;
import minos.suite.report.FindingText;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A quarantine with a second bug behind it")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SecondBugTest extends QuarantinedNights {
  @Test
  void does_not_count_after_a_rise_until_its_entry_changes() {
    accept(GAP);
    assertEquals(0, night(failed(GAP), passed(500)));

    assertEquals(1, night(often(GAP)));
    assertWarnings("far more often");
    assertEquals(1, night(often(GAP)));
    assertEquals(0, night(failed(GAP), passed(50)));
    assertEquals(1, night(often(GAP)));

    pasteAgain();
    assertEquals(0, night(often(GAP)));
    assertEquals(0, night(often(GAP)));
    assertWarnings();
  }

  @Test
  void accepts_a_rise_in_a_gate_that_saves_no_findings_if_its_entry_changes() {
    accept(GAP);
    night(failed(GAP), passed(50));
    assertFalse(matcher(often(GAP)).quarantineOf(GAP).isPresent());

    pasteAgain();
    assertTrue(matcher(often(GAP)).quarantineOf(GAP).isPresent());
  }

  private void pasteAgain() {
    quarantine.add(
        new Quarantine(
            quarantine.getLast().target(), "storage", "#1, #2", LocalDate.MAX, "n.yaml:10"));
  }

  @Test
  void does_not_count_if_accepted_causes_rise_together() {
    Occurrence stale =
        seen(new Symptom("raft-kv", MISSING.kind(), new Signature("stale", List.of()), false));
    accept(GAP);
    accept(stale);
    night(failed(GAP), failed(stale), passed(20));

    assertEquals(1, night(failed(GAP), failed(GAP), failed(stale), failed(stale), passed(3)));
    assertWarnings(GAP.key().fingerprint(), stale.key().fingerprint());
  }

  @ParameterizedTest
  @CsvSource({"etcd, CONTRADICTION", "raft-kv, HANG"})
  void does_not_count_if_causes_rise_together_while_another_kind_or_store_calms_down(
      String store, Finding.Kind kind) {
    Occurrence stale =
        seen(new Symptom("raft-kv", MISSING.kind(), new Signature("stale", List.of()), false));
    Occurrence other = seen(new Symptom(store, kind, new Signature("other", List.of()), true));
    List.of(GAP, stale, other).forEach(this::accept);
    night(
        Stream.concat(Stream.of(failed(GAP), failed(stale), passed(19)), Stream.of(often(other)))
            .toArray(CaseReport[]::new));

    assertEquals(1, night(failed(GAP), failed(GAP), failed(stale), failed(stale), passed(3)));
  }

  @Test
  void does_not_count_after_a_rise_that_runs_without_its_faults_would_hide() {
    accept(GAP);
    night(failed(GAP), passed(20));
    CaseRunResult paused = SampleCases.attempt(CaseRunResult.Ending.VALID, List.of("pause"));
    CaseReport withoutKills = repeated(SampleCases.real("kill", 3), 500, paused);

    assertEquals(1, night(failed(GAP), failed(GAP), failed(GAP), failed(GAP), withoutKills));
    CaseReport spread = inQueues(failed(GAP));
    assertEquals(1, night(spread, spread, spread, spread, withoutKills));
  }

  @Test
  void does_not_count_after_a_spread_that_passing_replays_would_hide() {
    accept(GAP);
    night(failed(GAP), passed(20));
    CaseReport spread = inQueues(failed(GAP));

    assertEquals(1, night(spread, spread, spread, spread, replays(seen(CRASH), 500, run())));
  }

  @Test
  void is_not_needless_because_of_passes_that_could_not_show_its_finding() {
    Occurrence crash = seen(CRASH, "kill");
    CaseRunResult paused = SampleCases.attempt(CaseRunResult.Ending.VALID, List.of("pause"));
    night(passed(500));
    night(failed(crash), passed(1));

    night(passed(1), repeated(SampleCases.real("kill", 3), 500, paused), replays(GAP, 500, run()));
    assertTrue(only().isOpen());

    night(passed(500));
    assertFalse(only().isOpen());
  }

  @Test
  void does_not_count_if_its_finding_spreads_to_cases_that_used_to_pass() {
    accept(GAP);
    night(failed(GAP), inQueues(passed(20)));
    var setups = only().span().failedSetups();
    CaseReport[] spread =
        Stream.of(often(GAP)).map(QuarantinedNights::inQueues).toArray(CaseReport[]::new);

    assertEquals(1, night(spread));
    assertEquals(1, night(spread));
    assertEquals(setups, only().span().failedSetups());
    assertEquals(0, night(often(GAP)), "only the cases that always failed");
  }

  @Test
  void ends_when_the_replays_of_several_nights_have_passed_while_cases_failed() {
    accept(GAP);
    night(failed(GAP));
    CaseReport other = inQueues(failed(seen(SKIPPED)));

    assertEquals(0, night(replays(GAP, 2, run()), other, passed(1)));
    assertEquals(1, night(replays(GAP, 2, run()), other));
    assertEquals(1, night(other));
    assertWarnings("probably another bug");

    night(replays(GAP, 50, run()), passed(200));
    assertTrue(only().isOpen(), "neither could show the other bug");

    night(inQueues(failed(shrunk(SKIPPED))));
    assertTrue(only().isReproducible());
    assertEquals(0, night(other, passed(1)));
  }

  @Test
  void is_not_offered_for_a_finding_that_no_case_could_show() {
    night(failed(GAP));
    assertTrue(new FindingText(only()).nextSteps(last).containsKey(Quarantine.KEY));

    night(inQueues(passed(1)));
    assertEquals(Map.of(), new FindingText(only()).nextSteps(last));
  }

  @Test
  void of_a_crash_counts_at_any_rate() {
    accept(seen(CRASH));
    night(failed(seen(CRASH)), passed(50));

    assertEquals(0, night(often(seen(CRASH))));
  }

  @Test
  void ends_only_when_enough_replays_of_its_scenario_have_passed() {
    accept(GAP);
    night(failed(GAP));

    assertTrue(matcher(replays(GAP, 3, run())).quarantineOf(GAP).isPresent());
    assertTrue(
        matcher(replays(GAP, 9, run()), replays(GAP, 1, run(GAP))).quarantineOf(GAP).isPresent());
    assertFalse(
        matcher(replays(GAP, 4, run()), replays(GAP, 1, run(seen(CRASH))))
            .quarantineOf(GAP)
            .isPresent());
    assertEquals(1, night(replays(GAP, 4, run()), failed(GAP)));
    assertWarnings("probably another bug");
  }
}

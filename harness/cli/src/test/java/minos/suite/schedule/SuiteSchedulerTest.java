package minos.suite.schedule;

import static minos.suite.SampleCases.real;
import static minos.suite.SampleCases.simulated;
import static minos.suite.triage.SampleNights.MISSING;
import static minos.suite.triage.SampleNights.run;
import static minos.suite.triage.SampleNights.seen;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import minos.suite.CaseRunResult;
import minos.suite.CaseRunResult.Ending;
import minos.suite.CaseStatus;
import minos.suite.RequiredCases;
import minos.suite.SampleCases;
import minos.suite.SuiteCase;
import minos.suite.schedule.SuiteEffect.EndRuns;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The scheduler of a suite")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SuiteSchedulerTest extends SchedulerFixture {
  @Test
  void starts_replays_first_and_then_the_cases_that_must_run() {
    room = 3;
    required = new RequiredCases(0, List.of("*must*"));
    start(real("may", 1), real("must", 1), replay(1));

    assertActive(2, 1, 0);
  }

  @Test
  void runs_a_limited_number_of_simulations_and_none_beside_a_real_run() {
    room = 9;
    start(simulated("a", 1), simulated("a", 2), simulated("a", 3), real("b", 1));
    assertActive(0, 1);
    end(run(), run());
    assertActive(2);
    end(run());
    assertActive(3);
    assertEquals(3, scheduler.finishedCases().size());
  }

  @Test
  void skips_a_case_that_cannot_run_only_if_it_is_optional() {
    SuiteCase absent = real("absent", 1);
    start(
        absent,
        new SuiteCase(
            "nightly",
            "absent",
            absent.options(),
            absent.expectation(),
            /* isOptional= */ true,
            "n.yaml:1"));

    assertEnded(CaseStatus.ERROR, CaseStatus.UNAVAILABLE);
  }

  @Test
  void skips_the_other_seeds_of_an_optional_test_that_the_servers_could_not_take() {
    start(optional(real("alone", 1)), optional(real("alone", 2)), optional(real("other", 1)));
    end(CaseRunResult.error(true, SampleCases.NIGHT, "it needs peers", Duration.ZERO));
    assertActive(2);
    end(run());

    assertEnded(CaseStatus.UNAVAILABLE, CaseStatus.UNAVAILABLE, CaseStatus.PASSED);
  }

  private static SuiteCase optional(SuiteCase it) {
    return new SuiteCase(
        it.suite(), it.name(), it.options(), it.expectation(), /* isOptional= */ true, "n.yaml:1");
  }

  @Test
  void retries_an_unknown_run_with_its_seed_but_never_a_violation() {
    start(real("a", 7));
    end(UNKNOWN);
    assertEquals(List.of(new ScheduledRun(0, 2, real("a", 7), List.of(), false)), active);
    end(run(BUG));

    assertEnded(CaseStatus.VIOLATION);
  }

  @Test
  void keeps_the_results_from_before_an_interruption_when_it_resumes() {
    SuiteCase[] cases = {real("a", 1), real("a", 2), real("a", 3)};
    start(cases);
    end(run(BUG));
    step(new SuiteEvent.Interrupted());
    end(run());
    assertEnded(CaseStatus.VIOLATION, CaseStatus.NOT_RUN, CaseStatus.NOT_RUN);

    start(cases);
    end(run(), run());
    assertEnded(CaseStatus.VIOLATION, CaseStatus.PASSED, CaseStatus.PASSED);
  }

  @Test
  void fails_fast_by_cancelling_other_runs_whose_violations_still_count() {
    failsFast = true;
    room = 3;
    start(real("a", 1), real("a", 2), real("a", 3), real("a", 4), real("a", 5));
    end(run());
    assertFalse(effects.contains(EndRuns.CANCEL));
    end(run(BUG), run(BUG), CRASHED);

    assertEquals(1, Collections.frequency(effects, EndRuns.CANCEL));
    assertEnded(
        CaseStatus.PASSED,
        CaseStatus.VIOLATION,
        CaseStatus.VIOLATION,
        CaseStatus.NOT_RUN,
        CaseStatus.NOT_RUN);
  }

  @Test
  void ends_runs_beyond_the_budget_in_stages_and_counts_crashes_until_it_aborts() {
    budget = Optional.of(Duration.ofSeconds(100));
    room = 3;
    start(real("a", 1), real("a", 2), real("a", 3));

    assertEquals(List.of(), tick(99));
    assertEquals(List.of(EndRuns.STOP), tick(100));
    end(CRASHED, UNKNOWN.with(run(seen(MISSING)).finding().orElseThrow()));
    assertEquals(List.of(EndRuns.STOP), tick(145));
    assertEquals(List.of(EndRuns.ABORT), tick(175));
    assertEquals(List.of(), tick(999));
    end(CRASHED);
    assertEnded(CaseStatus.UNKNOWN, CaseStatus.NOT_RUN, CaseStatus.NOT_RUN);
  }

  @Test
  void tries_one_short_case_in_a_small_budget_and_then_knows_its_time() {
    budget = Optional.of(Duration.ofSeconds(20));
    room = 2;
    start(real("a", 1), real("a", 2).with("time", "3s"), real("a", 3).with("time", "3s"));
    assertActive(1);
    seconds = 4;
    end(taking(4, run()));

    assertActive(2);
  }

  @Test
  void keeps_a_crash_at_the_start_if_its_retry_is_stopped() {
    start(real("a", 1));
    end(SampleCases.attempt(Ending.ERROR, "no start").with(CRASHED.finding().orElseThrow()));
    step(new SuiteEvent.Interrupted());
    end(UNKNOWN);

    assertEnded(CaseStatus.ERROR);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "VALID | 1",
        "INVALID | 0",
      })
  void forecasts_only_from_runs_that_did_not_end_early(Ending first, int started) {
    budget = Optional.of(Duration.ofSeconds(100));
    start(real("a", 1), real("a", 2));
    seconds = 60;
    end(taking(31, SampleCases.attempt(first)));

    assertEquals(started, active.size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "false | false | 1 | 1",
        "true | false | 1 | 0",
        "true | true | 0.5 | 1",
        "true | true | 0.4 | 0",
      })
  void reserves_time_to_shrink_but_for_an_accepted_finding_only_spare_time(
      boolean shouldShrink, boolean isAccepted, double mustRun, int started) {
    budget = Optional.of(Duration.ofSeconds(100));
    shrinks = shouldShrink;
    required = new RequiredCases(mustRun, List.of());
    if (isAccepted) {
      acceptBug();
    }
    start(real("a", 1), real("a", 2));
    end(run(BUG));

    assertEquals(started, active.size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "VALID | UNAVAILABLE",
        "INVALID | NOT_RUN",
      })
  void merges_like_cases_of_a_slow_store_but_drops_them_only_after_a_pass(
      Ending ending, CaseStatus merged) {
    required = new RequiredCases(0, List.of());
    budget = Optional.of(Duration.ofSeconds(100));
    SuiteCase dense = real("a", 1).with("fault-schedule", "dense");
    start(
        dense,
        dense.with("seed", "2"),
        real("b", 1),
        dense.with("seed", "3"),
        dense.with("seed", "4"));
    end(taking(60, run()));

    assertEquals(List.of(3), active.getFirst().replacedCases());
    assertEquals(Duration.ofMinutes(1), active.getFirst().effectiveCase().time());
    seconds = 90;
    end(SampleCases.attempt(ending));
    assertEquals(merged, scheduler.allCases().get(3).status());
    assertEquals("too little of the budget was left", scheduler.allCases().getLast().reason());
  }

  @Test
  void merges_no_more_cases_into_a_run_than_its_share() {
    required = new RequiredCases(0, List.of());
    room = 2;
    start(
        IntStream.range(0, 9)
            .mapToObj(it ->
                real(it < 6 ? "a" : "absent", 1)
                    .with("fault-schedule", "dense")
                    .with("seed", "" + it))
            .toArray(SuiteCase[]::new));

    end(taking(60, run()));

    assertEquals(List.of(3), active.getLast().replacedCases());
  }

  @Test
  void replays_once_alone_and_then_side_by_side_with_new_seeds() {
    room = 9;
    start(replay(4));
    assertActive(0);
    end(run());
    assertEquals(List.of(2, 3, 4), active.stream().map(ScheduledRun::number).toList());
    assertEquals(
        IntStream.of(1, 2, 3).mapToObj(replay(4)::forNextAttempt).toList(),
        active.stream().map(ScheduledRun::effectiveCase).toList());
    end(run(), run(), run());

    assertEnded(CaseStatus.PASSED);
  }

  @Test
  void lets_cases_go_first_after_a_third_of_the_budget_and_gives_the_rest_to_replays() {
    budget = Optional.of(Duration.ofMinutes(15));
    start(replay(9), real("a", 1));
    end(run());
    assertActive(0);
    seconds = 300;
    end(run());
    assertActive(1);
    end(run());
    assertActive(0);
    seconds = 899;
    end(run());

    assertEnded(CaseStatus.PASSED, CaseStatus.PASSED);
    assertEquals(3, scheduler.allCases().getFirst().attempts().size());
  }

  @Test
  void ends_a_replay_when_its_finding_shows() {
    acceptBug();
    start(replay(4));
    end(run(), run(BUG));

    assertEnded(CaseStatus.QUARANTINED);
  }

  @Test
  void ends_a_replay_when_another_finding_fails_the_suite() {
    start(replay(4));
    end(run(seen(MISSING)));

    assertEnded(CaseStatus.VIOLATION);
  }

  @Test
  void gives_a_replay_one_more_retry_for_each_valid_run() {
    start(replay(4));
    end(UNKNOWN, run(), UNKNOWN, UNKNOWN);

    assertEnded(CaseStatus.PASSED);
  }

  @Test
  void omits_the_trigger_of_an_accepted_finding_until_a_case_passes_and_then_in_every_other_case() {
    acceptBug();
    SuiteCase whole = real("a", 1).with("faults", "available");
    start(whole, whole, whole);
    assertFalse(active.getFirst().endsAtViolation());

    end(run(BUG));
    assertTrue(active.getFirst().endsAtViolation(), "the first attempt has had all faults");
    assertActive(0);
    assertEquals(whole.withoutFaults("kill"), active.getFirst().effectiveCase());
    end(run());
    assertEquals(whole.withoutFaults("kill"), active.getFirst().effectiveCase());
    end(run());
    assertEquals(whole, active.getFirst().effectiveCase());
    end(run(BUG));
    assertEnded(CaseStatus.PASSED, CaseStatus.PASSED, CaseStatus.QUARANTINED);
  }
}

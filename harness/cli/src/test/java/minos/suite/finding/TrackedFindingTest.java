package minos.suite.finding;

import static minos.suite.triage.SampleNights.CRASH;
import static minos.suite.triage.SampleNights.MISSING;
import static minos.suite.triage.SampleNights.seen;
import static minos.suite.triage.SampleNights.shrunk;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.Signature;
import minos.quarantine.Quarantine;
import minos.results.PassedReplays;
import minos.suite.SampleCases;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A tracked finding")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TrackedFindingTest {
  private static final int FIRST_NIGHT = 100;

  private static Night night(int number) {
    return new Night(SampleCases.NIGHT.plus(Duration.ofDays(number)), Optional.of("c" + number));
  }

  /** Each night is like {@code NEW 1/4 0/2}: its status, and its rates in cases and in replays. */
  private static TrackedFinding tracked(Occurrence example, String nights) {
    FindingHistory history = FindingHistory.EMPTY;
    int number = FIRST_NIGHT;
    for (String each : nights.split("; ", -1)) {
      String[] words = each.split(" ", -1);
      history =
          history.plus(
              new FindingHistory.Entry(
                  night(number++),
                  FindingStatus.valueOf(words[0]),
                  rate(words[1]),
                  rate(words[2]).failed(),
                  new PassedReplays(rate(words[2]).passed(), rate(words[2]).passed()),
                  Optional.empty()));
    }
    var span =
        new TrackedFinding.Span(
            Optional.of("stored"), night(FIRST_NIGHT), night(number - 1), List.of());
    return new TrackedFinding(
        example.key().fingerprint(), Optional.empty(), example, span, history, Optional.empty());
  }

  private static FailureRate rate(String text) {
    String[] counts = text.split("/", -1);
    return new FailureRate(Integer.parseInt(counts[0]), Integer.parseInt(counts[1]));
  }

  private static FindingMemory afterNights(int nights, int passesInEach, String fault) {
    FindingMemory memory = FindingMemory.EMPTY;
    for (int number = 1; number <= nights; number++) {
      for (String store : List.of("raft-kv", "other")) {
        memory =
            memory.withPassedRuns(
                PassedRuns.of(
                    night(number), store, Collections.nCopies(passesInEach, List.of(fault))));
      }
    }
    return memory;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "false | KNOWN 0/0 0/3",
        "true | KNOWN 0/0 0/3; KNOWN 0/0 0/1",
        "false | KNOWN 0/0 0/3; KNOWN 1/1 0/0; KNOWN 0/0 0/1",
        "false | KNOWN 0/3 0/0",
        "true | KNOWN 0/4 0/0",
        // Once a replay has passed, only replays count.
        "false | KNOWN 0/99 0/1",
      })
  void is_ruled_out_by_enough_passes_since_its_last_failure(boolean isRuledOut, String nights) {
    assertEquals(
        isRuledOut,
        tracked(shrunk(CRASH), "NEW 10/10 0/0; " + nights).isRuledOut(Integer.MAX_VALUE));
  }

  @Test
  void that_is_rare_is_ruled_out_after_sixty_nights_if_they_tested_it() {
    assertFalse(
        tracked(seen(CRASH), "NEW 1/99 0/0" + "; KNOWN 0/1 0/0".repeat(59))
            .isRuledOut(Integer.MAX_VALUE));
    assertTrue(
        tracked(seen(CRASH), "NEW 1/99 0/0" + "; KNOWN 0/1 0/0".repeat(60))
            .isRuledOut(Integer.MAX_VALUE));
    assertFalse(
        tracked(seen(CRASH), "NEW 1/99 0/0" + "; KNOWN 0/0 0/0".repeat(60))
            .isRuledOut(Integer.MAX_VALUE));
  }

  @Test
  void that_fails_every_other_replay_is_probably_fixed_after_four_passes() {
    assertEquals(
        Optional.empty(), tracked(shrunk(CRASH), "NEW 1/1 5/20; KNOWN 0/0 0/3").probableFix());
    assertTrue(
        tracked(shrunk(CRASH), "NEW 1/1 5/20; KNOWN 0/0 0/4")
            .probableFix()
            .orElseThrow()
            .areReplays());
    assertEquals(
        Optional.empty(), tracked(shrunk(CRASH), "NEW 1/1 5/20; GONE 0/0 0/40").probableFix());
    assertFalse(tracked(seen(CRASH), "NEW 1/1 0/0").isReproducible());
  }

  @Test
  void without_a_failing_scenario_is_probably_fixed_by_cases_but_not_by_one() {
    assertEquals(
        Optional.empty(), tracked(seen(CRASH), "NEW 1/1 0/0; KNOWN 0/2 0/0").probableFix());
    assertEquals(
        Optional.of(new TrackedFinding.Passes(6, 41, /* areReplays= */ false)),
        tracked(seen(CRASH), "NEW 3/10 0/0; KNOWN 0/6 0/0").probableFix());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "11/17 | 4/18 | 0.0134",
        "3/4 | 1/4 | 0.2429",
        "1/10 | 15/1000 | 0.1482",
      })
  void has_a_higher_rate_than_another_by_Fishers_test(String one, String other, double chance) {
    assertTrue(rate(one).exceeds(rate(other), chance + 0.0002));
    assertFalse(rate(one).exceeds(rate(other), chance - 0.0002));
  }

  @Test
  void has_a_higher_rate_only_with_twice_the_odds_however_many_runs_there_are() {
    assertFalse(rate("15000/100000").exceeds(rate("10000/100000"), 0.01));
    assertTrue(rate("20000/100000").exceeds(rate("10000/100000"), 0.01));
  }

  @Test
  void has_the_rate_from_its_return_to_its_last_failure() {
    TrackedFinding finding =
        tracked(
            seen(CRASH),
            "NEW 9/9 0/0; GONE 0/9 0/0; RETURNED 1/4 0/0; KNOWN 2/4 0/0; KNOWN 0/9 0/0");

    assertEquals("3 of 8 runs", finding.caseFailureRate().describe());
    assertEquals(Optional.of(night(FIRST_NIGHT + 1)), finding.history().lastNightDeclaredGone());
  }

  @Test
  void is_new_then_known_and_returns_only_after_it_was_gone() {
    assertEquals(FindingStatus.NEW, FindingHistory.EMPTY.statusIfSeen());
    assertEquals("known", tracked(seen(CRASH), "NEW 1/1 0/0").history().statusIfSeen().label());
    assertEquals("returned", tracked(seen(CRASH), "GONE 0/1 0/0").history().statusIfSeen().label());
  }

  @Test
  void that_fails_6_of_30_runs_needs_24_passes_with_its_faults_for_a_good_commit() {
    TrackedFinding finding = tracked(shrunk(CRASH, "kill"), "NEW 6/30 0/0");

    assertEquals(Optional.of("c7"), afterNights(10, 6, "power-loss").lastGoodCommit(finding));
    assertEquals(Optional.empty(), afterNights(59, 6, "pause").lastGoodCommit(finding));
    assertEquals(Optional.of("stored"), afterNights(60, 6, "pause").lastGoodCommit(finding));
  }

  @Test
  void forgets_a_night_that_is_counted_again() {
    Occurrence crash = seen(CRASH);
    var memory =
        new FindingMemory(
                List.of(
                    tracked(seen(MISSING), "NEW 1/1 0/0"),
                    tracked(crash, "NEW 1/2 0/0; KNOWN 3/4 0/0")),
                afterNights(FIRST_NIGHT + 1, 1, "kill").passedRuns())
            .withoutNight(night(FIRST_NIGHT + 1));

    assertEquals(rate("1/2"), memory.find(crash.key()).orElseThrow().caseFailureRate());
    assertEquals(memory.find(crash.key()), memory.find(crash.key().fingerprint()));
    assertEquals(2 * 59, memory.passedRuns().size());
  }

  @Test
  void could_show_only_with_its_settings_but_with_any_build() {
    CaseSetup failed = CaseSetup.of("set", "3", Map.of("sync", "off", "binary", "old/kv"));
    TrackedFinding finding =
        tracked(seen(CRASH), "NEW 1/1 0/0")
            .with(new TrackedFinding.Span(Optional.empty(), night(1), night(1), List.of(failed)));

    assertTrue(
        finding.couldShowIn(CaseSetup.of("set", "3", Map.of("sync", "off", "binary", "new/kv"))));
    assertFalse(
        finding.couldShowIn(CaseSetup.of("set", "3", Map.of("sync", "on", "binary", "old/kv"))));
  }

  @Test
  void of_the_last_release_could_show_only_with_the_workload_of_its_scenario() {
    TrackedFinding finding = tracked(shrunk(CRASH), "NEW 1/1 0/0");
    String workload = shrunk(CRASH).scenario().orElseThrow().test().clients().workload();

    assertTrue(finding.couldShowIn(CaseSetup.of(workload, "3", Map.of())));
    assertFalse(finding.couldShowIn(CaseSetup.of("other", "3", Map.of())));
  }

  @Test
  void names_its_trigger_only_if_it_is_shrunk_and_its_symptom_is_broad() {
    assertEquals("missing write, after network faults", shrunk(MISSING, "network").describe());
    assertEquals("missing write, without a fault", shrunk(MISSING).describe());
    assertEquals("missing write", seen(MISSING, "network").describe());
    assertEquals("crash: KeyError, in recover", shrunk(CRASH, "network").describe());
    assertEquals(List.of(), seen(MISSING, "network").triggers());
    assertEquals(List.of(List.of("network")), shrunk(MISSING, "network").triggers());
    assertEquals(List.of("kill", "power-loss"), seen(MISSING, "power-loss").possibleCauses());
  }

  @Test
  void matches_a_hang_with_more_waiting_functions_if_they_share_two() {
    assertTrue(hang("a", "b").matches(hang("a", "b", "put")));
    assertTrue(hang("a", "b", "put").matches(hang("a", "b")));
    assertFalse(hang("a").matches(hang("a", "b")));
    assertFalse(hang("a", "c").matches(hang("a", "b")));
  }

  private static Symptom hang(String... functions) {
    return new Symptom(
        "raft-kv", Finding.Kind.HANG, new Signature("stuck", List.of(functions)), false);
  }

  @Test
  void may_hide_other_bugs_if_it_is_broad_and_accepted_by_its_fingerprint() {
    Symptom weak =
        Symptom.of(Finding.of(RunCheck.NODES, false, List.of("It exited.")), "raft-kv", "set");
    var entry =
        new Quarantine(new Quarantine.Cases("*"), "storage", "#1", LocalDate.MAX, "n.yaml:9");
    TrackedFinding accepted = tracked(seen(weak), "NEW 1/1 0/0").withQuarantine(Optional.of("#2"));
    TrackedFinding inCase =
        accepted.with(seen(MISSING)).withQuarantine(Optional.of(entry.description()));
    TrackedFinding exact = tracked(seen(CRASH), "NEW 1/1 0/0").withQuarantine(Optional.of("#3"));
    var summary =
        new FindingSummary(
            Optional.empty(),
            List.of(entry),
            Optional.empty(),
            List.of(exact, accepted, inCase),
            List.of());

    assertEquals(List.of(accepted.fingerprint()), summary.weakQuarantines());
    assertEquals(Optional.of(accepted), summary.find(accepted.fingerprint()));
    assertEquals(1, summary.notTested("raft-kv").size());
    assertTrue(summary.notTested("raft-kv").getFirst().contains("server failed"));
  }
}

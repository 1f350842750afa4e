package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.check.Validity;
import minos.check.Verdict;
import minos.check.proof.Reason;
import minos.cluster.Sighting;
import minos.fault.FaultExposure;
import minos.fault.FaultValue;
import minos.fault.ProvenFaults;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.run.BackgroundResults;
import minos.run.Coverage;
import minos.run.RunResult;
import minos.untested.NotTested;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A run with a valid history")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RunDoubtsTest {
  private final MadeUpRun run = new MadeUpRun();

  private void assertPasses() {
    assertEquals(Validity.VALID, run.outcome().validity(), run.outcome()::toString);
  }

  private void assertUnknown(String reason) {
    Verdict verdict = run.outcome().verdict();
    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertTrue(verdict.reasons().toString().contains(reason), verdict.reasons()::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "write | 2 | 30 | UNKNOWN",
        "read | 9 | 100 | UNKNOWN",
        "read | 10 | 100 | VALID",
        "write | 2 | 29 | VALID",
        "cas | 2 | 100 | VALID",
      })
  void is_unknown_if_under_a_tenth_of_many_plain_operations_succeeded(
      String f, int ok, int invoked, Validity validity) {
    run.succeed(f, ok, invoked);
    assertEquals(validity, run.outcome().validity());

    run.reliable.add(f);
    assertPasses();
  }

  @Test
  void says_how_few_plain_operations_succeeded() {
    run.succeed("write", 2, 30);

    assertUnknown("Only 2 of 30 write operations succeeded");
  }

  @Test
  void is_unknown_if_writes_kept_failing_under_load() {
    run.wasStuck = true;

    assertUnknown("ended the load at 20.0 s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "4 | VALID",
        "5 | UNKNOWN",
      })
  void is_unknown_after_an_outage_of_a_majority_with_five_late_writes(
      int lateWrites, Validity validity) {
    run.inject("kill-one", FaultExposure.FULL, MadeUpRun.withMajority(false, lateWrites));
    assertEquals(validity, run.outcome().validity());

    run.inject("pause-one");
    assertPasses();
  }

  @Test
  void needs_one_effective_fault_of_each_kind_that_the_user_chose() {
    run.selected = "kill,pause";
    run.inject("pause-one");
    run.inject("kill-one", FaultExposure.ineffective("it was down"));
    assertUnknown("missed its target: it was down");

    run.inject("kill-one");
    assertPasses();
  }

  @Test
  void needs_one_effective_kind_if_Minos_chose_them() {
    run.selected = "kill,pause";
    run.isUserSelected = false;
    assertUnknown("never started");
    run.inject("kill-one", FaultExposure.ineffective("it was down"));
    assertUnknown("missed its target");

    run.inject("kill-one");
    assertPasses();
  }

  @Test
  void is_unknown_if_the_schedule_has_no_place_for_a_requested_fault() {
    run.unscheduled = "pause";

    assertUnknown("Fault pause was requested, but no known sequence");
  }

  @Test
  void must_hit_a_requested_leader_only_if_the_store_reports_one() {
    run.selected = "kill-leader";
    run.inject("kill-leader", FaultExposure.leaderMissed("n2 led"));
    assertUnknown("n2 led");

    run.reportsLeader = false;
    assertPasses();
  }

  @Test
  void does_not_blame_overload_for_a_fault_without_effect() {
    run.overload = Optional.of(new RunResult.Overload("load 9", MadeUpRun.SECOND));
    run.wasStuck = true;
    run.selected = "kill,pause";
    run.inject("pause-one");
    assertUnknown("overloaded");

    run.inject("kill-one", FaultExposure.ineffective("it was down"));
    assertFalse(run.outcome().hasDoubtFrom(RunCheck.OVERLOAD));
  }

  @Test
  void says_that_an_unhealed_damage_may_keep_a_server_down() {
    run.faults.add(ProvenFaults.active("disk-flip-log-one", new FaultValue.Nodes(List.of("n1"))));

    assertUnknown("damaged a file of n1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "disk-flip-log-one | n1 | 2 | panic: bad checksum | LINEARIZABLE",
        "disk-flip-log-one | n1 | 6 | panic: nil map | UNKNOWN",
        "disk-flip-log-one | n1 | 1 | panic: bad checksum | SERVER FAILED",
        "disk-flip-log-one | n2 | 6 | panic: nil map | SERVER FAILED",
        "kill-one | n1 | 6 | panic: bad checksum | SERVER FAILED",
      })
  void excuses_an_exit_only_after_damage_that_the_server_names(
      String fault, String node, int second, String output, String headline) {
    run.inject(fault);
    run.damaged.add("n1");
    run.exit(node, second, output);

    assertEquals(headline, run.outcome().headline().text());
    assertEquals(headline.equals("UNKNOWN"), run.outcome().hasDoubtFrom(RunCheck.DAMAGE));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kill-one | n1 | 1 | without an injected fault",
        "kill-one | n1 | 5 | in the restart after kill-one",
        "pause-one | n1 | 2 | during pause-one",
        "kill-one | n1 | 7 | at 7.0 s, 2.0 s after the end of kill-one",
        "kill-one | n2 | 7 | before any fault had hit n2",
      })
  void relates_a_crash_to_the_last_fault_of_its_node(
      String fault, String node, int second, String reason) {
    run.inject(fault);
    run.exit(node, second, "");

    assertUnknown(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "n1 | 0 | kill-one | true",
        "n1 | 1 | kill-one | false",
        "n2 | 0 | kill-one | false",
        "n1 | 0 | disk-flip-log-one | false",
      })
  void has_a_hung_replica_if_a_node_that_served_now_answers_nothing(
      String silent, long finalReads, String fault, boolean hangs) {
    run.inject(fault);
    run.replicas = new BackgroundResults.Replicas(List.of(), List.of(silent));
    run.readBack = new Coverage.ReadBack(3, 3, Map.of(silent, finalReads));

    assertEquals(hangs ? Set.of("a replica did not recover") : Set.of(), run.outcome().anomalies());
  }

  @Test
  void is_invalid_if_its_ballast_is() {
    run.verdicts.add(Verdict.invalid(BackgroundResults.BALLAST, "A key is lost."));

    assertEquals(Validity.INVALID, run.outcome().validity());
  }

  @Test
  void has_the_reason_for_its_stop_in_place_of_other_doubts_about_progress() {
    run.isStopped = true;
    run.selected = "kill";

    Outcome outcome = RunTrustCheck.withStopReason(run.outcome(), "3 s", Reason.of("No space."));

    assertEquals(List.of("The run was stopped at 3 s. No space."), outcome.verdict().reasons());
    assertTrue(outcome.hasDoubtFrom(RunCheck.FAULTS));
  }

  @Test
  void is_in_doubt_for_a_required_gap_unless_it_was_stopped() {
    var gap =
        new NotTested(NotTested.Kind.FAULTS, NotTested.Importance.HIGH, "kills", "none", "wait");

    assertEquals(1, RunTrustCheck.coverageDoubts(List.of(gap.asRequired()), false).size());
    assertEquals(List.of(), RunTrustCheck.coverageDoubts(List.of(gap.asRequired()), true));
    assertEquals(List.of(), RunTrustCheck.coverageDoubts(List.of(gap), false));
  }

  @Test
  void is_invalid_below_the_required_availability() {
    run.succeed("write", 50, 100);

    assertEquals(Validity.VALID, requiring(0.75).validity());
    assertEquals(Validity.INVALID, requiring(0.8).validity());
    assertTrue(
        requiring(0.8)
            .findings()
            .getFirst()
            .summary()
            .endsWith("(75.00 %), but the test requires 80.00 %."));
  }

  private Outcome requiring(double share) {
    return RunTrustCheck.outcome(run.result(), Optional.of(share), /* checksNodes= */ false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"invariant", "settling", "liveness", "exit"})
  void is_invalid_for_what_clients_did_not_notice_only_if_nodes_are_checked(String failure) {
    Optional<String> seen = Optional.of(failure);
    if (failure.equals("exit")) {
      run.exit("n1", 1, "");
    }
    RunResult result =
        run.result()
            .withInnerFindings(
                ClusterRecoveryCheck.findings(
                    seen.filter("invariant"::equals).map(it -> new Sighting(it, "two leaders", 0)),
                    seen.filter("settling"::equals),
                    seen.filter("liveness"::equals)));

    assertEquals(
        Validity.INVALID,
        RunTrustCheck.outcome(result, Optional.empty(), /* checksNodes= */ true).validity());
    assertNotEquals(
        Validity.INVALID,
        RunTrustCheck.outcome(result, Optional.empty(), /* checksNodes= */ false).validity());
  }

  @Test
  void did_not_recover_if_only_its_reads_succeed_in_the_end() {
    run.persistentErrors.put("write", "read-only");

    assertUnknown("No server answered write");
  }

  @Test
  void does_not_count_final_reads_as_progress_before_the_first_change() {
    run.changes = 0;
    run.counts.clear();
    run.succeed("read", 12, 14);
    assertUnknown("did not get to their first change");

    run.succeed("read", 13, 14);
    assertPasses();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "disk-flip-log-one | true | VALID",
        "disk-flip-log-one | false | UNKNOWN",
        "pause-one | true | UNKNOWN",
      })
  void has_an_outage_excused_only_by_earlier_proven_damage(
      String label, boolean isProven, Validity validity) {
    List<String> hit = isProven ? List.of("n1") : List.of();
    run.faults.add(ProvenFaults.healed(ProvenFaults.active(label, new FaultValue.Nodes(hit))));
    run.inject("kill-one", FaultExposure.FULL, MadeUpRun.withMajority(false, 5));

    assertEquals(validity, run.outcome().validity());
  }

  @Test
  void has_not_tested_a_kind_whose_fault_hit_no_node() {
    run.selected = "kill";
    run.isUserSelected = false;
    run.faults.add(ProvenFaults.healed(ProvenFaults.active("kill-one", FaultValue.Nodes.EMPTY)));

    assertUnknown("hit no node");
  }
}

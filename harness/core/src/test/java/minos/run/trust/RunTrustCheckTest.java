package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import minos.check.Validity;
import minos.check.Verdict;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.StoredFaults;
import minos.generate.Generator;
import minos.generate.Generators;
import minos.run.MapSystem.Vice;
import minos.run.RunResult;
import minos.run.SimulatedMapRun;
import minos.run.loop.Runner;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A run's own verdict")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class RunTrustCheckTest {
  private final SimulatedMapRun runs = new SimulatedMapRun();

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void is_valid_when_all_faults_are_proven_and_healed_and_all_keys_were_read(long seed) {
    runs.faults = "partition,kill,pause";
    runs.seed = seed;

    RunResult result = runs.run();

    assertEquals(
        Verdict.valid("faults"), RunTrustCheck.check(result).runVerdict().parts().getFirst());
    assertEquals(
        Validity.VALID,
        RunTrustCheck.check(result).validity(),
        RunTrustCheck.check(result)::toString);
    assertTrue(result.faults().size() >= 3, result.faults()::toString);
    for (FaultRecord fault : result.faults()) {
      assertTrue(fault.proven() && fault.healed(), fault::toString);
      assertTrue(fault.availability().operations() > 0, fault::toString);
      assertNotNull(fault.value(), fault::toString);
    }
    assertTrue(runs.system.isWhole());
  }

  @Test
  void is_unknown_when_a_node_refuses_to_be_killed() {
    runs.faults = "kill-all";
    runs.system.isUnkillable = true;

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertEquals(
        "Fault kill-all at 2.0 s may not have taken effect: n1 is RUNNING, not GONE;"
            + " n2 is RUNNING, not GONE; n3 is RUNNING, not GONE; n4 is RUNNING, not GONE;"
            + " n5 is RUNNING, not GONE.",
        verdict.reasons().getFirst());
  }

  @ParameterizedTest(name = "{0} operations a second")
  @ValueSource(doubles = {0.5, 100})
  void is_unknown_when_no_write_was_ok_and_says_why(double rate) {
    runs.rate = rate;
    runs.system.vice = Vice.REFUSES_WRITES;

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertTrue(
        verdict
            .reasons()
            .getFirst()
            .matches("None of \\d+ write operations succeeded; first error: 404\\."),
        verdict.reasons()::toString);
  }

  @Test
  void is_unknown_when_failed_reads_left_no_time_for_a_change() {
    runs.concurrency = 1;
    runs.load = runs.finalReads;
    runs.sink = op -> runs.system.vice = op.index() == 0 ? Vice.REFUSES_READS : Vice.NONE;

    String reasons = RunTrustCheck.check(runs.run()).runVerdict().reasons().toString();

    assertTrue(reasons.contains("did not get to their first change"), reasons);
  }

  @Test
  void is_unknown_when_a_node_died_of_itself() {
    runs.system.deaths = List.of("n2 died at 3.1 s: disk on fire");

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertEquals(
        List.of("Node failed without an injected fault: n2 died at 3.1 s: disk on fire."),
        verdict.reasons());
  }

  @Test
  void is_unknown_when_a_cut_gives_no_evidence() {
    runs.faults = "partition-one";
    runs.system.isSilentOnCuts = true;

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertEquals(
        "Fault partition-one at 2.0 s may not have taken effect: no effect of the partition"
            + " was observed.",
        verdict.reasons().getFirst());
  }

  @Test
  void is_unknown_when_a_fault_cannot_be_healed() {
    runs.faults = "partition-halves";
    runs.length = Duration.ofSeconds(6);
    runs.system.isUnhealable = true;

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertTrue(
        verdict.reasons().getFirst().contains("may not have been healed: n1 keeps"),
        verdict.reasons()::toString);
    assertTrue(runs.system.healsAsked >= 3, "healing is tried again");
  }

  @Test
  void is_unknown_when_a_stopped_process_does_not_go_on() {
    runs.faults = "pause-one";
    runs.system.isUnresumable = true;

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertEquals(Validity.UNKNOWN, verdict.validity());
  }

  @Test
  void is_unknown_when_a_fault_asked_for_was_never_begun() {
    runs.faults = "pause";
    Runner runner = runs.runner();
    runner.stop();

    Verdict verdict = RunTrustCheck.check(runner.run()).runVerdict();

    assertEquals(
        List.of("The run was stopped after 0.0 s, before it was complete."), verdict.reasons());
    assertTrue(
        verdict
            .parts()
            .getFirst()
            .reasons()
            .contains("Fault pause was requested but never started: the run was stopped."),
        verdict.reasons()::toString);
  }

  @Test
  void is_unknown_when_no_client_worked_during_a_fault() {
    runs.faults = "pause-one";
    runs.length = Duration.ofSeconds(60);
    runs.load = Generators.sequence(Generators.limit(20, runs.load), pause(80));

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertTrue(
        verdict
            .reasons()
            .getFirst()
            .endsWith("was not observed: no client had an open operation during it."),
        verdict.reasons()::toString);
  }

  @Test
  void believes_that_a_fault_was_met_when_another_of_its_kind_was() {
    runs.faults = "pause-one";
    RunResult result = runs.run();
    FaultRecord met = result.faults().getFirst();

    assertEquals(List.of(), reasons(result, met, unmet(met)));
    assertTrue(
        reasons(result, unmet(met))
            .getFirst()
            .endsWith("was not observed: no client had an open operation during it."));
  }

  @Test
  void is_unknown_when_nothing_under_load_was_ok() {
    runs.length = Duration.ofSeconds(3);
    runs.system.vice = Vice.FAILS;
    runs.time.after(4_000_000_000L, () -> runs.system.vice = Vice.NONE);

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertEquals(1, verdict.reasons().size());
    assertTrue(
        verdict
            .reasons()
            .getFirst()
            .endsWith(" operations succeeded under load; first error: disk on fire."),
        verdict.reasons()::toString);
  }

  @Test
  void is_unknown_when_hardly_anything_under_load_was_ok() {
    runs.length = Duration.ofSeconds(3);
    runs.time.after(50_000_000L, () -> runs.system.vice = Vice.FAILS);
    runs.time.after(4_000_000_000L, () -> runs.system.vice = Vice.NONE);

    List<String> reasons = RunTrustCheck.check(runs.run()).runVerdict().reasons();

    assertTrue(
        reasons
            .getFirst()
            .matches(
                "Only \\d of \\d+ operations succeeded under load: at least 10 are needed for a"
                    + " meaningful test."),
        reasons::toString);
  }

  @Test
  void is_unknown_when_a_majority_was_left_and_did_nothing() {
    runs.faults = "kill-minority";
    runs.length = Duration.ofSeconds(12);
    runs.time.after(1_990_000_000L, () -> runs.system.vice = Vice.FAILS);
    runs.time.after(9_000_000_000L, () -> runs.system.vice = Vice.NONE);

    RunResult result = runs.run();
    List<String> reasons = RunTrustCheck.check(result).runVerdict().reasons();

    assertTrue(
        reasons
            .getFirst()
            .matches(
                "Fault kill-minority at 2.0 s left a majority intact, but none of the \\d+ writes"
                    + " succeeded that began more than 3.0 s after it, .*"),
        reasons::toString);
    Fault flip = Fault.byLabel("disk-flip-log-one").orElseThrow();
    FaultRecord damage =
        StoredFaults.record(
            flip, null, 1, 2L, List.of("x"), 3L, List.of("x"), List.of(), 1, 1, false);
    assertEquals(List.of(), reasons(result, damage, result.faults().getFirst()), "may be down");
  }

  @Test
  void takes_no_fault_for_proven_that_nobody_saw_or_that_hit_nobody() {
    runs.faults = "kill-one";
    RunResult result = runs.run();
    FaultRecord fault = result.faults().getFirst();

    List<String> unseen = reasons(result, seen(fault, fault.value(), List.of()));
    List<String> idle = reasons(result, seen(fault, List.of(), fault.injection().evidence()));

    assertTrue(unseen.getFirst().endsWith("may not have taken effect."), unseen::toString);
    assertEquals(
        List.of(
            "Fault kill-one was requested but hit no node (%s): use a longer --time."
                .formatted(String.join("; ", fault.injection().evidence()))),
        idle);
    assertEquals(
        List.of("Fault kill-one was requested but never started: use a longer --time."),
        reasons(result));
  }

  private static FaultRecord unmet(FaultRecord fault) {
    return fault.asUnobserved("no client had an open operation during it");
  }

  private static List<String> reasons(RunResult result, FaultRecord... only) {
    RunResult other =
        new RunResult(
            result.operations(),
            result.faultPlan(),
            List.of(only),
            result.servers(),
            result.phases(),
            result.recovery(),
            result.stopped(),
            /* innerFindings= */ List.of());
    return RunTrustCheck.check(other).runVerdict().reasons();
  }

  private static FaultRecord seen(
      FaultRecord fault, @Nullable Object value, List<String> evidence) {
    return StoredFaults.record(
        fault.fault(),
        value,
        fault.requestedNanos(),
        fault.injectedNanos(),
        evidence,
        fault.healedNanos(),
        fault.healing().evidence(),
        fault.errors(),
        fault.availability().operations(),
        fault.availability().ok(),
        fault.availability().leavesMajority());
  }

  @Test
  void gives_a_slow_system_the_time_for_its_elections() {
    runs.faults = "kill-minority";
    runs.length = Duration.ofSeconds(12);
    runs.system.takeover = Duration.ofSeconds(8);
    runs.time.after(1_990_000_000L, () -> runs.system.vice = Vice.FAILS);
    runs.time.after(9_000_000_000L, () -> runs.system.vice = Vice.NONE);

    assertEquals(Validity.VALID, RunTrustCheck.check(runs.run()).validity());
  }

  @Test
  void does_not_ask_for_progress_where_no_majority_was_left() {
    runs.faults = "kill-majority";
    runs.length = Duration.ofSeconds(12);
    runs.time.after(1_990_000_000L, () -> runs.system.vice = Vice.FAILS);
    runs.time.after(9_000_000_000L, () -> runs.system.vice = Vice.NONE);

    assertEquals(Validity.VALID, RunTrustCheck.check(runs.run()).validity());
  }

  @Test
  void is_unknown_when_no_client_began_anything() {
    runs.load = Generators.nothing();
    runs.finalReads = Generators.nothing();

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertEquals(List.of("No client started an operation."), verdict.reasons());
  }

  @Test
  void is_unknown_when_a_key_could_not_be_read_in_the_end() {
    runs.length = Duration.ofSeconds(3);
    runs.time.after(2_000_000_000L, () -> runs.system.vice = Vice.FAILS);

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertEquals(Validity.UNKNOWN, verdict.validity());
    assertTrue(
        verdict
            .reasons()
            .getFirst()
            .startsWith(
                "Final reads did not succeed within 30.0 s after the load ended: read of k"),
        verdict.reasons()::toString);
  }

  @Test
  void says_why_a_key_could_not_be_read_in_the_end() {
    runs.length = Duration.ofSeconds(3);
    runs.time.after(2_000_000_000L, () -> runs.system.vice = Vice.FAILS);

    String reason = RunTrustCheck.check(runs.run()).runVerdict().reasons().getFirst();

    assertTrue(reason.endsWith("; last error: disk on fire."), reason);
  }

  @Test
  void is_unknown_when_nothing_was_read_after_faults() {
    runs.faults = "partition";
    runs.finalReads = Generators.nothing();

    Verdict verdict = RunTrustCheck.check(runs.run()).runVerdict();

    assertEquals(
        List.of("No final read was made after the faults were healed."), verdict.reasons());
  }

  @Test
  void says_so_where_a_leader_was_to_be_hit_and_none_was_known() {
    runs.faults = "kill-leader";
    runs.system.leader = Optional.empty();

    RunResult result = runs.run();

    String note = result.faults().getFirst().injection().evidence().getFirst();
    assertTrue(note.matches("no leader was known; n\\d was chosen at random"), note);
    assertEquals(Validity.VALID, RunTrustCheck.check(result).validity());
  }

  private static Generator pause(long seconds) {
    return Generators.delay(seconds * 1_000_000_000L, Generators.nothing());
  }
}

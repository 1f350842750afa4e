package minos.run.trust;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import minos.check.Validity;
import minos.check.Verdict;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.StoredFaults;
import minos.fault.schedule.FaultScript;
import minos.generate.Generators;
import minos.run.RunResult;
import minos.run.SimulatedMapRun;
import minos.run.loop.Runner;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A run whose faults are from a script")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FaultScriptDeviationsTest {
  private static final long SECOND = 1_000_000_000;

  private final SimulatedMapRun runs = new SimulatedMapRun();

  @Test
  void is_valid_if_each_fault_came() {
    assertEquals(List.of(), reasons(fault("kill-n1", 2, 9), fault("kill-n2", 4, 6)));
  }

  @Test
  void is_unknown_and_names_the_faults_for_which_there_was_no_time() {
    assertEquals(
        List.of(
            "2 of 3 faults of f.json never began: kill-n2 at 31.0 s, kill-n1 at 43.0 s; the load"
                + " ended at 30.0 s; use --time 57s."),
        reasons(fault("kill-n1", 2, 9), fault("kill-n2", 31, 33), fault("kill-n1", 43, 56)));
  }

  @Test
  void is_unknown_if_it_was_stopped_before_the_last() {
    Runner runner = runner(fault("kill-n1", 2, 3), fault("kill-n2", 20, 22));
    runs.time.after(10_000_000_000L, runner::stop);

    assertEquals(
        List.of(
            "1 of 2 faults of f.json never began: kill-n2 at 20.0 s; the run was stopped before"
                + " them."),
        faults(runner.run()).reasons());
  }

  @Test
  void is_unknown_if_a_fault_found_nobody_to_hit_though_another_of_its_kind_did() {
    assertEquals(
        List.of(
            "Fault pause-one at 6.0 s hit no node: not applicable to n2 (not running); no other"
                + " node was chosen."),
        reasons(fault("pause-one", 1, 2), fault("kill-all", 5, 9), fault("pause-one", 6, 7)));
  }

  @Test
  void is_unknown_if_a_fault_began_only_when_it_was_to_be_over() {
    FaultScript.Entry late = fault("kill-n2", 4, 5);
    RunResult result = runner(fault("kill-n1", 2, 3), late).run();
    List<FaultRecord> faults =
        List.of(result.faults().getFirst(), later(result.faults().getLast(), 5 * SECOND));

    assertEquals(
        List.of(
            "Fault kill-n2 at 4.0 s should have ended at 5.0 s but began only at 5.0 s: earlier"
                + " faults took too long."),
        new FaultScriptDeviations(result.faultPlan().script().orElseThrow(), with(result, faults))
            .describe());
  }

  @Test
  void lasts_until_all_faults_have_come_though_clients_have_nothing_left_to_do() {
    runs.load = Generators.limit(200, runs.load);

    assertEquals(2, runner(fault("kill-n1", 2, 9), fault("kill-n2", 12, 13)).run().faults().size());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "disk-slow-n1, slow 60, true",
    "disk-slow-n2, slow 60, false",
    "memory-limit-n1, memory +4194304 bytes, true",
    "clock-jump-n1, +250 ms, false",
    "crash-after-log-force-n1, after-log-force, true",
    "crash-after-log-force-n2, after-log-force, false"
  })
  void is_unknown_if_the_end_of_another_fault_starts_a_killed_node(
      String other, String how, boolean starts) {
    FaultScript.Entry kill = fault("kill-n1", 4, 12);
    RunResult result = runner(kill).run();
    FaultRecord healed =
        StoredFaults.record(
            Fault.byLabel(other).orElseThrow(),
            Map.of(other.substring(other.length() - 2), how),
            2 * SECOND,
            2 * SECOND,
            List.of("seen"),
            6 * SECOND,
            List.of("seen"),
            List.of(),
            1,
            1,
            false);

    List<String> reasons =
        new FaultScriptDeviations(
                new FaultScript("s", List.of(fault(other, 2, 6), kill)),
                with(result, List.of(healed, result.faults().getFirst())))
            .describe();

    assertEquals(
        starts
            ? List.of(
                "Fault kill-n1 at 4.0 s ended early: at 6.0 s its nodes were restarted to heal %s."
                    .formatted(other))
            : List.of(),
        reasons);
  }

  private List<String> reasons(FaultScript.Entry... faults) {
    return faults(runner(faults).run()).reasons();
  }

  private static Verdict faults(RunResult result) {
    Verdict verdict = RunTrustCheck.check(result).runVerdict().parts().getFirst();
    assertEquals(
        verdict.reasons().isEmpty() ? Validity.VALID : Validity.UNKNOWN, verdict.validity());
    return verdict;
  }

  private Runner runner(FaultScript.Entry... faults) {
    runs.length = Duration.ofSeconds(30);
    runs.faultScript = Optional.of(new FaultScript("f.json", List.of(faults)));
    return runs.runner();
  }

  private static FaultScript.Entry fault(String label, int begin, int end) {
    return new FaultScript.Entry(
        Fault.byLabel(label).orElseThrow(), begin * SECOND, OptionalLong.of(end * SECOND));
  }

  private static FaultRecord later(FaultRecord fault, long asked) {
    return StoredFaults.record(
        fault.fault(),
        fault.value(),
        asked,
        asked,
        fault.injection().evidence(),
        asked,
        fault.healing().evidence(),
        fault.errors(),
        fault.availability().operations(),
        fault.availability().ok(),
        fault.availability().leavesMajority());
  }

  private static RunResult with(RunResult result, List<FaultRecord> faults) {
    return new RunResult(
        result.operations(),
        result.faultPlan(),
        faults,
        result.servers(),
        result.phases(),
        result.recovery(),
        result.stopped(),
        /* innerFindings= */ List.of());
  }
}

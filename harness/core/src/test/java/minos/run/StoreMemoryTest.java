package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import minos.check.Validity;
import minos.cluster.World;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.ProvenFaults;
import minos.fault.schedule.OpeningCoverage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreMemoryTest {
  private static final RunDescription OPTIONS =
      RunDescription.EMPTY
          .with(RunOptions.WORLD, World.PROCESS)
          .with(RunOptions.SEED, 1L)
          .withParsed(RunOptions.NODES, "3");

  private final StoreMemory memory = new StoreMemory();

  @ParameterizedTest
  @CsvSource({"true, true, true", "true, false, false", "false, true, false"})
  void counts_an_unobserved_fault_as_tested_if_its_restart_failed_the_run(
      boolean restartFails, boolean hasFindings, boolean isTested) {
    FaultRecord fault = fault("power-loss-all", "n1");
    List<FaultRecord> faults =
        List.of(
            unobserved(
                new FaultRecord(
                    fault.fault(),
                    fault.value(),
                    0,
                    fault.injection(),
                    FaultRecord.Proof.NONE,
                    restartFails ? List.of("n1 ended before it was ready") : List.of(),
                    fault.availability(),
                    fault.exposure())));

    memory.addTested(faults);
    if (hasFindings) {
      memory.addFailedRun(faults, /* hasHung= */ false);
    }

    assertEquals(isTested, memory.testedTypes().contains(BuiltInFaultType.POWER_LOSS));
  }

  @Test
  void counts_only_the_last_faults_before_a_hang_as_tested() {
    memory.addFailedRun(
        List.of(
            unobserved(fault("pause-one", "n1")),
            fault("kill-one", "n1"),
            unobserved(fault("packets-hold-one", "n1"))),
        /* hasHung= */ true);

    assertEquals(Set.of(BuiltInFaultType.PACKETS_HOLD), memory.testedTypes());
  }

  @Test
  void shares_an_opening_only_among_runs_of_the_same_deployment_and_workload() {
    addPassedRun(List.of(fault("power-loss-all", "n1", "n2", "n3")));
    addPassedRun(List.of(fault("partition-leader", "n1")));

    assertEquals(new OpeningCoverage(true, 1), opening(OPTIONS.with(RunOptions.SEED, 2L)));
    assertEquals(OpeningCoverage.NONE, opening(OPTIONS.with(RunOptions.WORKLOAD, "queue")));
    assertEquals(OpeningCoverage.NONE, opening(OPTIONS.withParsed(RunOptions.NODES, "5")));
    assertEquals(
        OpeningCoverage.NONE, opening(OPTIONS.with(RunOptions.VAR, Map.of("sync", "off"))));
  }

  @Test
  void shares_no_opening_that_was_partial_or_unobserved_or_part_of_an_unknown_run() {
    FaultRecord blackout = fault("power-loss-all", "n1", "n2", "n3");

    addPassedRun(List.of(fault("power-loss-majority", "n1", "n2"), fault("kill-leader", "n1")));
    addPassedRun(List.of(unobserved(blackout), fault("partition-followers", "n2")));
    memory.addOpeningCoverage(minos.run.Test.of(OPTIONS), List.of(blackout), Validity.UNKNOWN);

    assertEquals(OpeningCoverage.NONE, opening(OPTIONS));
  }

  private void addPassedRun(List<FaultRecord> faults) {
    memory.addOpeningCoverage(minos.run.Test.of(OPTIONS), faults, Validity.VALID);
  }

  @Test
  void gives_each_run_a_part_of_the_error_paths_from_which_the_whole_table_follows() {
    ErrorPathTable first = table(Map.of("no-space", "tried", "kill-after", "untried"));
    ErrorPathTable second =
        table(Map.of("no-space", "untried", "kill-after", "untried", "power-loss", "tried"));

    ErrorPathTable firstPart = memory.addToTable(first);
    ErrorPathTable secondPart = memory.addToTable(second);

    assertEquals(Map.of("write wal", Map.of("power-loss", "tried")), secondPart.labels());
    assertEquals("2 of 3", secondPart.plus(firstPart).summary());
  }

  private static ErrorPathTable table(Map<String, String> statesByAnswer) {
    return ErrorPathTable.ofLabels(Map.of("write wal", statesByAnswer));
  }

  private OpeningCoverage opening(RunDescription options) {
    return memory.openingCoverage(minos.run.Test.of(options));
  }

  private static FaultRecord fault(String label, String... nodes) {
    return ProvenFaults.healed(ProvenFaults.active(label, new FaultValue.Nodes(List.of(nodes))));
  }

  private static FaultRecord unobserved(FaultRecord fault) {
    return fault.asUnobserved("no changed object was read after it");
  }
}

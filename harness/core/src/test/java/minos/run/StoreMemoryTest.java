package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultRecord;
import minos.fault.FaultValue;
import minos.fault.ProvenFaults;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreMemoryTest {
  @ParameterizedTest
  @CsvSource({"true, true, true", "true, false, false", "false, true, false"})
  void counts_an_unobserved_fault_as_tested_only_if_its_restart_failed_the_run(
      boolean restartFails, boolean hasFindings, boolean isTested) {
    FaultRecord fault = ProvenFaults.active("power-loss-all", new FaultValue.Nodes(List.of("n1")));
    FaultRecord unobserved =
        new FaultRecord(
                fault.fault(),
                fault.value(),
                0,
                fault.injection(),
                fault.healing(),
                restartFails ? List.of("n1 ended before it was ready") : List.of(),
                fault.availability(),
                fault.exposure())
            .asUnobserved("no changed object was read after it");
    StoreMemory memory = new StoreMemory();

    memory.addTested(List.of(unobserved));
    memory.addOutcome(List.of(unobserved), hasFindings);

    assertEquals(isTested, memory.testedTypes().contains(BuiltInFaultType.POWER_LOSS));
  }
}

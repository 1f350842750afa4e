package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import minos.fault.Fault;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A fault that a parallel run has injected")
class SharedOvertimeTest {
  private final StoreMemory memory = new StoreMemory();

  @ParameterizedTest
  @CsvSource({"false, false", "true, true"})
  void gets_overtime_only_if_the_user_chose_it(boolean isUserSelected, boolean getsOvertime) {
    assertTrue(pausesInOvertime(isUserSelected));

    assertEquals(getsOvertime, pausesInOvertime(isUserSelected));
  }

  /** The long isolation of the leader takes all of the planned time. */
  private boolean pausesInOvertime(boolean isUserSelected) {
    SimulatedMapRun run = new SimulatedMapRun();
    run.isDense = true;
    run.faults = "partition,pause";
    run.rate = 20;
    run.length = Duration.ofSeconds(20);
    run.system.takeover = run.length;
    run.isUserSelected = isUserSelected;
    run.memory = memory;
    return run.run().faults().stream().anyMatch(it -> it.fault().family() == Fault.Family.PAUSE);
  }
}

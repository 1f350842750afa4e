package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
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

  @Test
  void gets_none_for_beginning_just_before_the_end() {
    memory.addInjected(BuiltInFaultType.PAUSE);
    memory.addInjected(BuiltInFaultType.PARTITION);
    for (long seed = 1; seed <= 60; seed++) {
      SimulatedMapRun run = denseRun(/* isUserSelected= */ false);
      run.seed = seed;
      run.length = Duration.ofMillis(3_000 + 100 * seed);

      long lastStartNanos = run.run().faults().getLast().requestedNanos();

      // The load ends at the next tick.
      assertTrue(lastStartNanos <= run.length.plusMillis(100).toNanos(), "seed " + seed);
    }
  }

  private SimulatedMapRun denseRun(boolean isUserSelected) {
    SimulatedMapRun run = new SimulatedMapRun();
    run.isDense = true;
    run.faults = "partition,pause";
    run.rate = 20;
    run.isUserSelected = isUserSelected;
    run.memory = memory;
    return run;
  }

  /** The long isolation of the leader takes all of the planned time. */
  private boolean pausesInOvertime(boolean isUserSelected) {
    SimulatedMapRun run = denseRun(isUserSelected);
    run.length = Duration.ofSeconds(20);
    run.system.takeover = run.length;
    return run.run().faults().stream().anyMatch(it -> it.fault().family() == Fault.Family.PAUSE);
  }
}

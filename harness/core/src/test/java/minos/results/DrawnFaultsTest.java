package minos.results;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import minos.cluster.World;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultSupport;
import minos.fault.schedule.FaultScript;
import minos.fault.schedule.SchedulePattern;
import minos.run.RunDescription;
import minos.run.RunOptions;
import minos.run.Test;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The faults that a replay draws beside a scenario")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DrawnFaultsTest {
  private static final RunDescription SIMULATED =
      RunDescription.EMPTY.with(RunOptions.WORLD, World.SIM).with(RunOptions.SEED, 1L);

  @ParameterizedTest
  @EnumSource
  void suit_the_dense_schedule(BuiltInFaultType type) {
    Test drawn =
        drawn(
            SIMULATED.with(RunOptions.FAULT_SCHEDULE, SchedulePattern.DENSE),
            Fault.onNodes(type, List.of("n1")));

    assertEquals(List.of(type.label()), drawn.faults().names());
    assertEquals(
        Optional.empty(), drawn.faults().findConflict(new FaultSupport(3, Map.of(), List.of())));
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill-one", "kill-n2"})
  void keep_the_targets_of_another_schedule(String fault) {
    Test drawn = drawn(SIMULATED, Fault.byLabel(fault).orElseThrow());

    assertEquals(List.of(fault), drawn.faults().names());
  }

  private static Test drawn(RunDescription options, Fault fault) {
    Test test = Test.of(options);
    var entry = new FaultScript.Entry(fault, 0, OptionalLong.of(1));
    var script = new FaultScript("shrunk", List.of(entry), /* repeats= */ true);
    return ConfirmingRuns.withDrawnFaults(test.with(test.faults().withScript(Optional.of(script))))
        .orElseThrow();
  }
}

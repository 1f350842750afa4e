package minos.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.fault.schedule.FaultScript;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Recorded damage")
class RepeatedDamageTest {
  @Test
  void keeps_its_node_but_not_its_file_in_a_scenario_that_repeats() {
    Fault anywhere = Fault.onNodes(BuiltInFaultType.DISK_FLIP_LOG, List.of("n2"));
    Fault exact =
        new Fault.Resolved(
            anywhere,
            new FaultValue.Changes(Map.of("n2", new NodeChange.FlippedBit("log-3", 70, 1))));
    RunSchedule schedule =
        new RunSchedule(
            List.of(),
            List.of(),
            List.of(new FaultScript.Entry(exact, 1, OptionalLong.of(2))),
            3,
            1,
            1,
            1,
            Optional.empty(),
            Optional.empty());

    assertEquals(
        anywhere, schedule.script(/* repeats= */ true).orElseThrow().entries().getFirst().fault());
    assertEquals(
        exact, schedule.script(/* repeats= */ false).orElseThrow().entries().getFirst().fault());
  }
}

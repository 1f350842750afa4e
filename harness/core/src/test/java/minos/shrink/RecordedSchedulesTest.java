package minos.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import minos.cluster.World;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.Op;
import minos.run.RunDescription;
import minos.run.RunOptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("In the schedule of a recorded run, a fault without an end")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RecordedSchedulesTest {
  private final List<Op> ops = new ArrayList<>();

  @Test
  void ends_when_the_restart_that_failed_began() {
    heal(10, Map.of("error", "n2 exited"));
    heal(30, Map.of());
    heal(40, Map.of("error", "n1 exited"));

    assertEquals(OptionalLong.of(40), endOfKillAt(20));
  }

  @Test
  void outlasts_the_healing_of_other_faults() {
    heal(30, Map.of());

    assertEquals(OptionalLong.empty(), endOfKillAt(20));
  }

  private void heal(long nanos, Map<String, Object> result) {
    String name = Fault.Family.KILL.healOperation();
    ops.add(new Op(ops.size(), nanos, Op.NEMESIS, Op.Type.INFO, name, null, null, Map.of()));
    ops.add(new Op(ops.size(), nanos + 1, Op.NEMESIS, Op.Type.INFO, name, null, null, result));
  }

  private OptionalLong endOfKillAt(long nanos) {
    Fault kill = Fault.onNodes(BuiltInFaultType.KILL, List.of("n1"));
    RunDescription options =
        RunDescription.EMPTY.with(RunOptions.WORLD, World.PROCESS).with(RunOptions.SEED, 1L);
    List<FaultScript.Entry> faults =
        List.of(new FaultScript.Entry(kill, nanos, OptionalLong.empty()));
    return RecordedSchedules.extract(minos.run.Test.of(options), new History(ops), faults, true)
        .faults()
        .getFirst()
        .endNanos();
  }
}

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

@DisplayName("In the schedule of a recorded run")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RecordedSchedulesTest {
  private final List<Op> ops = new ArrayList<>();

  @Test
  void a_fault_without_an_end_ends_when_the_restart_that_failed_began() {
    heal(10, Map.of("error", "n2 exited"));
    heal(30, Map.of());
    heal(40, Map.of("error", "n1 exited"));

    assertEquals(OptionalLong.of(40), endOfKillAt(20));
  }

  @Test
  void a_fault_without_an_end_outlasts_the_healing_of_other_faults() {
    heal(30, Map.of());

    assertEquals(OptionalLong.empty(), endOfKillAt(20));
  }

  @Test
  void a_write_just_after_the_planned_time_is_no_final_read() {
    minos.run.Test test =
        minos.run.Test.of(
            RunDescription.EMPTY.with(RunOptions.WORLD, World.PROCESS).with(RunOptions.SEED, 1L));
    long end = test.time().toNanos();
    ops.add(new Op(0, end + 46_000, 0, Op.Type.INVOKE, "append", 1L, 14L, Map.of()));
    ops.add(new Op(1, end + 11_000_000, 1, Op.Type.INVOKE, "read", 1L, null, Map.of()));

    RunSchedule schedule = RecordedSchedules.extract(test, new History(ops), List.of(), true);

    assertEquals(List.of("append"), schedule.ops().stream().map(Op::f).toList());
    assertEquals(List.of("read"), schedule.finalReads().stream().map(Op::f).toList());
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

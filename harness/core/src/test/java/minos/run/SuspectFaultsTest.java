package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.stream.LongStream;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultType;
import minos.generate.Seed;
import org.junit.jupiter.api.Test;

class SuspectFaultsTest {
  private final SuspectFaults suspects = new SuspectFaults();

  @Test
  void are_left_out_about_as_often_as_their_runs_have_failed() {
    for (int run = 0; run < 3; run++) {
      suspects.addRun(Set.of(BuiltInFaultType.KILL, BuiltInFaultType.DISK_FLIP_LOG), true);
      suspects.addRun(Set.of(BuiltInFaultType.KILL, BuiltInFaultType.POWER_LOSS), false);
    }

    assertEquals(0.75, shareWithout(BuiltInFaultType.DISK_FLIP_LOG), 0.05);
    assertEquals(0, shareWithout(BuiltInFaultType.POWER_LOSS));
    assertEquals(0, shareWithout(BuiltInFaultType.KILL));
  }

  @Test
  void count_all_types_of_power_loss_as_one() {
    suspects.addRun(Set.of(BuiltInFaultType.POWER_LOSS), true);
    suspects.addRun(Set.of(BuiltInFaultType.POWER_LOSS_TORN), true);
    suspects.addRun(Set.of(BuiltInFaultType.POWER_LOSS_AT_CALL), true);

    assertEquals(0.75, shareWithout(BuiltInFaultType.POWER_LOSS), 0.05);
  }

  @Test
  void include_stalled_calls() {
    suspects.addRun(Set.of(BuiltInFaultType.STALL_AT_CALL), true);

    assertEquals(0.5, shareWithout(BuiltInFaultType.STALL_AT_CALL), 0.05);
  }

  private double shareWithout(FaultType type) {
    return LongStream.range(0, 1_000)
            .filter(seed -> suspects.drawSkippedTypes(new Seed(seed)).contains(type))
            .count()
        / 1_000.0;
  }
}

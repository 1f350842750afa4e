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
      suspects.addFailedRun(
          Set.of(BuiltInFaultType.KILL, BuiltInFaultType.DISK_FLIP_LOG), Set.of());
      suspects.addCleanRun(Set.of(BuiltInFaultType.KILL, BuiltInFaultType.POWER_LOSS));
    }

    assertEquals(0.75, shareWithout(BuiltInFaultType.DISK_FLIP_LOG), 0.05);
    assertEquals(0, shareWithout(BuiltInFaultType.POWER_LOSS));
    assertEquals(0, shareWithout(BuiltInFaultType.KILL));
  }

  @Test
  void count_all_types_of_power_loss_as_one() {
    suspects.addFailedRun(Set.of(BuiltInFaultType.POWER_LOSS), Set.of());
    suspects.addFailedRun(Set.of(BuiltInFaultType.POWER_LOSS_TORN), Set.of());
    suspects.addFailedRun(Set.of(BuiltInFaultType.POWER_LOSS_AT_CALL), Set.of());

    assertEquals(0.75, shareWithout(BuiltInFaultType.POWER_LOSS), 0.05);
  }

  @Test
  void include_stalled_calls() {
    suspects.addFailedRun(Set.of(BuiltInFaultType.STALL_AT_CALL), Set.of());

    assertEquals(0.5, shareWithout(BuiltInFaultType.STALL_AT_CALL), 0.05);
  }

  @Test
  void include_a_type_of_power_loss_that_no_run_has_had() {
    suspects.addFailedRun(Set.of(BuiltInFaultType.POWER_LOSS), Set.of());

    assertEquals(
        0.5, shareWithout(BuiltInFaultType.POWER_LOSS_TORN, BuiltInFaultType.POWER_LOSS), 0.05);
  }

  @Test
  void are_never_left_out_while_untested() {
    suspects.addFailedRun(Set.of(BuiltInFaultType.POWER_LOSS), Set.of());

    assertEquals(0, shareWithout(BuiltInFaultType.POWER_LOSS, BuiltInFaultType.KILL));
  }

  @Test
  void are_only_the_fatal_ones_if_those_can_be_left_out() {
    suspects.addFailedRun(
        Set.of(BuiltInFaultType.PACKETS_HOLD, BuiltInFaultType.DISK_FLIP_LOG),
        Set.of(BuiltInFaultType.PACKETS_HOLD));

    assertEquals(0.83, shareWithout(BuiltInFaultType.PACKETS_HOLD), 0.05);
    assertEquals(0, shareWithout(BuiltInFaultType.DISK_FLIP_LOG));
  }

  @Test
  void are_all_of_the_run_if_a_plain_restart_revealed_the_failure() {
    suspects.addFailedRun(
        Set.of(BuiltInFaultType.ERROR_AT_CALL, BuiltInFaultType.KILL),
        Set.of(BuiltInFaultType.KILL));

    assertEquals(0.5, shareWithout(BuiltInFaultType.ERROR_AT_CALL), 0.05);
  }

  private double shareWithout(FaultType type) {
    return shareWithout(type, /* tested= */ type);
  }

  private double shareWithout(FaultType type, FaultType tested) {
    return LongStream.range(0, 1_000)
            .filter(seed ->
                suspects
                    .drawSkippedTypes(Set.of(type), Set.of(tested), new Seed(seed))
                    .contains(type))
            .count()
        / 1_000.0;
  }
}

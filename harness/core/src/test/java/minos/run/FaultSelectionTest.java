package minos.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cluster.Capability;
import minos.cluster.ClusterFailed;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultTiming;
import minos.fault.schedule.SchedulePattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The faults of a run whose servers turn out to keep their clocks")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FaultSelectionTest {
  private static final FaultSupport WITHOUT_CLOCKS =
      new FaultSupport(3, Map.of())
          .without(
              Map.of(
                  Capability.CLOCK_WALL, "written in Go", Capability.CLOCK_RATE, "written in Go"));

  private static Optional<String> obstacle(SchedulePattern pattern, String... faults) {
    FaultTiming timing = new FaultTiming(pattern, Optional.of(Duration.ofSeconds(5)));
    try {
      new FaultSelection(List.of(faults), Optional.empty(), timing)
          .requireInjectable(WITHOUT_CLOCKS);
      return Optional.empty();
    } catch (ClusterFailed e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Test
  void go_on_without_clock_faults_if_the_user_selected_all() {
    assertEquals(Optional.empty(), obstacle(SchedulePattern.TURNS, "all"));
    assertEquals(Optional.empty(), obstacle(SchedulePattern.KNOWN_SEQUENCES, "all"));
  }

  @Test
  void keep_a_named_fault_for_which_the_schedule_has_no_place() {
    FaultTiming timing = new FaultTiming(SchedulePattern.KNOWN_SEQUENCES, Optional.empty());
    FaultSelection named =
        new FaultSelection(List.of("partition", "kill", "disk-full"), Optional.empty(), timing);

    assertEquals(
        NamedFaults.parse("disk-full", WITHOUT_CLOCKS), named.unscheduledKinds(WITHOUT_CLOCKS));
    assertEquals(List.of(), named.withNames(List.of("all")).unscheduledKinds(WITHOUT_CLOCKS));
  }

  @Test
  void are_refused_if_the_user_named_a_clock_fault() {
    assertEquals(
        Optional.of("fault clock-slow is not available here: written in Go"),
        obstacle(SchedulePattern.TURNS, "kill", "clock-slow"));
  }
}

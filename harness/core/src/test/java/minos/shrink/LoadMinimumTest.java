package minos.shrink;

import static minos.shrink.MadeUpRuns.WHOLE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import minos.run.RunDescription;
import minos.run.Test;
import minos.run.WorkloadSettings;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The made-up run fails after 8.5 s and 18 operations, of which 9 are writes. */
@DisplayName("The least load of a scenario")
@DisplayNameGeneration(ReplaceUnderscores.class)
class LoadMinimumTest {
  @ParameterizedTest
  @CsvSource({
    "process, true, 100, 18, 9",
    "process, false, 9, 18, 9",
    "process, false, 100, 18, 84",
    "process, false, 900, 18, 225",
    "sim, false, 100, 0, 0"
  })
  void follows_what_its_failures_needed(
      String world, boolean hasFaults, int seconds, int operations, int changes) {
    RunSchedule recorded = hasFaults ? WHOLE : WHOLE.withFaults(List.of());
    RunSchedule schedule = recorded.withGeneratedLoad(Duration.ofSeconds(seconds));
    Test scenario =
        schedule.toTest(Test.of(RunDescription.parse(Map.of("in", world, "seed", "1"))));

    WorkloadSettings settings =
        LoadMinimum.addTo(scenario, List.of(MadeUpRuns.failed(recorded, "")), /* rounds= */ 6)
            .clients()
            .settings();

    assertEquals(operations, settings.minOperations());
    assertEquals(changes, settings.minChanges());
    assertEquals(world.equals("sim") ? 0 : 6, settings.minRounds());
  }
}

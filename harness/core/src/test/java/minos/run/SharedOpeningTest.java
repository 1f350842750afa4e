package minos.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.stream.LongStream;
import minos.fault.schedule.OpeningCoverage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A long partition that an earlier run has tested")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("computing")
class SharedOpeningTest {
  private static final int RUNS = 20;

  @ParameterizedTest
  @CsvSource({
    "a slow store,               10, 11, false,  1, 10",
    "a fast store,                2, 11, false,  1, 10",
    "faults that the user chose, 10, 11, true,  20, 20",
    "too short a partition,      10,  9, false, 20, 20"
  })
  void is_left_out_only_by_default_runs(
      String name,
      int failoverSeconds,
      int earlierSeconds,
      boolean isUserSelected,
      int min,
      int max) {
    Duration failover = Duration.ofSeconds(failoverSeconds);
    OpeningCoverage earlier =
        new OpeningCoverage(/* hasBlackout= */ true, Duration.ofSeconds(earlierSeconds).toNanos());

    long repeats =
        LongStream.range(0, RUNS)
            .filter(seed -> opensWithLongPartition(seed, failover, earlier, isUserSelected))
            .count();

    assertTrue(repeats >= min && repeats <= max, name + ": " + repeats + " of " + RUNS);
  }

  private static boolean opensWithLongPartition(
      long seed, Duration failover, OpeningCoverage earlier, boolean isUserSelected) {
    SimulatedMapRun run = new SimulatedMapRun();
    run.isDense = true;
    run.faults = "partition";
    run.rate = 10;
    run.length = Duration.ofSeconds(15);
    run.seed = seed;
    run.system.takeover = failover;
    run.isUserSelected = isUserSelected;
    run.earlierOpening = earlier;
    return run.run().faults().getFirst().activeNanos() > failover.toNanos();
  }
}

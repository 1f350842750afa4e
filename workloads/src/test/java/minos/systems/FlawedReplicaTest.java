package minos.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.cluster.Deployment;
import minos.cluster.World;
import minos.fault.schedule.FaultTiming;
import minos.fault.schedule.SchedulePattern;
import minos.run.ClientPlan;
import minos.run.FaultSelection;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
@Tag("alone")
@DisplayName("A replica of the course with a known bug")
@DisplayNameGeneration(ReplaceUnderscores.class)
class FlawedReplicaTest {
  private static final FaultSelection REIGNS =
      plan(SchedulePattern.TURNS, Duration.ofMillis(2_500), "partition-leader");

  /** Who is late lacks what is committed, and is asked for its vote. */
  private static final FaultSelection LATE_VOTERS =
      plan(
          SchedulePattern.IN_ORDER,
          Duration.ofSeconds(4),
          "packets-delay-minority",
          "partition-leader");

  /** Not every schedule exposes a flaw. */
  private static final int SEEDS = 6;

  @TempDir private Path folder = Path.of(".");

  static Stream<Arguments> flawsAndWhatExposesThem() {
    return Stream.of(
        arguments("RP01", REIGNS), arguments("RD01", REIGNS), arguments("EL06", LATE_VOTERS));
  }

  private static FaultSelection plan(SchedulePattern rhythm, Duration interval, String... faults) {
    return new FaultSelection(
        List.of(faults), Optional.empty(), new FaultTiming(rhythm, Optional.of(interval)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("flawsAndWhatExposesThem")
  @Tag("nightly")
  void is_found_out(String flaw, FaultSelection faults) throws Exception {
    Validity found = Validity.UNKNOWN;
    for (long seed = 1; seed <= SEEDS && found != Validity.INVALID; seed++) {
      found = run(flaw, faults, seed);
    }

    assertEquals(Validity.INVALID, found);
  }

  private Validity run(String flaw, FaultSelection faults, long seed) throws Exception {
    minos.run.Test test =
        new minos.run.Test(
            new Deployment("cs3700", World.PROCESS, 5, List.of(), "")
                .running(Cs3700Programs.reference("--flaw", flaw)),
            new ClientPlan("read-write", 20, 100, 3),
            faults,
            Duration.ofSeconds(15),
            seed);
    return Cs3700Programs.judged(test, folder);
  }
}

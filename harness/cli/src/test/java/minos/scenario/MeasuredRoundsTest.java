package minos.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import minos.fault.Fault;
import minos.fault.schedule.FaultScript;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The rounds of a scenario's failures")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MeasuredRoundsTest {
  private static final long SECOND = 1_000_000_000;

  @ParameterizedTest(name = "{0} faults, one a second, and a failure after {1} s")
  @CsvSource({
    "2, 3, 2, 2, 8",
    "11, 11, 6.5, 7, 10",
    "11, 4, 3, 3, 10",
    "11, 3, 2.5, 3, 10",
    "25, 25, 13.5, 10, 10"
  })
  void give_the_least_rounds_of_a_replay_and_those_of_twenty_seconds(
      int faults, int failureSeconds, double toFailure, int least, int inTwentySeconds) {
    var pause =
        new FaultScript.Entry(Fault.byLabel("pause-leader").orElseThrow(), 0, OptionalLong.of(1));
    var script = new FaultScript("shrunk", List.of(pause, pause), /* repeats= */ true);
    List<Long> starts = LongStream.rangeClosed(1, faults).map(it -> it * SECOND).boxed().toList();

    MeasuredRounds measured =
        MeasuredRounds.of(List.of())
            .plusRun(script, starts.subList(0, 1), 2 * SECOND)
            .plusRun(script, starts, failureSeconds * SECOND);

    assertEquals(toFailure, measured.toFailure());
    assertEquals(least, measured.neededIn(Duration.ofSeconds(20)));
    assertEquals(inTwentySeconds, measured.roundsIn(Duration.ofSeconds(20)));
  }
}

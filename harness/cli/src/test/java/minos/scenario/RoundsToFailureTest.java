package minos.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The rounds before a scenario's failures")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RoundsToFailureTest {
  @ParameterizedTest
  @CsvSource({"10, 60, 55, 6, 20", "10, 11, 12, 2, 10", "0, 0, 0, 0, 0"})
  void give_the_least_rounds_of_a_replay_and_those_of_twenty_seconds(
      int failures, int rounds, int seconds, int least, int inTwentySeconds) {
    var measured = new RoundsToFailure(failures, rounds, Duration.ofSeconds(seconds).toNanos());

    assertEquals(least, measured.mean());
    assertEquals(inTwentySeconds, measured.roundsIn(Duration.ofSeconds(20)));
  }
}

package minos.suite.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The trigger of an accepted finding")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TriggerAvoidanceTest {
  private final TriggerAvoidance avoidance = new TriggerAvoidance();

  @ParameterizedTest
  @CsvSource({"1, 50", "2, 0", "9, 0"})
  void stays_in_half_of_the_cases_and_in_all_unless_most_fail(int failsEvery, int expectedWithout) {
    int without = 0;
    for (int number = 1; number <= 100; number++) {
      boolean hasAllFaults = avoidance.takeForNewCase().isEmpty();
      boolean fails = hasAllFaults && number % failsEvery == 0;
      avoidance.add(hasAllFaults, !fails, fails ? List.of(List.of("kill")) : List.of());
      without += hasAllFaults ? 0 : 1;
    }

    assertEquals(expectedWithout, without);
  }

  @Test
  void is_what_its_failures_have_in_common() {
    avoidance.add(
        true, false, List.of(List.of("kill", "network"), List.of("kill", "pause"), List.of()));

    assertEquals(List.of("kill"), avoidance.likeliestGroups());
  }
}

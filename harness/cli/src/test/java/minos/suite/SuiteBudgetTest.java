package minos.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The budget of a night")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SuiteBudgetTest {
  private static final SuiteBudget HALF_HOUR = new SuiteBudget(Optional.of(Duration.ofMinutes(30)));

  @ParameterizedTest
  @CsvSource({"0, 30", "1, 25", "9, 15"})
  void ends_the_cases_earlier_for_each_finding_to_shrink(int findings, int minutes) {
    assertTrue(HALF_HOUR.allowsCase(Duration.ofMinutes(minutes), findings));
    assertFalse(HALF_HOUR.allowsCase(Duration.ofMinutes(minutes + 1), findings));
  }

  @ParameterizedTest
  @CsvSource({"0, 1, 5", "24, 2, 3", "27, 5, 3", "31, 1, 0"})
  void gives_a_shrink_its_share_of_what_is_left(int elapsed, int findings, int minutes) {
    assertEquals(
        Duration.ofMinutes(minutes), HALF_HOUR.shrinkTime(Duration.ofMinutes(elapsed), findings));
  }

  @Test
  void prefers_replays_only_in_its_first_third() {
    assertTrue(HALF_HOUR.prefersReplays(Duration.ofMinutes(9)));
    assertFalse(HALF_HOUR.prefersReplays(Duration.ofMinutes(10)));
  }
}

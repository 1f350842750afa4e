package minos.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The forecast of how long a case takes")
@DisplayNameGeneration(ReplaceUnderscores.class)
class DurationForecastTest {
  private static final SuiteCase REAL = SampleCases.real("partition", 1);
  private static final SuiteCase SIMULATED = SampleCases.simulated("partition", 1);

  private final DurationForecast forecast = new DurationForecast();

  @Test
  void reserves_time_for_containers_and_judging_before_anything_is_known() {
    assertEquals(Duration.ofSeconds(75), forecast.estimate(REAL));
  }

  @Test
  void learns_what_the_slowest_of_late_took_beyond_its_time() {
    forecast.recordDuration(REAL, Duration.ofSeconds(50));
    forecast.recordDuration(REAL, Duration.ofSeconds(42));

    assertEquals(Duration.ofSeconds(50), forecast.estimate(REAL));
  }

  @Test
  void forgets_what_was_long_ago() {
    forecast.recordDuration(REAL, Duration.ofSeconds(500));
    for (int i = 0; i < 12; i++) {
      forecast.recordDuration(REAL, Duration.ofSeconds(40));
    }

    assertEquals(Duration.ofSeconds(40), forecast.estimate(REAL));
  }

  @Test
  void knows_virtual_time_from_real_time() {
    forecast.recordDuration(SIMULATED, Duration.ofSeconds(3));

    assertEquals(Duration.ofSeconds(3), forecast.estimate(SIMULATED));
    assertEquals(Duration.ofSeconds(75), forecast.estimate(REAL));
    assertTrue(
        forecast
                .estimate(SampleCases.in("sim", "60s", "longer", 1, SuiteCase.Expectation.VALID))
                .compareTo(Duration.ofSeconds(6))
            == 0);
  }
}

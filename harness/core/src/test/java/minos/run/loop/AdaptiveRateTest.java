package minos.run.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import minos.generate.Seed;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A rate that follows the store")
@DisplayNameGeneration(ReplaceUnderscores.class)
class AdaptiveRateTest {

  private static final long SECOND = 1_000_000_000;

  /** The times at which operations begin in a minute, if each takes this long. */
  private static List<Long> begins(long latencyMillis) {
    AdaptiveRate rate = new AdaptiveRate(150, new Seed(1));
    List<Long> begins = new ArrayList<>();
    for (long now = 0; now < 60 * SECOND; now = Math.max(now, rate.nextStartNanos())) {
      begins.add(now);
      rate.recordStart(now);
      rate.latency().add(begins.size() % 10 == 0 ? 2 * SECOND : latencyMillis * 1_000_000);
    }
    return begins;
  }

  @Test
  void stays_at_its_limit_for_a_fast_store_even_if_faults_hold_up_some_operations() {
    assertEquals(150, begins(1).size() / 60.0, 10);
  }

  @Test
  void keeps_about_two_operations_open_at_a_slow_store() {
    assertEquals(20, begins(100).size() / 60.0, 4);
  }

  @Test
  void begins_some_operations_together() {
    assertTrue(
        Collections.max(
                begins(1).stream()
                    .collect(Collectors.groupingBy(time -> time, Collectors.counting()))
                    .values())
            >= 5);
  }
}

package minos.run.series;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The number of cases in real time")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RealTimeCapacityTest {

  private static final long SECOND = 1_000_000_000;
  private long now;
  private double busy = 0.2;

  private final RealTimeCapacity capacity =
      new RealTimeCapacity(OptionalInt.empty(), () -> busy, () -> now);

  private List<Boolean> answers(int seconds, boolean canShare) {
    return answers(seconds, 1, /* isSteady= */ true, canShare);
  }

  private List<Boolean> answers(int seconds, int running, boolean isSteady, boolean canShare) {
    return IntStream.range(0, seconds)
        .mapToObj(second -> {
          now += SECOND;
          return capacity.tryAdmit("kv", running, isSteady, canShare);
        })
        .toList();
  }

  @Test
  void grows_only_after_a_whole_sample_without_a_start() {
    assumeTrue(
        Runtime.getRuntime().availableProcessors() > 1, "one processor never gets a third cluster");

    assertEquals(List.of(false, true), answers(2, true));
    assertEquals(List.of(false, true), answers(2, /* running= */ 2, true, true));
  }

  @Test
  void lets_a_run_of_the_same_store_replace_an_ended_one_at_once_for_two_minutes() {
    answers(2, true);
    busy = 1;

    assertTrue(capacity.tryAdmit("kv", 1, false, true));
    assertFalse(capacity.tryAdmit("kv", 2, false, true));
    assertFalse(capacity.tryAdmit("kv", 1, false, false));
    assertFalse(capacity.tryAdmit("other", 1, false, true));
    now += 120 * SECOND;
    assertFalse(capacity.tryAdmit("kv", 1, false, true));
  }

  @Test
  void stays_at_two_on_a_busy_machine_and_at_one_for_fixed_ports() {
    assertEquals(List.of(false, false, false), answers(3, false));
    busy = 1;
    assertEquals(Runtime.getRuntime().availableProcessors() > 1, admitsOneMoreThan(1));
    assertFalse(admitsOneMoreThan(2));
    assertTrue(capacity.tryAdmit("kv", 0, true, false));
  }

  @Test
  void falls_after_saturated_minutes_and_rises_again_only_after_quiet_minutes() {
    int most = 2 * Runtime.getRuntime().availableProcessors();
    busy = 0.97;
    answers(120, most, /* isSteady= */ true, /* canShare= */ true);
    busy = 0.2;

    assertFalse(admitsOneMoreThan(most * 3 / 4));
    assertTrue(answers(120, most * 3 / 4, true, true).contains(true));
  }

  @ParameterizedTest
  @CsvSource({"2, 1, true", "8, 1, false", "8, 0.01, true"})
  void exceeds_the_processors_only_for_a_store_that_starts_quickly(
      int startSeconds, double startLoad, boolean exceeds) {
    int processors = Runtime.getRuntime().availableProcessors();
    busy = startLoad;
    answers(startSeconds, 1, /* isSteady= */ false, /* canShare= */ true);
    busy = 0.2;

    assertEquals(exceeds, admitsOneMoreThan(processors));
  }

  @Test
  void grows_under_a_higher_load_if_the_store_starts_quickly() {
    int processors = Runtime.getRuntime().availableProcessors();
    assumeTrue(processors > 1, "one processor never gets a third cluster");

    busy = 0.9;
    assertFalse(admitsOneMoreThan(processors));
    busy = 0.8;
    assertTrue(admitsOneMoreThan(processors));
  }

  private boolean admitsOneMoreThan(int running) {
    return answers(3, running, /* isSteady= */ true, /* canShare= */ true).contains(true);
  }

  @Test
  void is_what_the_user_chose_whatever_the_load() {
    assertTrue(
        new RealTimeCapacity(OptionalInt.of(2), () -> 1, () -> 0).tryAdmit("kv", 1, true, false));
    assertFalse(
        new RealTimeCapacity(OptionalInt.of(1), () -> 0, () -> SECOND)
            .tryAdmit("kv", 1, true, true));
  }
}

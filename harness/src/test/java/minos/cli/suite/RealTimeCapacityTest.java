package minos.cli.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import minos.suite.SampleCases;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The number of cases in real time")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RealTimeCapacityTest {

  private static final long SECOND = 1_000_000_000;
  private long now;
  private double busy = 0.2;
  private final List<CaseRun> one =
      List.of(
          new ProcessCaseRun(
              SampleCases.real("a", 1),
              List.of(),
              Path.of("."),
              "tcp://127.0.0.1:1",
              Path.of("log")));
  private final RealTimeCapacity capacity =
      new RealTimeCapacity(OptionalInt.empty(), () -> busy, () -> now);

  private List<Boolean> answers(int seconds, boolean canShare) {
    return IntStream.range(0, seconds)
        .mapToObj(second -> {
          now += SECOND;
          return capacity.tryAdmit(one, canShare);
        })
        .toList();
  }

  @Test
  void grows_only_after_a_whole_sample_without_a_start() {
    assertEquals(List.of(false, true, false, true), answers(4, true));
  }

  @Test
  void stays_at_one_on_a_busy_machine_and_for_fixed_ports() {
    assertEquals(List.of(false, false, false), answers(3, false));
    busy = 0.9;
    assertEquals(List.of(false, false, false), answers(3, true));
    assertTrue(capacity.tryAdmit(List.of(), false));
  }

  @Test
  void is_what_the_user_chose_whatever_the_load() {
    assertTrue(new RealTimeCapacity(OptionalInt.of(2), () -> 1, () -> 0).tryAdmit(one, false));
    assertFalse(new RealTimeCapacity(OptionalInt.of(1), () -> 0, () -> SECOND).tryAdmit(one, true));
  }
}

package minos.outcome;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import minos.outcome.Cause.Station;
import minos.outcome.Cause.Step;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A cause")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CauseTest {
  private static Cause of(Cause.Kind kind, Step... steps) {
    return new Cause(kind, "write 1", List.of("n1", "n2"), List.of(steps), List.of(), "");
  }

  @Test
  void is_told_without_its_table_and_with_like_events_joined() {
    Cause cause =
        of(
            Cause.Kind.ACKED_UNSYNCED,
            new Step(1_000_000, "n1", Station.SYNCED, "log"),
            new Step(2_000_000, "n1", Station.ACKNOWLEDGED, "acknowledged it"),
            new Step(3_000_000, "n2", Station.WENT_DOWN, "went down"),
            new Step(4_000_000, "n1", Station.WENT_DOWN, "went down"));

    assertEquals(
        "Cause: acknowledged before a majority had synced it (write 1);"
            + " 0.002 s n1 acknowledged it; by 0.004 s n1, n2 went down.",
        cause.sentence());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SKIPPED | WRITTEN | ANSWERED | true",
        "SKIPPED | RECEIVED | ANSWERED | false",
        "SKIPPED | WRITTEN | DISCARDED | false",
        "SKIPPED | WRITTEN | WENT_DOWN | false",
        "UNEXPLAINED | WRITTEN | ANSWERED | false",
      })
  void clears_a_power_loss_only_if_the_write_stayed_in_the_files(
      Cause.Kind kind, Station first, Station second, boolean clears) {
    assertEquals(
        clears,
        of(kind, new Step(1, "n1", first, ""), new Step(2, "n1", second, "")).clearsPowerLoss());
  }
}

package minos.report.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import minos.outcome.Cause;
import minos.outcome.Cause.Station;
import minos.outcome.Cause.Step;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A cause in the terminal")
@DisplayNameGeneration(ReplaceUnderscores.class)
class CauseTextTest {
  @Test
  void has_eight_lines_at_most_and_keeps_the_promise_and_the_wrong_answer() {
    List<Step> steps =
        List.of(
            new Step(1_000_000, "n2", Station.RECEIVED, "n1"),
            new Step(2_000_000, "n2", Station.WRITTEN, "log"),
            new Step(3_000_000, "n2", Station.SYNCED, "log"),
            new Step(4_000_000, "n1", Station.ACKNOWLEDGED, "acknowledged it"),
            new Step(5_000_000, "n2", Station.WENT_DOWN, "went down"),
            new Step(6_000_000, "n2", Station.ANSWERED, "answered without it"),
            new Step(7_000_000, "n2", Station.ELECTED, "turned out to be the new leader"));
    Cause cause =
        new Cause(
            Cause.Kind.RESTARTED_WITHOUT_IT,
            "write 1",
            List.of("n1", "n2"),
            steps,
            List.of(),
            "a blind spot");

    List<String> lines = CauseText.lines(cause, /* width= */ 90);

    assertEquals(
        List.of(
            "0.004 s n1 acknowledged it; 0.005 s n2 went down",
            "0.006 s n2 answered without it",
            "a blind spot"),
        lines.subList(5, lines.size()));
  }
}

package minos.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import minos.cluster.Traced;
import minos.history.History;
import minos.history.Op;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The window of a trace")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TraceWindowTest {
  /** One line for each nanosecond. */
  private static List<Op> history(int lines) {
    return IntStream.range(0, lines)
        .mapToObj(line ->
            new Op(
                line,
                line,
                0,
                line % 2 == 0 ? Op.Type.INVOKE : Op.Type.OK,
                "read",
                1L,
                null,
                Map.of()))
        .toList();
  }

  @Test
  void is_the_whole_of_a_short_run() {
    assertTrue(TraceWindow.of(history(1_000), 10, OptionalLong.of(20), List.of()).isWhole());
  }

  @Test
  void surrounds_each_moment_of_a_long_run() {
    TraceWindow window =
        TraceWindow.of(
            history(100_000), 0, OptionalLong.empty(), List.of(51_000L, 10_000L, 50_000L));

    assertEquals(Map.of(8_000L, 12_000L, 48_000L, 53_000L), window.periods());
    assertFalse(window.keeps(new Traced.Received(20_000, 1)));
    assertTrue(window.keeps(new Traced.Noted(20_000, "n1", "{\"event\":\"election-won\"}")));
  }

  @Test
  void keeps_both_lines_of_the_operations_at_its_edges() {
    List<Op> history = history(100_000);

    History part =
        TraceWindow.of(history, 11, OptionalLong.of(12), List.of()).restrict(new History(history));

    assertEquals(history.subList(10, 14), part.ops());
  }
}

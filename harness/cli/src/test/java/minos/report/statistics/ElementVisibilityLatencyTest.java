package minos.report.statistics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.history.Op;
import minos.report.picture.OperationSpan;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The time until all reads find an element")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ElementVisibilityLatencyTest {
  private final List<OperationSpan> spans = new ArrayList<>();

  @Test
  void is_from_its_acknowledgement_to_the_last_read_that_lacks_it() {
    span("broadcast", 7, 0, 10, null);
    span("read", null, 5, 15, List.of());
    span("read", null, 30, 40, List.of(7));
    span("read", null, 35, 45, List.of());
    span("read-all", null, 60, 70, Map.of("n0", List.of(7), "n1", List.of(7)));

    assertEquals(
        Optional.of(new Percentiles(1, 25, 25, 25, 25)), ElementVisibilityLatency.measure(spans));
  }

  @Test
  void begins_with_the_first_read_that_finds_it_if_that_ends_earlier() {
    span("add", 7, 0, 50, null);
    span("read", null, 5, 15, List.of(7));
    span("read", null, 20, 25, List.of());
    span("read", null, 60, 70, List.of(7));

    assertEquals(
        Optional.of(new Percentiles(1, 5, 5, 5, 5)), ElementVisibilityLatency.measure(spans));
  }

  @Test
  void is_0_if_no_later_read_lacks_it_and_leaves_out_lost_elements() {
    span("add", 7, 0, 10, null);
    span("add", 8, 0, 10, null);
    span("read", null, 5, 15, List.of(8));
    span("read", null, 20, 25, List.of(7));

    assertEquals(
        Optional.of(new Percentiles(1, 0, 0, 0, 0)), ElementVisibilityLatency.measure(spans));
  }

  @Test
  void is_unknown_without_reads_of_elements() {
    span("write", 7, 0, 10, null);
    span("read", null, 20, 25, 7);

    assertEquals(Optional.empty(), ElementVisibilityLatency.measure(spans));
  }

  private void span(
      String f, @Nullable Object argument, long from, long to, @Nullable Object result) {
    int index = 2 * spans.size();
    spans.add(
        new OperationSpan(
            new Op(index, from, 0, Op.Type.INVOKE, f, null, argument, Map.of()),
            new Op(
                index + 1,
                to,
                0,
                Op.Type.OK,
                f,
                null,
                result == null ? argument : result,
                Map.of())));
  }
}

package minos.report.html.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import minos.report.html.trace.TraceExcerpt.Cut;
import minos.report.html.trace.TraceLayout.Mark;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The positions in a space-time diagram")
@DisplayNameGeneration(ReplaceUnderscores.class)
class TraceLayoutTest {
  private static final long MILLI = 1_000_000;
  private static final double LABEL = 11;

  @Test
  void keep_labels_in_the_same_column_apart_and_others_close() {
    TraceLayout layout =
        layout(
            new Mark(1, 1), new Mark(2, 1), new Mark(3, 2), new Mark(4, TraceLayout.ALL_COLUMNS));

    assertTrue(layout.y(2) - layout.y(1) >= LABEL, "the same column");
    assertTrue(layout.y(3) - layout.y(2) < LABEL, "another column");
    assertTrue(layout.y(4) - layout.y(3) >= LABEL, "a label across all columns");
  }

  @Test
  void follow_the_time_but_shorten_long_pauses() {
    int none = TraceLayout.NO_COLUMN;
    TraceLayout layout =
        layout(new Mark(0, none), new Mark(2 * MILLI, none), new Mark(9_000 * MILLI, none));

    assertEquals(16, layout.y(2 * MILLI) - layout.y(0));
    assertEquals(8, layout.y(MILLI) - layout.y(0), "between two marks");
    assertTrue(layout.bottom() - layout.y(2 * MILLI) < 50);
  }

  @Test
  void leave_room_where_messages_were_left_out() {
    List<Mark> marks =
        List.of(new Mark(1, TraceLayout.NO_COLUMN), new Mark(2, TraceLayout.NO_COLUMN));

    assertEquals(44, new TraceLayout(marks, List.of(new Cut(1, 2, 5)), 0).bottom());
  }

  private static TraceLayout layout(Mark... marks) {
    return new TraceLayout(List.of(marks), List.of(), 0);
  }
}

package minos.report.html.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import minos.report.FaultPeriod;
import minos.report.html.trace.TraceExcerpt.Message;
import minos.report.picture.OperationSpan;

/**
 * The vertical positions in the diagram of a trace, in pixels and roughly proportional to time.
 * Close events are spread out to fit their labels, and long pauses are shortened.
 */
final class TraceLayout {
  /** The column of a label that is as wide as the diagram. */
  static final int ALL_COLUMNS = -1;

  /** The column of a moment without a label. */
  static final int NO_COLUMN = -2;

  private static final double PIXELS_PER_MILLI = 8;
  private static final double SPACING_MIN = 2.5;
  private static final double SPACING_MAX = 40;
  private static final double LABEL_HEIGHT = 11.5;
  private static final double CUT_HEIGHT = 44;
  private static final double TICK_SPACING = 60;

  private final NavigableMap<Long, Double> yByNanos = new TreeMap<>();

  /** How many labels are stacked at the same time in the same column. */
  private final Map<Mark, Integer> labelCounts = new HashMap<>();

  /**
   * A point in time that is drawn.
   *
   * @param column the column that its label occupies
   */
  record Mark(long nanos, int column) {}

  /**
   * Computes the position of each mark.
   *
   * @param cuts the periods that the diagram omits
   * @param top the position of the first mark
   */
  TraceLayout(List<Mark> marks, List<TraceExcerpt.Cut> cuts, double top) {
    List<Mark> sorted = new ArrayList<>(marks);
    sorted.sort(Comparator.comparingLong(Mark::nanos));
    Map<Integer, Double> lastLabelYByColumn = new HashMap<>();
    for (Mark mark : sorted) {
      double y = timeBasedY(mark.nanos(), cuts, top);
      int stackedLabels = mark.column() == NO_COLUMN ? 0 : labelCounts.merge(mark, 1, Integer::sum);
      if (stackedLabels > 1) {
        // A further label at the same time and column goes below the others.
        lastLabelYByColumn.put(mark.column(), y + (stackedLabels - 1) * LABEL_HEIGHT);
      } else if (stackedLabels == 1) {
        // The first label at this time and column: move down past all labels that it would overlap.
        for (Map.Entry<Integer, Double> label : lastLabelYByColumn.entrySet()) {
          if (columnsOverlap(mark.column(), label.getKey())) {
            y = Math.max(y, label.getValue() + LABEL_HEIGHT);
          }
        }
        lastLabelYByColumn.put(mark.column(), y);
      }
      yByNanos.merge(mark.nanos(), y, Math::max);
    }
  }

  private static boolean columnsOverlap(int column, int otherColumn) {
    return column == otherColumn || column == ALL_COLUMNS || otherColumn == ALL_COLUMNS;
  }

  /** The position by elapsed time, before making room for labels. */
  private double timeBasedY(long nanos, List<TraceExcerpt.Cut> cuts, double top) {
    Map.Entry<Long, Double> before = yByNanos.floorEntry(nanos);
    if (before == null) {
      return top;
    }
    if (before.getKey() == nanos) {
      return before.getValue();
    }
    boolean crossesCut =
        cuts.stream()
            .anyMatch(each -> each.fromNanos() < nanos && each.toNanos() > before.getKey());
    double elapsedMillis = (nanos - before.getKey()) / 1e6;
    double spacing = Math.clamp(elapsedMillis * PIXELS_PER_MILLI, SPACING_MIN, SPACING_MAX);
    return before.getValue() + (crossesCut ? CUT_HEIGHT : spacing);
  }

  /**
   * The vertical offset of a stacked label.
   *
   * @param labelsAbove the number of labels above it
   */
  static double labelOffset(int labelsAbove) {
    return labelsAbove * LABEL_HEIGHT;
  }

  double bottom() {
    return yByNanos.isEmpty() ? 0 : yByNanos.lastEntry().getValue();
  }

  /** The position of a time, interpolated between marks and clamped to their range. */
  double y(long nanos) {
    Map.Entry<Long, Double> before = yByNanos.floorEntry(nanos);
    Map.Entry<Long, Double> after = yByNanos.ceilingEntry(nanos);
    if (after == null) {
      return bottom();
    }
    if (before == null) {
      return after.getValue();
    }
    long gap = after.getKey() - before.getKey();
    double fraction = gap == 0 ? 0 : (double) (nanos - before.getKey()) / gap;
    return before.getValue() + fraction * (after.getValue() - before.getValue());
  }

  /** The times that get a label on the axis, chosen to be far enough apart. */
  List<Long> ticks() {
    List<Long> ticks = new ArrayList<>();
    double lastTickY = Double.NEGATIVE_INFINITY;
    for (Map.Entry<Long, Double> each : yByNanos.entrySet()) {
      if (each.getValue() - lastTickY >= TICK_SPACING) {
        ticks.add(each.getKey());
        lastTickY = each.getValue();
      }
    }
    return ticks;
  }

  /** Returns a mark for each time at which the diagram draws something. */
  static List<Mark> marks(TraceExcerpt excerpt, TraceLanes lanes, List<FaultPeriod> faults) {
    List<Mark> marks = new ArrayList<>();
    marks.add(new Mark(excerpt.period().fromNanos(), NO_COLUMN));
    for (Message message : excerpt.messages()) {
      int column = lanes.labelColumn(message.sent().from(), message.sent().to());
      marks.add(new Mark(message.sent().nanos(), NO_COLUMN));
      message.lost().ifPresent(lost -> marks.add(new Mark(lost.nanos(), column)));
      message.receiveTimes().stream()
          .filter(excerpt::shows)
          .forEach(nanos -> marks.add(new Mark(nanos, column)));
    }
    for (OperationSpan span : excerpt.operations()) {
      if (excerpt.shows(span.startTime())) {
        marks.add(
            new Mark(
                span.startTime(), lanes.columnLeftOf(TraceExcerpt.CLIENT_PREFIX + span.process())));
      }
      if (excerpt.shows(span.waitEndNanos())) {
        marks.add(new Mark(span.waitEndNanos(), NO_COLUMN));
      }
    }
    excerpt
        .nodeEvents()
        .forEach(event -> marks.add(new Mark(event.nanos(), lanes.columnRightOf(event.node()))));
    for (FaultPeriod fault : faults) {
      for (long startOrEndNanos : new long[] {fault.from(), fault.to()}) {
        if (excerpt.shows(startOrEndNanos)) {
          marks.add(new Mark(startOrEndNanos, ALL_COLUMNS));
        }
      }
    }
    return marks;
  }
}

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
 * The vertical positions of a trace: proportional to time as far as labels leave room. Close events
 * are kept apart, and long pauses are shortened.
 */
final class TraceLayout {
  /** The column of a label that is as wide as the diagram. */
  static final int ALL = -1;

  /** The column of a moment without a label. */
  static final int NONE = -2;

  private static final double PER_MILLI = 8;
  private static final double LEAST = 2.5;
  private static final double MOST = 40;
  private static final double LABEL = 11.5;
  private static final double CUT = 44;
  private static final double TICK = 60;

  private final NavigableMap<Long, Double> ys = new TreeMap<>();

  /** How many labels stand at the same moment in the same column, one below the other. */
  private final Map<Mark, Integer> labels = new HashMap<>();

  /**
   * A moment with a label.
   *
   * @param column in which its label needs room
   */
  record Mark(long nanos, int column) {}

  /**
   * @param top position of the first mark
   */
  TraceLayout(List<Mark> marks, List<TraceExcerpt.Cut> cuts, double top) {
    List<Mark> sorted = new ArrayList<>(marks);
    sorted.sort(Comparator.comparingLong(Mark::nanos));
    Map<Integer, Double> taken = new HashMap<>();
    for (Mark mark : sorted) {
      double y = next(mark.nanos(), cuts, top);
      int same = mark.column() == NONE ? 0 : labels.merge(mark, 1, Integer::sum);
      if (same > 1) {
        taken.put(mark.column(), y + (same - 1) * LABEL);
      } else if (same == 1) {
        for (Map.Entry<Integer, Double> label : taken.entrySet()) {
          if (mark.column() == ALL || label.getKey() == ALL || label.getKey() == mark.column()) {
            y = Math.max(y, label.getValue() + LABEL);
          }
        }
        taken.put(mark.column(), y);
      }
      ys.merge(mark.nanos(), y, Math::max);
    }
  }

  /** The position that follows from the time alone. */
  private double next(long nanos, List<TraceExcerpt.Cut> cuts, double top) {
    Map.Entry<Long, Double> before = ys.floorEntry(nanos);
    if (before == null) {
      return top;
    }
    if (before.getKey() == nanos) {
      return before.getValue();
    }
    boolean cut =
        cuts.stream().anyMatch(each -> each.from() < nanos && each.to() > before.getKey());
    double apart = Math.clamp((nanos - before.getKey()) / 1e6 * PER_MILLI, LEAST, MOST);
    return before.getValue() + (cut ? CUT : apart);
  }

  /**
   * How far below its moment a label stands.
   *
   * @param earlier number of labels above it
   */
  static double below(int earlier) {
    return earlier * LABEL;
  }

  double end() {
    return ys.isEmpty() ? 0 : ys.lastEntry().getValue();
  }

  /** The position of a time: interpolated between moments, and clamped outside. */
  double y(long nanos) {
    Map.Entry<Long, Double> before = ys.floorEntry(nanos);
    Map.Entry<Long, Double> after = ys.ceilingEntry(nanos);
    if (before == null || after == null) {
      return before == null ? (after == null ? 0 : after.getValue()) : end();
    }
    long gap = after.getKey() - before.getKey();
    double share = gap == 0 ? 0 : (double) (nanos - before.getKey()) / gap;
    return before.getValue() + share * (after.getValue() - before.getValue());
  }

  /** The moments whose times are written at the side, which are far enough apart. */
  List<Long> ticks() {
    List<Long> ticks = new ArrayList<>();
    double last = Double.NEGATIVE_INFINITY;
    for (Map.Entry<Long, Double> each : ys.entrySet()) {
      if (each.getValue() - last >= TICK) {
        ticks.add(each.getKey());
        last = each.getValue();
      }
    }
    return ticks;
  }

  /** The moments at which the diagram shows something, which need room on its axis. */
  static List<Mark> marks(TraceExcerpt part, TraceLanes lanes, List<FaultPeriod> faults) {
    List<Mark> marks = new ArrayList<>();
    marks.add(new Mark(part.period().from(), NONE));
    for (Message message : part.messages()) {
      int column = lanes.column(message.sent().from(), message.sent().to());
      marks.add(new Mark(message.sent().nanos(), NONE));
      message.lost().ifPresent(lost -> marks.add(new Mark(lost.nanos(), column)));
      message.received().stream()
          .filter(part::shows)
          .forEach(nanos -> marks.add(new Mark(nanos, column)));
    }
    for (OperationSpan span : part.operations()) {
      if (part.shows(span.from())) {
        marks.add(new Mark(span.from(), lanes.place(TraceExcerpt.CLIENT + span.process())));
      }
      if (part.shows(span.waitedUntil())) {
        marks.add(new Mark(span.waitedUntil(), NONE));
      }
    }
    part.notes().forEach(note -> marks.add(new Mark(note.nanos(), lanes.place(note.node()) + 1)));
    for (FaultPeriod fault : faults) {
      for (long edge : new long[] {fault.from(), fault.to()}) {
        if (part.shows(edge)) {
          marks.add(new Mark(edge, ALL));
        }
      }
    }
    return marks;
  }
}

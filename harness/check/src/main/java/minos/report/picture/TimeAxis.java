package minos.report.picture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Maps times of a run to positions on a chart. Long periods of no interest can be cut out; each cut
 * has a small fixed width.
 *
 * @param pieces ordered by time, without gaps
 */
public record TimeAxis(List<Piece> pieces) {
  private static final double CUT_WIDTH = 44;

  /** Gaps above this fraction of the total time are cut out. */
  private static final double CUT_SHARE_MIN = 0.2;

  /** A period of the run, and the part of the chart where it is drawn. */
  public record Piece(long from, long to, double left, double right, boolean isCut) {}

  /** A period in nanoseconds. */
  public record Interval(long from, long to) {}

  public static TimeAxis uncut(long from, long to) {
    return new TimeAxis(
        List.of(new Piece(from, Math.max(to, from + 1), ChartFrame.LEFT, ChartFrame.RIGHT, false)));
  }

  /**
   * Creates an axis that shows these intervals and some time around them, and leaves out long
   * periods between them.
   */
  static TimeAxis around(List<Interval> intervals) {
    long start = intervals.stream().mapToLong(Interval::from).min().orElse(0);
    long end = Math.max(start + 1, intervals.stream().mapToLong(Interval::to).max().orElse(1));
    long gapMin = (long) ((end - start) * CUT_SHARE_MIN);
    List<Interval> shown = merged(intervals, gapMin);
    long shownNanos = shown.stream().mapToLong(each -> each.to() - each.from()).sum();
    long margin =
        Math.max(shownNanos / (6L * shown.size()), Math.max(1, Math.min(gapMin / 4, 5_000_000)));
    List<Interval> padded =
        shown.stream()
            .map(each -> new Interval(Math.max(0, each.from() - margin), each.to() + margin))
            .toList();
    return layOut(padded);
  }

  private static List<Interval> merged(List<Interval> intervals, long gapMin) {
    List<Interval> sorted =
        intervals.stream().sorted(Comparator.comparingLong(Interval::from)).toList();
    List<Interval> merged = new ArrayList<>();
    for (Interval next : sorted) {
      Interval last = merged.isEmpty() ? null : merged.getLast();
      if (last == null || next.from() - last.to() > gapMin) {
        merged.add(next);
      } else {
        merged.set(merged.size() - 1, new Interval(last.from(), Math.max(last.to(), next.to())));
      }
    }
    return merged;
  }

  private static TimeAxis layOut(List<Interval> shown) {
    double shownNanos =
        Math.max(1, shown.stream().mapToLong(each -> each.to() - each.from()).sum());
    double pixelsPerNano =
        (ChartFrame.RIGHT - ChartFrame.LEFT - CUT_WIDTH * (shown.size() - 1)) / shownNanos;
    List<Piece> pieces = new ArrayList<>();
    double x = ChartFrame.LEFT;
    for (Interval each : shown) {
      if (!pieces.isEmpty()) {
        pieces.add(new Piece(pieces.getLast().to(), each.from(), x, x + CUT_WIDTH, true));
        x += CUT_WIDTH;
      }
      double width = (each.to() - each.from()) * pixelsPerNano;
      pieces.add(new Piece(each.from(), each.to(), x, x + width, false));
      x += width;
    }
    return new TimeAxis(pieces);
  }

  public long from() {
    return pieces.getFirst().from();
  }

  public long to() {
    return pieces.getLast().to();
  }

  public double right() {
    return pieces.getLast().right();
  }

  /** Whether any part of this period is drawn. */
  public boolean shows(long start, long end) {
    return pieces.stream()
        .anyMatch(piece -> !piece.isCut() && start <= piece.to() && end >= piece.from());
  }

  /** The position of a time; times outside the axis get the position of its nearest end. */
  public double x(long time) {
    for (Piece piece : pieces) {
      if (time <= piece.to()) {
        double share = (double) (time - piece.from()) / Math.max(1, piece.to() - piece.from());
        return piece.left() + Math.clamp(share, 0, 1) * (piece.right() - piece.left());
      }
    }
    return right();
  }

  /** The round times to label, about one per 110 pixels. */
  public List<Long> ticks() {
    List<Long> ticks = new ArrayList<>();
    for (Piece piece : pieces) {
      if (!piece.isCut()) {
        long step = tickStep(piece.to() - piece.from(), (piece.right() - piece.left()) / 110);
        for (long at = (piece.from() + step - 1) / step * step; at <= piece.to(); at += step) {
          ticks.add(at);
        }
      }
    }
    return ticks;
  }

  /** Formats a time in seconds, with as many decimals as the ticks of this axis need. */
  public String label(long time) {
    List<Long> ticks = ticks();
    long step = 1_000_000_000;
    for (int i = 1; i < ticks.size(); i++) {
      step = Math.min(step, ticks.get(i) - ticks.get(i - 1));
    }
    int decimals = step >= 1_000_000_000 ? 0 : step >= 100_000_000 ? 1 : step >= 1_000_000 ? 3 : 6;
    return String.format(Locale.ROOT, "%." + decimals + "f s", time / 1e9);
  }

  private static long tickStep(long span, double tickCount) {
    double rawStep = Math.max(1, span / Math.max(1, tickCount));
    double power = Math.pow(10, Math.floor(Math.log10(rawStep)));
    for (int factor : new int[] {1, 2, 5}) {
      if (factor * power >= rawStep) {
        return Math.max(1, (long) (factor * power));
      }
    }
    return Math.max(1, (long) (10 * power));
  }
}

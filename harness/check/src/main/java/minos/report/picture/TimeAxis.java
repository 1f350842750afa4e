package minos.report.picture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Maps instants of a run, in nanoseconds, to x coordinates. Long gaps can be cut out and drawn as
 * fixed-width axis breaks.
 *
 * @param segments contiguous, in time order
 */
public record TimeAxis(List<Segment> segments) {
  private static final double CUT_WIDTH = 44;

  /** Gaps above this fraction of the total time are cut out. */
  private static final double CUT_FRACTION_MIN = 0.2;

  /** The least margin around an interval, unless a quarter of the longest uncut gap is less. */
  private static final long MARGIN_MIN_NANOS = 5_000_000;

  private static final double PIXELS_PER_TICK = 110;

  /** A time range and its x range in the chart. */
  public record Segment(long from, long to, double left, double right, boolean isCut) {}

  /** A period in nanoseconds. */
  public record Interval(long from, long to) {}

  public static TimeAxis linear(long from, long to) {
    return new TimeAxis(
        List.of(
            new Segment(
                from,
                Math.max(to, from + 1),
                ChartFrame.LEFT,
                ChartFrame.RIGHT,
                /* isCut= */ false)));
  }

  /** Creates an axis that shows these intervals with a margin, and cuts out long gaps. */
  static TimeAxis around(List<Interval> intervals) {
    long start = intervals.stream().mapToLong(Interval::from).min().orElse(0);
    long end = Math.max(start + 1, intervals.stream().mapToLong(Interval::to).max().orElse(1));
    long uncutGapMax = (long) ((end - start) * CUT_FRACTION_MIN);
    List<Interval> shown = merged(intervals, uncutGapMax);
    long shownNanos = shown.stream().mapToLong(interval -> interval.to() - interval.from()).sum();
    long meanLength = shownNanos / shown.size();
    long marginMin = Math.max(1, Math.min(uncutGapMax / 4, MARGIN_MIN_NANOS));
    long margin = Math.max(meanLength / 6, marginMin);
    List<Interval> padded =
        shown.stream()
            .map(interval ->
                new Interval(Math.max(0, interval.from() - margin), interval.to() + margin))
            .toList();
    return layOut(padded);
  }

  /** Joins the intervals that overlap or are at most {@code uncutGapMax} apart. */
  private static List<Interval> merged(List<Interval> intervals, long uncutGapMax) {
    List<Interval> sorted =
        intervals.stream().sorted(Comparator.comparingLong(Interval::from)).toList();
    List<Interval> merged = new ArrayList<>();
    for (Interval next : sorted) {
      Interval last = merged.isEmpty() ? null : merged.getLast();
      if (last == null || next.from() - last.to() > uncutGapMax) {
        merged.add(next);
      } else {
        merged.set(merged.size() - 1, new Interval(last.from(), Math.max(last.to(), next.to())));
      }
    }
    return merged;
  }

  private static TimeAxis layOut(List<Interval> shown) {
    double shownNanos =
        Math.max(1, shown.stream().mapToLong(interval -> interval.to() - interval.from()).sum());
    int cutCount = shown.size() - 1;
    double pixelsPerNano = (ChartFrame.RIGHT - ChartFrame.LEFT - CUT_WIDTH * cutCount) / shownNanos;
    List<Segment> segments = new ArrayList<>();
    double x = ChartFrame.LEFT;
    for (Interval interval : shown) {
      if (!segments.isEmpty()) {
        segments.add(
            new Segment(
                segments.getLast().to(), interval.from(), x, x + CUT_WIDTH, /* isCut= */ true));
        x += CUT_WIDTH;
      }
      double width = (interval.to() - interval.from()) * pixelsPerNano;
      segments.add(new Segment(interval.from(), interval.to(), x, x + width, /* isCut= */ false));
      x += width;
    }
    return new TimeAxis(segments);
  }

  public long from() {
    return segments.getFirst().from();
  }

  public long to() {
    return segments.getLast().to();
  }

  public double right() {
    return segments.getLast().right();
  }

  /** Whether any part of this period is drawn. */
  public boolean shows(long start, long end) {
    return segments.stream()
        .anyMatch(segment -> !segment.isCut() && start <= segment.to() && end >= segment.from());
  }

  /** The x coordinate of a time, clamped to the axis. */
  public double x(long time) {
    for (Segment segment : segments) {
      if (time <= segment.to()) {
        double fraction =
            (double) (time - segment.from()) / Math.max(1, segment.to() - segment.from());
        return segment.left() + Math.clamp(fraction, 0, 1) * (segment.right() - segment.left());
      }
    }
    return right();
  }

  /** The tick times: round values, about {@code PIXELS_PER_TICK} apart. */
  public List<Long> ticks() {
    List<Long> ticks = new ArrayList<>();
    for (Segment segment : segments) {
      if (!segment.isCut()) {
        double tickCount = (segment.right() - segment.left()) / PIXELS_PER_TICK;
        long step = tickStep(segment.to() - segment.from(), tickCount);
        long firstMultiple = (segment.from() + step - 1) / step * step;
        for (long at = firstMultiple; at <= segment.to(); at += step) {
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
    return String.format(Locale.ROOT, "%." + decimalsFor(step) + "f s", time / 1e9);
  }

  private static int decimalsFor(long stepNanos) {
    if (stepNanos >= 1_000_000_000) {
      return 0;
    } else if (stepNanos >= 100_000_000) {
      return 1;
    }
    return stepNanos >= 1_000_000 ? 3 : 6;
  }

  /** Rounds the distance between ticks up to 1, 2 or 5 times a power of ten. */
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

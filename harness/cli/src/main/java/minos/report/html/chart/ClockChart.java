package minos.report.html.chart;

import java.util.List;
import java.util.Locale;
import minos.report.FaultPeriod;
import minos.report.html.markup.MarkupWriter;
import minos.report.picture.ChartFrame;
import minos.report.picture.Svg;
import minos.report.picture.TimeAxis;
import minos.results.logs.ClockOffsets;
import minos.results.logs.ClockOffsets.Reading;

/** Draws the clock offset of each node over time, with gaps where it was not measured. */
public record ClockChart(List<ClockOffsets> nodeOffsets, List<FaultPeriod> faults, TimeAxis axis) {
  private static final double TOP = 16;
  private static final double BOTTOM = 156;
  private static final double MARGIN = 8;

  /** Readings come once a second; a gap longer than this breaks the line. */
  private static final long GAP_NANOS = 2_500_000_000L;

  private static final double NODE_NAME_WIDTH = 18;
  private static final int LINE_STYLE_COUNT = 6;

  /**
   * Label a line only if its peak exceeds this fraction of the largest offset, to avoid overlaps.
   */
  private static final double LABEL_THRESHOLD = 0.1;

  public void draw(MarkupWriter markup) {
    double maxMillis = Math.max(1, maxOffsetMillis());
    Svg.open(markup, BOTTOM + 20, "Clock offset of each node over time");
    ChartFrame.drawBands(markup, axis, clockFaults(), TOP - 14, BOTTOM);
    ChartFrame.drawAxis(markup, axis, TOP, BOTTOM);
    markup.open("g", "class", "axis");
    for (double fraction : new double[] {-1, 0, 1}) {
      Svg.gridLine(
          markup,
          y(fraction * maxMillis, maxMillis),
          formatOffset(fraction * maxMillis, maxMillis));
    }
    markup.close();
    for (int i = 0; i < nodeOffsets.size(); i++) {
      drawLine(markup, nodeOffsets.get(i), i, maxMillis);
    }
    markup.close();
  }

  private List<FaultPeriod> clockFaults() {
    return faults.stream().filter(fault -> fault.family().equals("clock")).toList();
  }

  private double maxOffsetMillis() {
    return nodeOffsets.stream()
        .flatMap(line -> line.readings().stream())
        .mapToDouble(reading -> Math.abs(reading.offsetMillis()))
        .max()
        .orElse(0);
  }

  private static double y(double millis, double maxMillis) {
    double halfHeight = (BOTTOM - TOP) / 2 - MARGIN;
    return (TOP + BOTTOM) / 2 - millis / maxMillis * halfHeight;
  }

  private static String formatOffset(double millis, double maxMillis) {
    if (millis == 0) {
      return "0";
    }
    return maxMillis >= 1000
        ? String.format(Locale.ROOT, "%+.1f s", millis / 1000)
        : String.format(Locale.ROOT, "%+.0f ms", millis);
  }

  /** Draws a node's line, labelled at its largest offset; dashes tell overlapping lines apart. */
  private void drawLine(MarkupWriter markup, ClockOffsets line, int index, double maxMillis) {
    StringBuilder path = new StringBuilder();
    Reading peak = line.readings().getFirst();
    Reading previous = null;
    for (Reading reading : line.readings()) {
      boolean continuesLine =
          previous != null && reading.timeNanos() - previous.timeNanos() <= GAP_NANOS;
      double y = y(reading.offsetMillis(), maxMillis);
      path.append(continuesLine ? "L" : "M")
          .append(String.format(Locale.ROOT, "%.1f %.1f", axis.x(reading.timeNanos()), y));
      peak = Math.abs(reading.offsetMillis()) > Math.abs(peak.offsetMillis()) ? reading : peak;
      previous = reading;
    }
    String cssClass = "clock c" + index % LINE_STYLE_COUNT;
    markup.open("g");
    markup.textTag(
        "title", line.node() + ": at most " + formatOffset(peak.offsetMillis(), maxMillis));
    markup.emptyTag("path", "class", cssClass, "d", path);
    for (Reading reading : line.readings()) {
      double x = axis.x(reading.timeNanos());
      markup.emptyTag(
          "circle",
          "class",
          cssClass + " dot",
          "cx",
          x,
          "cy",
          y(reading.offsetMillis(), maxMillis),
          "r",
          2);
    }
    if (Math.abs(peak.offsetMillis()) > LABEL_THRESHOLD * maxMillis) {
      double x = Math.min(axis.x(peak.timeNanos()) + 5, ChartFrame.RIGHT - NODE_NAME_WIDTH);
      markup.textTag("text", line.node(), "x", x, "y", y(peak.offsetMillis(), maxMillis) + 4);
    }
    markup.close();
  }
}

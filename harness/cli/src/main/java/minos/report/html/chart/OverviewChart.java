package minos.report.html.chart;

import minos.report.html.markup.MarkupWriter;
import minos.report.picture.ChartFrame;
import minos.report.picture.Svg;
import minos.report.picture.TimeAxis;
import minos.report.run.Timeline;

/** Draws the whole run: latencies above, outcomes below, faults behind both. */
public final class OverviewChart {
  private static final double FAULT_BANDS_TOP = 2;
  private static final double LATENCY_TOP = 16;
  private static final double LATENCY_BOTTOM = 216;
  private static final double OUTCOME_TOP = 232;
  private static final double BOTTOM = 322;
  private static final double AXIS_LABELS_HEIGHT = 22;
  private static final double ZOOM_FRAME_WIDTH_MIN = 2;

  private OverviewChart() {}

  public static void draw(Timeline timeline, MarkupWriter markup) {
    TimeAxis axis = TimeAxis.linear(0, timeline.endNanos());
    Svg.open(
        markup,
        BOTTOM + AXIS_LABELS_HEIGHT,
        "Latency and outcome of all operations over the whole run",
        "id",
        "whole");
    ChartFrame.drawBands(markup, axis, timeline.faultPeriods(), FAULT_BANDS_TOP, BOTTOM);
    ChartFrame.drawAxis(markup, axis, LATENCY_TOP, BOTTOM);
    new LatencyChart(timeline.spans(), axis, LATENCY_TOP, LATENCY_BOTTOM).draw(markup);
    new OutcomeChart(timeline.spans(), axis, OUTCOME_TOP, BOTTOM).draw(markup);
    timeline
        .contradiction()
        .ifPresent(contradiction -> {
          double x = axis.x(contradiction.endNanos());
          markup.open("g", "class", "seen").textTag("title", "end of the contradiction");
          markup.emptyTag("line", "x1", x, "x2", x, "y1", 2, "y2", BOTTOM).close();
        });
    ZoomWindow window = ZoomWindow.of(timeline);
    double left = axis.x(window.fromNanos());
    double width = Math.max(ZOOM_FRAME_WIDTH_MIN, axis.x(window.toNanos()) - left);
    markup.emptyTag(
        "rect", "class", "view", "x", left, "y", 1, "width", width, "height", BOTTOM - 1);
    markup.close();
  }
}

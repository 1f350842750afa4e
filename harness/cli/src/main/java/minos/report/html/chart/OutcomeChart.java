package minos.report.html.chart;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import minos.history.Op;
import minos.report.html.markup.MarkupWriter;
import minos.report.picture.ChartFrame;
import minos.report.picture.OperationSpan;
import minos.report.picture.Svg;
import minos.report.picture.TimeAxis;

/**
 * Draws the number of completed operations over time as columns, stacked by outcome. Rare outcomes
 * get a minimum height.
 */
record OutcomeChart(List<OperationSpan> spans, TimeAxis axis, double top, double bottom) {
  private static final int COLUMNS = 256;
  private static final double BAR_HEIGHT_MIN = 2.5;
  private static final double COLUMN_GAP = 0.6;

  /** The share of the chart's height that the tallest column fills. */
  private static final double HEIGHT_SHARE = 0.94;

  private static final List<Op.Type> STACKING_ORDER =
      List.of(Op.Type.OK, Op.Type.FAIL, Op.Type.INFO);

  void draw(MarkupWriter markup) {
    double columnNanos = Math.max(1, (axis.to() - axis.from()) / (double) COLUMNS);
    Map<Op.Type, int[]> countsByOutcome = countsByOutcome(columnNanos);
    int[] totals = new int[COLUMNS];
    countsByOutcome.values().forEach(series -> Arrays.setAll(totals, i -> totals[i] + series[i]));
    int maxCount = Math.max(1, Arrays.stream(totals).max().orElse(1));
    double maxPerSecond = maxCount * 1e9 / columnNanos;
    drawScale(markup, maxPerSecond);
    double[] stackedHeights = new double[COLUMNS];
    for (Op.Type outcome : STACKING_ORDER) {
      int[] outcomeCounts = countsByOutcome.getOrDefault(outcome, new int[COLUMNS]);
      StringBuilder path = new StringBuilder();
      for (int i = 0; i < COLUMNS; i++) {
        if (outcomeCounts[i] > 0) {
          double height =
              Math.max(BAR_HEIGHT_MIN, (bottom - top) * HEIGHT_SHARE * outcomeCounts[i] / maxCount);
          path.append(columnPath(i, stackedHeights[i], height));
          stackedHeights[i] += height;
        }
      }
      if (!path.isEmpty()) {
        String cssClass = "columns " + outcome.name().toLowerCase(Locale.ROOT);
        markup.emptyTag("path", "class", cssClass, "d", path);
      }
    }
  }

  private Map<Op.Type, int[]> countsByOutcome(double columnNanos) {
    Map<Op.Type, int[]> countsByOutcome = new EnumMap<>(Op.Type.class);
    for (OperationSpan span : spans) {
      long endNanos = span.lastKnownTime();
      int column = (int) ((endNanos - axis.from()) / columnNanos);
      int[] series = countsByOutcome.computeIfAbsent(span.outcome(), outcome -> new int[COLUMNS]);
      series[Math.clamp(column, 0, COLUMNS - 1)]++;
    }
    return countsByOutcome;
  }

  private String columnPath(int column, double baseHeight, double height) {
    double width = (ChartFrame.RIGHT - ChartFrame.LEFT) / COLUMNS;
    double x = ChartFrame.LEFT + column * width;
    double y = bottom - baseHeight;
    return String.format(
        Locale.ROOT, "M%.1f %.1fv%.1fh%.1fv%.1fz", x, y, -height, width - COLUMN_GAP, height);
  }

  private void drawScale(MarkupWriter markup, double maxPerSecond) {
    markup.open("g", "class", "axis");
    for (double fraction : new double[] {0, 0.5, 1}) {
      double y = bottom - fraction * (bottom - top) * HEIGHT_SHARE;

      String label =
          String.format(
              Locale.ROOT, maxPerSecond < 10 ? "%.1f/s" : "%,.0f/s", fraction * maxPerSecond);
      Svg.gridLine(markup, y, label);
    }
    markup.close();
  }
}

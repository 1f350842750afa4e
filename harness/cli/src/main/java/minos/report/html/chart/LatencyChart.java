package minos.report.html.chart;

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
import minos.time.Durations;

/**
 * Draws operation latencies on a logarithmic scale: a dot for each operation or, above {@link
 * #DOTS_MAX} operations, a grid of cells.
 */
record LatencyChart(List<OperationSpan> spans, TimeAxis axis, double top, double bottom) {
  private static final int DOTS_MAX = 5_000;
  private static final int COLUMNS = 320;
  private static final int ROWS = 60;
  private static final int RARE_OUTCOME_COUNT_MAX = 1_000;
  private static final long EMPTY_CHART_LATENCY_NANOS = 1_000_000;

  /** A frequent outcome other than ok is drawn only in cells where its share exceeds this. */
  private static final double MIN_SHARE_OF_CELL = 0.25;

  void draw(MarkupWriter markup) {
    List<OperationSpan> completed =
        spans.stream().filter(span -> span.latencyNanos() >= 0).toList();
    Scale scale = Scale.of(completed, top, bottom);
    scale.draw(markup);
    boolean binned = completed.size() > DOTS_MAX;
    Map<Op.Type, StringBuilder> paths = binned ? cells(completed, scale) : dots(completed, scale);
    String cssClass = binned ? "cells " : "dots ";
    paths.forEach((outcome, path) ->
        markup.emptyTag(
            "path", "class", cssClass + outcome.name().toLowerCase(Locale.ROOT), "d", path));
  }

  /**
   * Draws a circle for ok, a diagonal stroke for fail and a cross for info, so that colour is not
   * needed.
   */
  private Map<Op.Type, StringBuilder> dots(List<OperationSpan> completed, Scale scale) {
    Map<Op.Type, StringBuilder> paths = new EnumMap<>(Op.Type.class);
    for (OperationSpan span : completed) {
      paths
          .computeIfAbsent(span.outcome(), outcome -> new StringBuilder())
          .append(
              svgPathOfMark(
                  span.outcome(), axis.x(span.startTime()), scale.y(span.latencyNanos())));
    }
    return paths;
  }

  private static String svgPathOfMark(Op.Type outcome, double x, double y) {
    String moveTo = String.format(Locale.ROOT, "M%.1f %.1f", x, y);
    return switch (outcome) {
      case OK, INVOKE -> moveTo + "h0"; // the round cap of a zero-length line is a dot
      case FAIL -> moveTo + "m-2 2l4-4";
      case INFO -> moveTo + "m-3-3l6 6m0-6l-6 6";
    };
  }

  /**
   * Bins operations into cells. Ok and rare outcomes are always drawn; for others, see {@link
   * #MIN_SHARE_OF_CELL}.
   */
  private Map<Op.Type, StringBuilder> cells(List<OperationSpan> completed, Scale scale) {
    Map<Op.Type, int[][]> grids = new EnumMap<>(Op.Type.class);
    double width = (ChartFrame.RIGHT - ChartFrame.LEFT) / COLUMNS;
    double height = (bottom - top) / ROWS;
    int[][] totals = new int[COLUMNS][ROWS];
    for (OperationSpan span : completed) {
      int column = (int) ((axis.x(span.startTime()) - ChartFrame.LEFT) / width);
      int row = (int) ((scale.y(span.latencyNanos()) - top) / height);
      int[][] grid = grids.computeIfAbsent(span.outcome(), outcome -> new int[COLUMNS][ROWS]);
      grid[Math.clamp(column, 0, COLUMNS - 1)][Math.clamp(row, 0, ROWS - 1)]++;
      totals[Math.clamp(column, 0, COLUMNS - 1)][Math.clamp(row, 0, ROWS - 1)]++;
    }
    Map<Op.Type, StringBuilder> paths = new EnumMap<>(Op.Type.class);
    grids.forEach((outcome, grid) -> {
      long count = completed.stream().filter(span -> span.outcome() == outcome).count();
      boolean isAlwaysDrawn = outcome == Op.Type.OK || count <= RARE_OUTCOME_COUNT_MAX;
      double minShare = isAlwaysDrawn ? 0 : MIN_SHARE_OF_CELL;
      paths.put(outcome, cellPath(grid, totals, minShare, width, height));
    });
    return paths;
  }

  private StringBuilder cellPath(
      int[][] grid, int[][] totals, double minShare, double width, double height) {
    StringBuilder path = new StringBuilder();
    for (int column = 0; column < COLUMNS; column++) {
      for (int row = 0; row < ROWS; row++) {
        if (grid[column][row] > minShare * totals[column][row]) {
          double x = ChartFrame.LEFT + column * width;
          double y = top + (row + 0.5) * height;
          path.append(String.format(Locale.ROOT, "M%.1f %.1fh%.1f", x, y, width));
        }
      }
    }
    return path;
  }

  /** A logarithmic scale in powers of ten, from the lowest latency to the highest. */
  private record Scale(int minExponent, int maxExponent, double top, double bottom) {
    static Scale of(List<OperationSpan> completed, double top, double bottom) {
      long min =
          completed.stream()
              .mapToLong(OperationSpan::latencyNanos)
              .min()
              .orElse(EMPTY_CHART_LATENCY_NANOS);
      long max =
          completed.stream()
              .mapToLong(OperationSpan::latencyNanos)
              .max()
              .orElse(EMPTY_CHART_LATENCY_NANOS);
      int minExponent = (int) Math.floor(Math.log10((double) Math.max(1, min)));
      int maxExponent = (int) Math.ceil(Math.log10((double) Math.max(1, max)));
      return new Scale(minExponent, Math.max(minExponent + 1, maxExponent), top, bottom);
    }

    double y(long latency) {
      double fraction =
          (Math.log10((double) Math.max(1, latency)) - minExponent) / (maxExponent - minExponent);
      return bottom - Math.clamp(fraction, 0, 1) * (bottom - top);
    }

    void draw(MarkupWriter markup) {
      markup.open("g", "class", "axis");
      for (int power = minExponent; power <= maxExponent; power++) {
        long latency = (long) Math.pow(10, power);
        String label = Durations.readable(latency).replaceAll("\\.0+ ", " "); // 1.00 ms -> 1 ms
        Svg.gridLine(markup, y(latency), label);
      }
      markup.close();
    }
  }
}

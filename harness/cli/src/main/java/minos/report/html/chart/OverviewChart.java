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
import minos.report.run.Timeline;
import minos.time.Durations;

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

  /** Shows latencies, outcomes and faults over the whole timeline. */
  public static void writeSection(MarkupWriter markup, Timeline timeline) {
    if (timeline.spans().isEmpty()) {
      return;
    }
    markup.textTag("h2", "The whole run");
    markup.open("div", "class", "scroll");
    draw(timeline, markup);
    markup.close();
    Html.note(
        markup,
        "Top: latency of each operation by start time; ● ok, ✗ unknown, ╱ fail. Bottom: completed"
            + " operations; solid ok, crossed unknown, striped fail."
            + (timeline.faultPeriods().isEmpty()
                ? ""
                : " Grey: proven faults; dashed outline: unproven faults.")
            + " The frame marks the part that \"Operations in real time\" shows; drag in either"
            + " chart to move it, or use the arrow keys, + and -, 0, n and p.");
  }

  private static void draw(Timeline timeline, MarkupWriter markup) {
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

  /**
   * Draws the number of completed operations over time as columns, stacked by outcome. Rare
   * outcomes get a minimum height.
   */
  private record OutcomeChart(List<OperationSpan> spans, TimeAxis axis, double top, double bottom) {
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
                Math.max(
                    BAR_HEIGHT_MIN, (bottom - top) * HEIGHT_SHARE * outcomeCounts[i] / maxCount);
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

  /**
   * Draws operation latencies on a logarithmic scale: a dot for each operation or, above {@link
   * #DOTS_MAX} operations, a grid of cells.
   */
  private record LatencyChart(List<OperationSpan> spans, TimeAxis axis, double top, double bottom) {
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
}

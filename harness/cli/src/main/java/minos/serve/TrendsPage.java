package minos.serve;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import minos.report.html.chart.Html;
import minos.report.html.markup.MarkupWriter;
import minos.report.picture.Svg;
import minos.report.terminal.RunTable;
import minos.results.runs.RunSummary;
import org.jspecify.annotations.Nullable;

/**
 * Shows how the results of each test change from run to run: a chart for each measured value, with
 * a mark for each run.
 */
final class TrendsPage {
  private static final int TESTS_MAX = 20;
  private static final int RUNS_MAX = 100;

  /** As {@code axisMax}, puts the largest measured value at the top of the chart. */
  private static final double AUTO_SCALE = 0;

  private static final double LEFT = 64;
  private static final double RIGHT = 380;
  private static final double TOP = 8;
  private static final double BOTTOM = 88;

  /**
   * A metric to draw.
   *
   * @param axisMax the value at the top of the chart, or {@link #AUTO_SCALE}
   */
  private record Metric(
      String name,
      double axisMax,
      Function<RunSummary, @Nullable Number> value,
      Function<Double, String> formatter) {}

  private static final List<Metric> METRICS =
      List.of(
          new Metric(
              "availability", /* axisMax= */ 1, RunSummary::availability, RunTable::formatPercent),
          durationMetric("longest recovery", RunSummary::recoveryNanos),
          durationMetric("p99 latency of successful operations", RunSummary::p99Nanos),
          durationMetric("time until the contradiction", RunSummary::detectedNanos));

  private TrendsPage() {}

  /**
   * Renders the page.
   *
   * @param runs sorted with the newest first
   */
  static String render(List<RunSummary> runs, QueryString query) {
    MarkupWriter markup = PageLayout.begin("Trends");
    PageLayout.writeSearchForm(markup, "/trends", query);
    Map<String, List<RunSummary>> runsByTest = new TreeMap<>();
    for (RunSummary run : runs) {
      String flaws = run.flaws().isEmpty() ? "" : " · flaw " + run.flaws();
      String title = run.testName() + " · " + run.world() + flaws;
      List<RunSummary> testRuns = runsByTest.computeIfAbsent(title, key -> new ArrayList<>());
      if (testRuns.size() < RUNS_MAX) {
        testRuns.add(run);
      }
    }
    runsByTest.values().removeIf(TrendsPage::hasNoMeasurements);
    runsByTest.entrySet().stream()
        .limit(TESTS_MAX)
        .forEach(test -> drawCharts(markup, test.getKey(), test.getValue().reversed()));
    String omittedNote =
        runsByTest.size() <= TESTS_MAX
            ? ""
            : " " + (runsByTest.size() - TESTS_MAX) + " more tests: use the search.";
    Html.note(
        markup,
        "The last "
            + RUNS_MAX
            + " runs of each test, the oldest on the left. Dot: valid; red ring: invalid;"
            + " orange ring: unknown. Click a mark to open its run."
            + omittedNote);
    return Html.closePage(markup);
  }

  /** Whether none of the runs has a value to draw. */
  private static boolean hasNoMeasurements(List<RunSummary> runs) {
    return runs.stream()
        .allMatch(run -> METRICS.stream().allMatch(metric -> metric.value().apply(run) == null));
  }

  private static void drawCharts(MarkupWriter markup, String name, List<RunSummary> runs) {
    markup.textTag("h2", name).open("div", "class", "trend");
    for (Metric metric : METRICS) {
      List<Point> points = new ArrayList<>();
      for (int i = 0; i < runs.size(); i++) {
        Number value = metric.value().apply(runs.get(i));
        if (value != null) {
          double x = LEFT + (RIGHT - LEFT) * (i + 0.5) / runs.size();
          points.add(new Point(x, value.doubleValue(), runs.get(i)));
        }
      }
      if (!points.isEmpty()) {
        markup.open("div").textTag("h3", metric.name());
        drawChart(markup, metric, points);
        markup.close();
      }
    }
    markup.close();
  }

  /** The measured value of one run. */
  private record Point(double x, double value, RunSummary run) {
    double y(double scaleMax) {
      return BOTTOM - Math.clamp(value / scaleMax, 0, 1) * (BOTTOM - TOP);
    }
  }

  private static void drawChart(MarkupWriter markup, Metric metric, List<Point> points) {
    double largest = points.stream().mapToDouble(Point::value).max().orElseThrow();
    double maxValue = metric.axisMax() == AUTO_SCALE ? largest : metric.axisMax();
    double scaleMax = maxValue > 0 ? maxValue : 1; // avoids a division by zero
    markup.open("svg", "viewBox", "0 0 390 96", "role", "img", "aria-label", "one mark per run");
    markup.open("g", "class", "axis");
    drawGridLine(markup, BOTTOM, "0");
    drawGridLine(markup, TOP, metric.formatter().apply(scaleMax));
    markup.close();
    String line =
        points.stream()
            .map(it -> String.format(Locale.ROOT, "%.1f %.1f", it.x(), it.y(scaleMax)))
            .collect(Collectors.joining("L", "M", ""));
    markup.emptyTag("path", "class", "line", "d", line);
    for (Point point : points) {
      RunSummary run = point.run();
      String cssClass = "mark " + run.verdict();
      double radius = run.verdict().equals("valid") ? 2 : 3.5;
      String value = metric.formatter().apply(point.value());
      markup.open("a", "href", PageLayout.reportUrl(run.path()));
      markup.open(
          "circle", "class", cssClass, "cx", point.x(), "cy", point.y(scaleMax), "r", radius);
      markup.textTag(
          "title",
          "%s, %s, seed %s, %s".formatted(run.verdict(), value, run.seed(), run.started()));
      markup.close().close();
    }
    markup.close();
  }

  private static void drawGridLine(MarkupWriter markup, double y, String label) {
    Svg.line(markup, LEFT, y, RIGHT, y);
    Svg.text(markup, label, LEFT - 6, y + 4, "text-anchor", "end");
  }

  private static Metric durationMetric(String name, Function<RunSummary, @Nullable Number> value) {
    return new Metric(name, AUTO_SCALE, value, nanos -> RunTable.formatNanos(nanos.longValue()));
  }
}

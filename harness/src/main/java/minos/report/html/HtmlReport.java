package minos.report.html;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.report.html.chart.ClockChart;
import minos.report.html.chart.PageScript;
import minos.report.html.chart.ZoomWindow;
import minos.report.html.markup.FillPatterns;
import minos.report.html.markup.MarkupWriter;
import minos.report.html.markup.StyleSheet;
import minos.report.picture.ChartFrame;
import minos.report.picture.TimeAxis;
import minos.report.run.RunReport;
import minos.report.run.Timeline;
import minos.report.terminal.VerdictLine;
import minos.time.Durations;
import org.jspecify.annotations.Nullable;

/** Writes {@code report.html}, the report of one run; the most important parts come first. */
public final class HtmlReport {
  private HtmlReport() {}

  public static String of(RunReport run) {
    MarkupWriter markup = new MarkupWriter();
    head(markup, VerdictLine.verdict(run) + " · " + run.test().name());
    VerdictSection.write(markup, run);
    Timeline timeline = run.timeline();
    run.contradiction().ifPresent(found -> StorySection.write(markup, run, found));
    Optional<String> file =
        Optional.of(RunReport.COUNTEREXAMPLE).filter(run.surroundings().files()::contains);
    run.contradiction()
        .ifPresent(found -> ContradictionSection.write(markup, timeline, found, file));
    if (ZoomWindow.isAtFailure(timeline)) {
      ZoomSection.write(markup, timeline);
      OverviewSection.write(markup, timeline);
    } else {
      OverviewSection.write(markup, timeline);
      ZoomSection.write(markup, timeline);
    }
    FaultSection.write(markup, run);
    clocks(markup, run);
    LogSection.write(markup, run);
    figures(markup, run);
    replication(markup, run);
    ConfigurationSection.write(markup, run);
    return markup.script(PageScript.REPORT.text()).close().close().document();
  }

  /** Writes the head of a page, and opens its body. */
  static void head(MarkupWriter markup, String title) {
    markup.open("html", "lang", "en").open("head");
    markup.empty("meta", "charset", "utf-8");
    markup.empty(
        "meta", "http-equiv", "Content-Security-Policy", "content", PageScript.REPORT.policy());
    markup.empty("meta", "name", "viewport", "content", "width=device-width, initial-scale=1");
    markup.leaf("title", title);
    markup.style(StyleSheet.CSS).close().open("body");
    FillPatterns.write(markup);
  }

  private static void clocks(MarkupWriter markup, RunReport run) {
    if (run.figures().clockOffsets().isEmpty()) {
      return;
    }
    TimeAxis axis = TimeAxis.whole(0, run.end(), ChartFrame.LEFT, ChartFrame.RIGHT);
    markup.leaf("h2", "Clocks");
    markup.open("div", "class", "scroll");
    new ClockChart(run.figures().clockOffsets(), run.faultPeriods(), axis).draw(markup);
    markup.close();
    markup.leaf(
        "p",
        "Offset of each node's wall clock, measured inside the node once a second during clock"
            + " faults.",
        "class",
        "note");
  }

  private static void figures(MarkupWriter markup, RunReport run) {
    markup.leaf("h2", "Latency of successful operations");
    markup.open("table").open("tr");
    List.of("operation", "ok", "p50", "p99", "max").forEach(name -> markup.leaf("th", name));
    markup.close();
    run.statistics()
        .latencies()
        .forEach((f, latency) -> {
          markup.open("tr").leaf("td", f).leaf("td", latency.count(), "class", "number");
          for (long nanos : new long[] {latency.p50(), latency.p99(), latency.max()}) {
            markup.leaf("td", Durations.readable(nanos), "class", "number");
          }
          markup.close();
        });
    markup.close();
  }

  private static void replication(MarkupWriter markup, RunReport run) {
    if (!run.figures().replication().lines().isEmpty()) {
      markup.leaf("h2", "Replication");
      rows(markup, run.figures().replication().lines());
    }
  }

  static String ofKey(@Nullable Object key) {
    return key == null ? "" : " · key " + key;
  }

  /** Writes a table of names and values. */
  static void rows(MarkupWriter markup, Map<String, String> values) {
    markup.open("table", "class", "pairs");
    values.forEach((name, value) -> {
      markup.open("tr").leaf("td", name).leaf("td", value).close();
    });
    markup.close();
  }
}

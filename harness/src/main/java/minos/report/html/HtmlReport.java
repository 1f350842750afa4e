package minos.report.html;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.report.html.chart.ClockChart;
import minos.report.html.chart.Html;
import minos.report.html.chart.PageScript;
import minos.report.html.chart.ZoomWindow;
import minos.report.html.markup.MarkupWriter;
import minos.report.picture.TimeAxis;
import minos.report.run.RunReport;
import minos.report.run.Timeline;
import minos.report.terminal.VerdictLine;
import minos.results.logs.ClockOffsets;
import minos.time.Durations;
import org.jspecify.annotations.Nullable;

/** Writes {@code report.html}, the report of one run; the most important parts come first. */
public final class HtmlReport {
  private HtmlReport() {}

  public static String of(RunReport run) {
    String title = VerdictLine.verdict(run) + " · " + run.test().name();
    MarkupWriter markup = Html.page(title, PageScript.REPORT, "");
    VerdictSection.write(markup, run);
    Timeline timeline = run.timeline();
    FindingSection.write(markup, run);
    StorySection.write(markup, run);
    Optional<String> file =
        Optional.of(RunReport.COUNTEREXAMPLE).filter(run.surroundings().files()::contains);
    run.contradiction()
        .ifPresent(found -> ContradictionSection.write(markup, timeline, found, file));
    if (ZoomWindow.isAtFailure(timeline)) {
      ChartSections.zoom(markup, timeline);
      ChartSections.overview(markup, timeline);
    } else {
      ChartSections.overview(markup, timeline);
      ChartSections.zoom(markup, timeline);
    }
    FaultSection.write(markup, run);
    clocks(markup, run);
    LogSection.write(markup, run);
    writeLatencies(markup, run);
    replication(markup, run);
    ConfigurationSection.write(markup, run);
    return markup.script(PageScript.REPORT.text()).close().close().document();
  }

  private static void clocks(MarkupWriter markup, RunReport run) {
    List<ClockOffsets> offsets = ClockOffsets.of(run.finished().history());
    if (offsets.isEmpty()) {
      return;
    }
    TimeAxis axis = TimeAxis.whole(0, run.end());
    markup.leaf("h2", "Clocks");
    markup.open("div", "class", "scroll");
    new ClockChart(offsets, run.faultPeriods(), axis).draw(markup);
    markup.close();
    Html.note(
        markup,
        "Offset of each node's wall clock, measured inside the node once a second during clock"
            + " faults.");
  }

  private static void writeLatencies(MarkupWriter markup, RunReport run) {
    markup.leaf("h2", "Latency of successful operations");
    markup.open("table");
    Html.headings(markup, Stream.of("operation", "ok", "p50", "p99", "max"));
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
    if (!run.replication().lines().isEmpty()) {
      markup.leaf("h2", "Replication");
      writeKeyValueTable(markup, run.replication().lines());
    }
  }

  static String keySuffix(@Nullable Object key) {
    return key == null ? "" : " · key " + key;
  }

  /** Writes a table of names and values. */
  static void writeKeyValueTable(MarkupWriter markup, Map<String, String> values) {
    markup.open("table", "class", "pairs");
    values.forEach((name, value) -> markup.open("tr").leaf("td", name).leaf("td", value).close());
    markup.close();
  }
}

package minos.report.html;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.outcome.Finding;
import minos.report.FaultPeriod;
import minos.report.html.chart.ClockChart;
import minos.report.html.chart.Html;
import minos.report.html.chart.OverviewChart;
import minos.report.html.chart.PageScript;
import minos.report.html.chart.ZoomChart;
import minos.report.html.chart.ZoomWindow;
import minos.report.html.markup.MarkupWriter;
import minos.report.picture.ChartFrame;
import minos.report.picture.TimeAxis;
import minos.report.run.NodeActivity;
import minos.report.run.RunReport;
import minos.report.run.Story;
import minos.report.run.Timeline;
import minos.report.statistics.FaultImpact;
import minos.report.terminal.VerdictLine;
import minos.results.logs.ClockOffsets;
import minos.results.logs.NodeLogs;
import minos.run.ErrorPathRows;
import minos.run.ErrorPathTable;
import minos.run.Test;
import minos.text.UrlPath;
import minos.time.Durations;

/** Writes {@code report.html}, the report of one run; the most important parts come first. */
public final class HtmlReport {
  private static final int EVENTS_MAX = 40;
  private static final int LINES_PER_CELL_MAX = 2;
  private static final int LINE_CHARS_MAX = 160;
  private static final int EVIDENCE_LINES_MAX = 12;

  private final RunReport run;
  private final MarkupWriter markup;

  private HtmlReport(RunReport run) {
    this.run = run;
    String title = VerdictLine.verdict(run) + " · " + run.test().name();
    this.markup = Html.openPage(title, PageScript.REPORT, CauseSection.CSS);
  }

  public static String of(RunReport run) {
    return new HtmlReport(run).write();
  }

  private String write() {
    VerdictSection.write(markup, run);
    Timeline timeline = run.timeline();
    run.outcome().cause().ifPresent(cause -> new CauseSection(markup, cause).write("Cause"));
    boolean hasCounterexampleFile = run.files().contains(RunReport.COUNTEREXAMPLE_FILE);
    Optional<String> counterexampleFile =
        hasCounterexampleFile ? Optional.of(RunReport.COUNTEREXAMPLE_FILE) : Optional.empty();
    run.contradiction()
        .ifPresent(it -> ContradictionSection.write(markup, timeline, it, counterexampleFile));
    run.outcome().causes().stream()
        .skip(1)
        .forEach(it -> new CauseSection(markup, it).write("Another cause"));
    VerdictSection.writeCommands(markup, run);
    writeServerFindings();
    writeStory();
    if (ZoomWindow.isAtFailure(timeline)) {
      ZoomChart.writeSection(markup, timeline);
      OverviewChart.writeSection(markup, timeline);
    } else {
      OverviewChart.writeSection(markup, timeline);
      ZoomChart.writeSection(markup, timeline);
    }
    writeFaults();
    writeErrorPaths();
    writeClocks();
    writeLog();
    writeLatencies();
    writeReplication();
    writeConfiguration();
    return Html.closePage(markup.script(PageScript.REPORT.text()));
  }

  /** Shows each crash, logged error report or hang, with the servers' output. */
  private void writeServerFindings() {
    for (Finding finding : run.serverFindings()) {
      markup.textTag(
          "h2", Character.toUpperCase(finding.title().charAt(0)) + finding.title().substring(1));
      if (!finding.evidence().report().isEmpty()) {
        markup.textTag("pre", finding.evidence().report(), "class", "log", "tabindex", 0);
      }
      if (finding.kind() == Finding.Kind.HANG) {
        Html.note(markup, "The rarest stacks come first; all threads are in stacks-NODE.txt.");
      }
    }
  }

  private void writeErrorPaths() {
    ErrorPathTable table = run.finished().coverage().background().errorPaths();
    if (table.states().isEmpty()) {
      return;
    }
    markup.textTag("h2", "Error paths: " + table.summary());
    markup.open("div", "class", "scroll").open("table");
    Html.headings(markup, ErrorPathRows.headings().stream());
    for (List<String> row : ErrorPathRows.of(table)) {
      markup.open("tr");
      row.forEach(cell -> markup.textTag("td", cell));
      markup.close();
    }
    markup.close().close();
    Html.note(markup, ErrorPathRows.LEGEND);
  }

  private void writeClocks() {
    List<ClockOffsets> offsets = ClockOffsets.of(run.finished().history());
    if (offsets.isEmpty()) {
      return;
    }
    TimeAxis axis = TimeAxis.linear(0, run.endNanos());
    markup.textTag("h2", "Clocks");
    markup.open("div", "class", "scroll");
    new ClockChart(offsets, run.faultPeriods(), axis).draw(markup);
    markup.close();
    Html.note(
        markup,
        "Offset of each node's wall clock, measured inside the node once a second during clock"
            + " faults.");
  }

  private void writeLatencies() {
    markup.textTag("h2", "Latency of successful operations");
    markup.open("table");
    Html.headings(markup, Stream.of("operation", "ok", "p50", "p99", "max"));
    run.statistics()
        .latencies()
        .forEach((f, latency) -> {
          markup.open("tr").textTag("td", f).textTag("td", latency.count(), "class", "number");
          for (long nanos :
              new long[] {latency.p50Nanos(), latency.p99Nanos(), latency.maxNanos()}) {
            markup.textTag("td", Durations.readable(nanos), "class", "number");
          }
          markup.close();
        });
    markup.close();
  }

  private void writeReplication() {
    if (!run.replication().lines().isEmpty()) {
      markup.textTag("h2", "Replication");
      writeKeyValueTable(run.replication().lines());
    }
  }

  /** Writes a table of names and values. */
  private void writeKeyValueTable(Map<String, String> values) {
    markup.open("table", "class", "pairs");
    values.forEach(
        (name, value) -> markup.open("tr").textTag("td", name).textTag("td", value).close());
    markup.close();
  }

  /**
   * Shows the events that led to the failure. Each node has a column with its state and log lines.
   */
  private void writeStory() {
    Story story = Story.of(run.timeline(), EVENTS_MAX);
    if (!story.hasFault()) {
      return;
    }
    markup.textTag("h2", "What happened");
    markup.open("div", "class", "scroll").open("table", "class", "story");
    Html.headings(markup, Stream.concat(Stream.of("at", "event"), story.nodes().stream()));
    List<Story.Event> events = story.events();
    for (int row = 0; row < events.size(); row++) {
      Story.Event event = events.get(row);
      markup.open("tr", "class", event.kind().name().toLowerCase(Locale.ROOT));
      markup.textTag("td", formatSeconds(event.timeNanos()), "class", "number");
      markup.textTag(
          "td",
          event.description()
              + (event.kind() == Story.Kind.REFUSED_OPERATION ? "  ← fits no order" : ""));
      long nextEventNanos =
          row + 1 < events.size() ? events.get(row + 1).timeNanos() : event.timeNanos();
      for (int column = 0; column < story.nodes().size(); column++) {
        String state = event.states().get(column);
        String cssClasses = state.replace(",", "");
        markup.open("td", "class", cssClasses).textTag("b", state);
        writeLogLines(story.nodes().get(column), event.timeNanos(), nextEventNanos);
        markup.close();
      }
      markup.close();
    }
    markup.close().close();
    Html.note(
        markup,
        "Below each state, the first lines that the node logged until the next event"
            + story.omissionNote().map("; "::concat).orElse("")
            + ".");
  }

  private void writeLogLines(String node, long fromNanos, long toNanos) {
    List<String> lines =
        run.nodeActivity().log().stream()
            .filter(line ->
                line.node().equals(node) && line.nanos() >= fromNanos && line.nanos() < toNanos)
            .map(NodeLogs.Line::text)
            .toList();
    lines.stream()
        .limit(LINES_PER_CELL_MAX)
        .forEach(line -> markup.textTag("div", ChartFrame.truncate(line, LINE_CHARS_MAX)));
    if (lines.size() > LINES_PER_CELL_MAX) {
      markup.textTag("div", "and more");
    }
  }

  /** Lists each fault with its evidence and its impact on clients. */
  private void writeFaults() {
    markup.textTag("h2", "Faults");
    if (run.faultPeriods().isEmpty()) {
      markup.textTag("p", "No fault was injected.");
      return;
    }
    markup.open("div", "class", "scroll").open("table");
    Stream<String> facts =
        Stream.of("from", "to", "fault", "proven", "healed", "effective", "observed");
    Html.headings(
        markup, Stream.concat(facts, Stream.of("ok during", "available", "recovery", "evidence")));
    run.faultPeriods().forEach(fault -> writeFaultRow(fault, run.availability().impactOf(fault)));
    markup.close().close();
    Html.note(
        markup,
        "Effective: it hit what it was aimed at. Observed: a change was acknowledged before it,"
            + " each side was asked during it, and a changed object was read after it. Available:"
            + " share of 250 ms intervals with pending operations in which at least one succeeded; "
            + FaultImpact.percent(run.availability().servedFraction(0, run.endNanos()))
            + " over the whole run.");
  }

  private void writeFaultRow(FaultPeriod fault, FaultImpact impact) {
    markup.open("tr");
    markup.textTag("td", formatSeconds(fault.from()), "class", "number");
    markup.textTag("td", formatSeconds(fault.to()), "class", "number");
    markup.textTag("td", fault.label());
    markup.textTag("td", fault.proof().proven() ? "yes" : "NO");
    markup.textTag("td", fault.proof().healed() ? "yes" : "NO");
    markup.textTag("td", fault.effective() ? "yes" : "NO");
    markup.textTag("td", fault.observed() ? "yes" : "NO");
    markup.textTag("td", impact.okDuring(), "class", "number");
    markup.textTag("td", FaultImpact.percent(impact.availability()), "class", "number");
    markup.textTag("td", impact.recoveryLabel(), "class", "number");
    markup.open("td");
    boolean hasProblem = !fault.effective() || !fault.observed() || !fault.proof().healed();
    if (hasProblem) {
      markup.open("details", "open", "open"); // shown expanded
    } else {
      markup.open("details");
    }
    markup.textTag("summary", fault.proof().lines().size() + " lines");
    fault.proof().lines().stream()
        .limit(EVIDENCE_LINES_MAX)
        .forEach(line -> markup.textTag("div", line, "class", "note"));
    int omittedLines = fault.proof().lines().size() - EVIDENCE_LINES_MAX;
    if (omittedLines > 0) {
      markup.textTag("div", omittedLines + " more in faults.json", "class", "note");
    }
    markup.close().close().close(); // details, td, tr
  }

  /** Shows the log lines of all nodes around the contradiction or the end of the run. */
  private void writeLog() {
    NodeActivity activity = run.nodeActivity();
    if (activity.log().isEmpty()) {
      return;
    }
    long contradictionNanos = run.contradiction().map(it -> it.endNanos()).orElse(Long.MAX_VALUE);
    markup.textTag(
        "h2", "Node logs" + (run.contradiction().isPresent() ? " around the contradiction" : ""));
    markup.open("p");
    String hint = "search the log";
    markup.emptyTag(
        "input",
        "id",
        "find",
        "type",
        "search",
        "hidden",
        "hidden",
        "placeholder",
        hint,
        "aria-label",
        hint);
    markup
        .text(" ")
        .textTag("span", "", "id", "found", "class", "note", "aria-live", "polite")
        .close();
    markup.open("div", "class", "log", "tabindex", 0).open("table", "id", "log");
    boolean hasMarkedContradiction = false;
    for (NodeLogs.Line line : activity.log()) {
      if (!hasMarkedContradiction && line.nanos() > contradictionNanos) {
        hasMarkedContradiction = true;
        markup.open("tr", "class", "moment");
        markup.textTag("td", formatSeconds(contradictionNanos), "class", "number");
        markup.textTag("td", "end of the contradiction", "colspan", 2).close();
      }
      long micros = line.nanos() / 1_000;
      markup.open("tr", "data-t", micros);
      markup.textTag("td", formatSeconds(line.nanos()), "class", "number");
      markup.textTag("td", line.node()).textTag("td", line.text()).close();
    }
    markup.close().close();
    Html.note(
        markup,
        "%,d lines%s, with the nodes' own timestamps; the complete logs are in nodes/."
            .formatted(
                activity.log().size(),
                activity.omittedLines() == 0
                    ? ""
                    : " of %,d".formatted(activity.log().size() + activity.omittedLines())));
  }

  /** Shows the settings of a run and links to its files. */
  private void writeConfiguration() {
    markup.textTag("h2", "Configuration");
    writeKeyValueTable(settings());
    markup.textTag("h2", "Files of this run");
    markup.open("ul");
    for (String file : run.files()) {
      markup.open("li").textTag("a", file, "href", "./" + UrlPath.encode(file)).close();
    }
    markup.close();
  }

  private Map<String, String> settings() {
    Test test = run.test();
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("system", test.deployment().system());
    settings.put("workload", test.clients().workload());
    settings.put("in", test.deployment().world().label());
    settings.put("nodes", Integer.toString(test.deployment().nodes()));
    if (test.roles().areNamed()) {
      settings.put("roles", test.roles().describe());
    }
    test.deployment().variables().forEach((name, value) -> settings.put("var " + name, value));
    settings.put("faults", joinOrNone(test.faults().names()));
    settings.put("flaws", joinOrNone(test.deployment().flaws()));
    settings.put("time", Durations.label(test.time()));
    settings.put("concurrency", Integer.toString(test.clients().concurrency()));
    settings.put(
        "rate", test.clients().rate() == 0 ? "unlimited" : test.clients().rate() + " ops/s");
    settings.put("keys", Integer.toString(test.clients().keyCount()));
    if (!test.clients().settings().label().isEmpty()) {
      settings.put("set", test.clients().settings().label());
    }
    settings.put("seed", Long.toString(test.seed()));
    settings.put("minos", run.info().versions().minos());
    settings.put("java", run.info().versions().java());
    settings.put("os", run.info().versions().os());
    run.info().clusterInfo().forEach((name, value) -> settings.put("cluster: " + name, value));
    return settings;
  }

  private static String joinOrNone(List<String> names) {
    return names.isEmpty() ? "none" : String.join(", ", names);
  }
}

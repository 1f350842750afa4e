package minos.serve;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import minos.report.html.chart.Html;
import minos.report.html.markup.MarkupWriter;
import minos.report.terminal.RunTable;
import minos.results.runs.RunSummary;
import minos.text.UrlPath;

/** Lists runs, 1,000 per page. */
final class RunsPage {
  private static final int RUNS_PER_PAGE = 1_000;
  private static final int TIMESTAMP_CHARS = "2026-11-20 14:30:59".length();

  private static final Map<String, String> SORT_KEY_BY_HEADING = new LinkedHashMap<>();

  static {
    SORT_KEY_BY_HEADING.put("verdict", "verdict");
    SORT_KEY_BY_HEADING.put("test", "test");
    SORT_KEY_BY_HEADING.put("in", "in");
    SORT_KEY_BY_HEADING.put("started (UTC)", "started");
    SORT_KEY_BY_HEADING.put("seed", "seed");
    SORT_KEY_BY_HEADING.put("faults", "faults");
    SORT_KEY_BY_HEADING.put("flaws", "flaws");
    SORT_KEY_BY_HEADING.put("ops", "ops");
    SORT_KEY_BY_HEADING.put("available", "availability");
    SORT_KEY_BY_HEADING.put("p99", "p99");
    SORT_KEY_BY_HEADING.put("recovery", "recovery");
    SORT_KEY_BY_HEADING.put("why", "rule");
  }

  private RunsPage() {}

  static String render(List<RunSummary> runs, QueryString query) {
    MarkupWriter markup = PageLayout.begin("Runs");
    PageLayout.writeSearchForm(markup, "/", query);
    int pages = Math.max(1, Math.ceilDiv(runs.size(), RUNS_PER_PAGE));
    int page = Math.min(query.getInt("page"), pages - 1);
    List<RunSummary> shown =
        runs.subList(page * RUNS_PER_PAGE, Math.min(runs.size(), (page + 1) * RUNS_PER_PAGE));
    writeCounts(markup, runs);
    markup.open("form", "action", "/compare", "method", "get");
    markup.open("p").textTag("button", "compare selected runs", "type", "submit");
    writePagination(markup, query, page, pages);
    markup.close().open("div", "class", "wide").open("table");
    writeHeadings(markup, query);
    shown.forEach(run -> writeRow(markup, run));
    markup.close().close().close(); // table, div and form
    return Html.closePage(markup);
  }

  private static void writeCounts(MarkupWriter markup, List<RunSummary> runs) {
    StringBuilder counts = new StringBuilder(String.format(Locale.ROOT, "%,d runs", runs.size()));
    for (String verdict :
        List.of("invalid", "unknown", RunSummary.UNFINISHED, RunSummary.UNREADABLE, "valid")) {
      long count = runs.stream().filter(run -> run.verdict().equals(verdict)).count();
      counts.append(count == 0 ? "" : String.format(Locale.ROOT, " · %,d %s", count, verdict));
    }
    markup.textTag("p", counts);
  }

  private static void writePagination(MarkupWriter markup, QueryString query, int page, int pages) {
    if (page > 0) {
      markup.textTag(
          "a", "previous", "href", "/" + query.formatWith("page", Integer.toString(page - 1)));
    }
    if (pages > 1) {
      markup.text(" page " + (page + 1) + " of " + pages + " ");
    }
    if (page + 1 < pages) {
      markup.textTag(
          "a", "next", "href", "/" + query.formatWith("page", Integer.toString(page + 1)));
    }
  }

  private static void writeHeadings(MarkupWriter markup, QueryString query) {
    // The radio buttons in columns a and b select the two runs to compare.
    markup.open("tr").textTag("th", "a").textTag("th", "b");
    SORT_KEY_BY_HEADING.forEach((heading, sort) -> {
      String descending = "-" + sort;
      String nextSort = query.getString("sort").equals(descending) ? sort : descending;
      markup
          .open("th")
          .textTag("a", heading, "href", "/" + query.formatWith("sort", nextSort))
          .close();
    });
    markup.textTag("th", "").close();
  }

  private static void writeRow(MarkupWriter markup, RunSummary run) {
    String folder = UrlPath.encode(run.path());
    markup.open("tr");
    writeRadioButton(markup, "a", run);
    writeRadioButton(markup, "b", run);
    markup.open("td", "class", "v " + run.verdict());
    markup.textTag("a", run.verdict(), "href", PageLayout.reportUrl(run.path()));
    markup.close();
    markup.textTag("td", run.testName()).textTag("td", run.world());
    String started = run.started().replace('T', ' ');
    markup.textTag(
        "td", started.substring(0, Math.min(TIMESTAMP_CHARS, started.length())), "class", "number");
    markup.textTag("td", run.isReadable() ? run.seed() : "", "class", "number");
    markup.textTag("td", run.faults()).textTag("td", run.flaws());
    String ops = run.ops() == 0 ? "" : String.format(Locale.ROOT, "%,d", run.ops());
    markup.textTag("td", ops, "class", "number");
    markup.textTag("td", RunTable.formatPercent(run.availability()), "class", "number");
    markup.textTag("td", RunTable.formatNanos(run.p99Nanos()), "class", "number");
    markup.textTag("td", RunTable.formatNanos(run.recoveryNanos()), "class", "number");
    String why = run.shortReason();
    markup.textTag("td", why, "class", "why", "title", run.firstReason());
    markup.open("td").textTag("a", "files", "href", "/files/" + folder + "/");
    markup.text(" ").textTag("a", "zip", "href", "/zip/" + folder + ".zip").close().close();
  }

  private static void writeRadioButton(MarkupWriter markup, String name, RunSummary run) {
    markup.open("td");
    markup.emptyTag(
        "input", "type", "radio", "name", name, "value", run.path(), "aria-label", name);
    markup.close();
  }
}

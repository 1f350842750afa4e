package minos.serve;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import minos.report.html.markup.MarkupWriter;
import minos.report.terminal.RunTable;
import minos.results.runs.RunSummary;
import minos.text.UrlPath;

/** Lists runs, 1,000 per page. */
final class RunsPage {
  private static final int RUNS_PER_PAGE = 1_000;
  private static final int TIMESTAMP_CHARS = 19;

  /** Headings and their sort keys. */
  private static final Map<String, String> HEADINGS = new LinkedHashMap<>();

  static {
    HEADINGS.put("verdict", "verdict");
    HEADINGS.put("test", "test");
    HEADINGS.put("in", "in");
    HEADINGS.put("started (UTC)", "started");
    HEADINGS.put("seed", "seed");
    HEADINGS.put("faults", "faults");
    HEADINGS.put("flaws", "flaws");
    HEADINGS.put("ops", "ops");
    HEADINGS.put("available", "availability");
    HEADINGS.put("p99", "p99");
    HEADINGS.put("recovery", "recovery");
    HEADINGS.put("why", "rule");
  }

  private RunsPage() {}

  static String of(List<RunSummary> runs, QueryString query) {
    MarkupWriter markup = PageLayout.begin("Runs");
    PageLayout.writeSearchForm(markup, "/", query);
    int pages = Math.max(1, (runs.size() + RUNS_PER_PAGE - 1) / RUNS_PER_PAGE);
    int page = Math.min(query.number("page"), pages - 1);
    List<RunSummary> shown =
        runs.subList(page * RUNS_PER_PAGE, Math.min(runs.size(), (page + 1) * RUNS_PER_PAGE));
    counts(markup, runs);
    markup.open("form", "action", "/compare", "method", "get");
    markup.open("p").leaf("button", "compare selected runs", "type", "submit");
    writePagination(markup, query, page, pages);
    markup.close().open("div", "class", "wide").open("table");
    headings(markup, query);
    shown.forEach(run -> row(markup, run));
    markup.close().close().close();
    return PageLayout.end(markup);
  }

  private static void counts(MarkupWriter markup, List<RunSummary> runs) {
    StringBuilder counts = new StringBuilder(String.format(Locale.ROOT, "%,d runs", runs.size()));
    for (String verdict :
        List.of("invalid", "unknown", RunSummary.UNFINISHED, RunSummary.UNREADABLE, "valid")) {
      long count = runs.stream().filter(run -> run.outcome().verdict().equals(verdict)).count();
      counts.append(count == 0 ? "" : String.format(Locale.ROOT, " · %,d %s", count, verdict));
    }
    markup.leaf("p", counts);
  }

  private static void writePagination(MarkupWriter markup, QueryString query, int page, int pages) {
    if (page > 0) {
      markup.leaf("a", "previous", "href", "/" + query.with("page", Integer.toString(page - 1)));
    }
    if (pages > 1) {
      markup.text(" page " + (page + 1) + " of " + pages + " ");
    }
    if (page + 1 < pages) {
      markup.leaf("a", "next", "href", "/" + query.with("page", Integer.toString(page + 1)));
    }
  }

  private static void headings(MarkupWriter markup, QueryString query) {
    markup.open("tr").leaf("th", "a").leaf("th", "b");
    HEADINGS.forEach((heading, sort) -> {
      String nextSort = query.string("sort").equals("-" + sort) ? sort : "-" + sort;
      markup.open("th").leaf("a", heading, "href", "/" + query.with("sort", nextSort)).close();
    });
    markup.leaf("th", "").close();
  }

  private static void row(MarkupWriter markup, RunSummary run) {
    String folder = UrlPath.encode(run.path());
    markup.open("tr");
    writeRadioButton(markup, "a", run);
    writeRadioButton(markup, "b", run);
    markup.open("td", "class", "v " + run.outcome().verdict());
    markup.leaf("a", run.outcome().verdict(), "href", PageLayout.reportUrl(run.path()));
    markup.close();
    markup.leaf("td", run.tested().name()).leaf("td", run.tested().world());
    String started = run.started().replace('T', ' ');
    markup.leaf(
        "td", started.substring(0, Math.min(TIMESTAMP_CHARS, started.length())), "class", "number");
    markup.leaf("td", run.isReadable() ? run.tested().seed() : "", "class", "number");
    markup.leaf("td", run.tested().faults()).leaf("td", run.tested().flaws());
    String ops =
        run.figures().ops() == 0 ? "" : String.format(Locale.ROOT, "%,d", run.figures().ops());
    markup.leaf("td", ops, "class", "number");
    markup.leaf("td", RunTable.formatShare(run.figures().availability()), "class", "number");
    markup.leaf("td", RunTable.formatNanos(run.figures().p99Nanos()), "class", "number");
    markup.leaf("td", RunTable.formatNanos(run.figures().recoveryNanos()), "class", "number");
    String why = run.outcome().reason();
    markup.leaf("td", why, "class", "why", "title", run.outcome().why());
    markup.open("td").leaf("a", "files", "href", "/files/" + folder + "/");
    markup.text(" ").leaf("a", "zip", "href", "/zip/" + folder + ".zip").close().close();
  }

  private static void writeRadioButton(MarkupWriter markup, String name, RunSummary run) {
    markup.open("td");
    markup.empty("input", "type", "radio", "name", name, "value", run.path(), "aria-label", name);
    markup.close();
  }
}

package minos.serve;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.report.html.markup.MarkupWriter;
import minos.suite.CaseStatus;
import minos.text.MinosCommandName;
import org.jspecify.annotations.Nullable;

/** Shows each suite as a table: a row per group of cases, a column per run of the suite. */
final class SuitesPage {
  private static final int MINUTES = 16;

  private SuitesPage() {}

  static String of(SuiteResults results, QueryString query) {
    MarkupWriter markup = PageLayout.begin("Suites");
    String wanted = query.text("q");
    results
        .bySuite()
        .forEach((suite, each) -> {
          if (suite.contains(wanted)) {
            grid(markup, suite, each);
          }
        });
    if (results.bySuite().isEmpty()) {
      markup.leaf(
          "p", "No suite has run yet. Run one with: " + MinosCommandName.get() + " suite FILE");
    }
    String legend =
        Stream.of(CaseStatus.values())
            .map(status -> sign(status) + " " + status.label().replace('-', ' '))
            .collect(Collectors.joining(", "));
    markup.leaf(
        "p",
        legend
            + ". The newest run is on the left. A group of several cases shows the worst result,"
            + " and how many cases ran if some did not.",
        "class",
        "note");
    return PageLayout.end(markup);
  }

  private static void grid(MarkupWriter markup, String suite, List<SuiteResults.SuiteRun> runs) {
    markup.leaf("h2", suite).open("div", "class", "wide").open("table", "class", "grid");
    markup.open("tr");
    markup.leaf("th", "group");
    for (SuiteResults.SuiteRun run : runs) {
      String started = run.started().replace('T', ' ');
      markup.open("th").text(started.substring(0, Math.min(MINUTES, started.length())));
      String verdict = run.verdict().isEmpty() ? "unfinished" : run.verdict();
      markup.empty("br").leaf("span", verdict, "class", "v " + verdict);
      markup.close();
    }
    markup.close();
    Set<String> groups = new LinkedHashSet<>();
    runs.forEach(run -> groups.addAll(run.groups().keySet()));
    for (String group : groups) {
      markup.open("tr").leaf("td", group);
      runs.forEach(run -> cell(markup, run.groups().get(group)));
      markup.close();
    }
    markup.close().close();
  }

  private static void cell(MarkupWriter markup, SuiteResults.@Nullable GroupResult cell) {
    markup.open("td");
    if (cell != null) {
      boolean partly = cell.ran() > 0 && cell.ran() < cell.cases();
      String part = partly ? " %,d of %,d".formatted(cell.ran(), cell.cases()) : "";
      String sign = sign(cell.status()) + part;
      String words =
          cell.status().label()
              + part
              + (cell.ran() <= 1 ? "" : " (the worst of " + cell.ran() + ")")
              + (cell.reason().isEmpty() ? "" : ": " + cell.reason());
      String look = "s " + cell.status().label();
      if (cell.folder().isEmpty()) {
        markup.leaf("span", sign, "class", look, "title", words, "aria-label", words);
      } else {
        String run = PageLayout.reportOf(cell.folder());
        markup.leaf("a", sign, "class", look, "title", words, "aria-label", words, "href", run);
      }
    }
    markup.close();
  }

  /** A symbol for each status, so that the grid does not depend on colour. */
  private static String sign(CaseStatus status) {
    return switch (status) {
      case PASSED -> "✓";
      case VIOLATION -> "✗";
      case MISSED -> "!";
      case UNKNOWN -> "?";
      case ERROR -> "E";
      case QUARANTINED -> "Q";
      case UNAVAILABLE -> "–";
      case NOT_RUN -> "·";
    };
  }
}

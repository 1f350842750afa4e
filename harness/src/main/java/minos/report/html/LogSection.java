package minos.report.html;

import static minos.report.picture.OperationSpan.seconds;

import minos.report.html.chart.Html;
import minos.report.html.markup.MarkupWriter;
import minos.report.run.NodeActivity;
import minos.report.run.RunReport;
import minos.results.logs.NodeLogs;

/** Shows the log lines of all nodes around the contradiction or the end of the run. */
final class LogSection {
  private LogSection() {}

  static void write(MarkupWriter markup, RunReport run) {
    NodeActivity activity = run.surroundings().nodeActivity();
    if (activity.log().isEmpty()) {
      return;
    }
    long contradictionNanos =
        run.contradiction().map(found -> found.seenNanos()).orElse(Long.MAX_VALUE);
    markup.leaf(
        "h2", "Node logs" + (run.contradiction().isPresent() ? " around the contradiction" : ""));
    markup.open("p");
    String hint = "search the log";
    markup.empty(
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
        .leaf("span", "", "id", "found", "class", "note", "aria-live", "polite")
        .close();
    markup.open("div", "class", "log", "tabindex", 0).open("table", "id", "log");
    boolean marked = false;
    for (NodeLogs.Line line : activity.log()) {
      if (!marked && line.nanos() > contradictionNanos) {
        marked = true;
        markup.open("tr", "class", "moment");
        markup.leaf("td", seconds(contradictionNanos), "class", "number");
        markup.leaf("td", "end of the contradiction", "colspan", 2).close();
      }
      markup.open("tr", "data-t", line.nanos() / 1_000);
      markup.leaf("td", seconds(line.nanos()), "class", "number");
      markup.leaf("td", line.node()).leaf("td", line.text()).close();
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
}

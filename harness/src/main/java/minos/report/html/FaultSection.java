package minos.report.html;

import static minos.report.picture.OperationSpan.seconds;

import java.util.stream.Stream;
import minos.report.FaultPeriod;
import minos.report.html.chart.Html;
import minos.report.html.markup.MarkupWriter;
import minos.report.run.RunReport;
import minos.report.statistics.FaultImpact;

/** Lists each fault with its evidence and its impact on clients. */
final class FaultSection {
  private static final int EVIDENCE_LINES_MAX = 12;

  private FaultSection() {}

  static void write(MarkupWriter markup, RunReport run) {
    markup.leaf("h2", "Faults");
    if (run.faultPeriods().isEmpty()) {
      markup.leaf("p", "No fault was injected.");
      return;
    }
    markup.open("div", "class", "scroll").open("table");
    Html.headings(
        markup,
        Stream.of(
            "from",
            "to",
            "fault",
            "proven",
            "healed",
            "effective",
            "observed",
            "ok during",
            "available",
            "recovery",
            "evidence"));
    run.faultPeriods().forEach(fault -> row(markup, fault, run.availability().impactOf(fault)));
    markup.close().close();
    Html.note(
        markup,
        "Effective: it hit what it was aimed at. Observed: a change was acknowledged before it,"
            + " each side was asked during it, and a changed object was read after it. Available:"
            + " share of 250 ms intervals with pending operations in which at least one succeeded; "
            + FaultImpact.percent(run.availability().share(0, run.end()))
            + " over the whole run.");
  }

  private static void row(MarkupWriter markup, FaultPeriod fault, FaultImpact impact) {
    markup.open("tr");
    markup.leaf("td", seconds(fault.from()), "class", "number");
    markup.leaf("td", seconds(fault.to()), "class", "number");
    markup.leaf("td", fault.label());
    markup.leaf("td", fault.proof().proven() ? "yes" : "NO");
    markup.leaf("td", fault.proof().healed() ? "yes" : "NO");
    markup.leaf("td", fault.effective() ? "yes" : "NO");
    markup.leaf("td", fault.observed() ? "yes" : "NO");
    markup.leaf("td", impact.okDuring(), "class", "number");
    markup.leaf("td", FaultImpact.percent(impact.availability()), "class", "number");
    markup.leaf("td", impact.recovery(), "class", "number");
    markup.open("td");
    if (fault.effective() && fault.observed() && fault.proof().healed()) {
      markup.open("details");
    } else {
      markup.open("details", "open", "open");
    }
    markup.leaf("summary", fault.proof().lines().size() + " lines");
    fault.proof().lines().stream()
        .limit(EVIDENCE_LINES_MAX)
        .forEach(line -> markup.leaf("div", line, "class", "note"));
    int omittedLines = fault.proof().lines().size() - EVIDENCE_LINES_MAX;
    if (omittedLines > 0) {
      markup.leaf("div", omittedLines + " more in faults.json", "class", "note");
    }
    markup.close().close().close();
  }
}

package minos.report.html;

import static minos.report.picture.OperationSpan.formatSeconds;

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
    markup.textTag("h2", "Faults");
    if (run.faultPeriods().isEmpty()) {
      markup.textTag("p", "No fault was injected.");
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
    run.faultPeriods()
        .forEach(fault -> writeRow(markup, fault, run.availability().impactOf(fault)));
    markup.close().close();
    Html.note(
        markup,
        "Effective: it hit what it was aimed at. Observed: a change was acknowledged before it,"
            + " each side was asked during it, and a changed object was read after it. Available:"
            + " share of 250 ms intervals with pending operations in which at least one succeeded; "
            + FaultImpact.percent(run.availability().servedFraction(0, run.endNanos()))
            + " over the whole run.");
  }

  private static void writeRow(MarkupWriter markup, FaultPeriod fault, FaultImpact impact) {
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
}

package minos.report.html;

import java.util.Locale;
import java.util.Optional;
import minos.check.Validity;
import minos.report.html.chart.PageScript;
import minos.report.html.markup.MarkupWriter;
import minos.report.run.Timeline;
import minos.report.terminal.CheckReportText.Summary;
import minos.report.terminal.VerdictLine;

/** Writes the page of a recorded history: its verdict, the contradiction, and all operations. */
public final class HistoryPage {
  private HistoryPage() {}

  public static String of(HistoryReport report) {
    Summary summary = report.summary();
    Validity validity = summary.verdict().validity();
    String verdict = VerdictLine.verdict(validity, summary.property());
    MarkupWriter markup = new MarkupWriter();
    HtmlReport.head(markup, verdict + " · " + summary.name());
    markup.open("header", "class", "verdict " + validity.name().toLowerCase(Locale.ROOT));
    markup.open("h1").leaf("span", verdict, "class", "word").text(" · " + summary.name()).close();
    report.reasons().forEach(reason -> markup.leaf("p", reason));
    markup.leaf("p", summary.circumstances(), "class", "quiet");
    report.notes().forEach(note -> markup.leaf("p", note, "class", "quiet"));
    markup.close();
    Timeline timeline = report.timeline();
    timeline
        .contradiction()
        .ifPresent(found -> ContradictionSection.write(markup, timeline, found, Optional.empty()));
    ZoomSection.write(markup, timeline);
    OverviewSection.write(markup, timeline);
    return markup.script(PageScript.REPORT.text()).close().close().document();
  }
}

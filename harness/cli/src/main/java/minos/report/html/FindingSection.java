package minos.report.html;

import minos.outcome.Finding;
import minos.report.html.chart.Html;
import minos.report.html.markup.MarkupWriter;
import minos.report.run.RunReport;

/** Shows each crash, logged error report or hang, with the servers' output. */
final class FindingSection {
  private FindingSection() {}

  static void write(MarkupWriter markup, RunReport run) {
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
}

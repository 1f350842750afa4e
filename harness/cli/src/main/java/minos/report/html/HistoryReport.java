package minos.report.html;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import minos.check.Validity;
import minos.history.Columns;
import minos.report.html.chart.Html;
import minos.report.html.chart.OverviewChart;
import minos.report.html.chart.PageScript;
import minos.report.html.chart.ZoomChart;
import minos.report.html.markup.MarkupWriter;
import minos.report.picture.Contradiction;
import minos.report.picture.OperationSpan;
import minos.report.picture.RecordedTimes;
import minos.report.run.Timeline;
import minos.report.terminal.CheckReportText;
import minos.report.terminal.CheckReportText.Summary;
import minos.report.terminal.VerdictLine;

/**
 * The content of the HTML page for a recorded history.
 *
 * @param reasons the reasons for the verdict, in whole sentences
 * @param notes caveats, such as omitted operations or synthetic times
 */
public record HistoryReport(
    Summary summary, List<String> reasons, List<String> notes, Timeline timeline) {
  /** A page with more operations would take minutes to draw, and nobody could read it. */
  private static final int DRAWN_OPERATIONS_MAX = 500_000;

  public static HistoryReport of(Summary summary, Columns history) {
    return of(summary, history, DRAWN_OPERATIONS_MAX);
  }

  /**
   * Creates the report.
   *
   * @param drawnMax the maximum number of operations in the charts
   */
  static HistoryReport of(Summary summary, Columns history, int drawnMax) {
    RecordedTimes times = RecordedTimes.forCharts(history);
    Optional<Contradiction> contradiction =
        Contradiction.of(summary.verdict()).map(times::forDisplay);
    int firstOperation =
        contradiction.isPresent() ? firstDrawn(history, contradiction.get(), drawnMax) : 0;
    int endOperation = Math.min(history.size(), firstOperation + drawnMax);
    List<OperationSpan> spans =
        IntStream.range(firstOperation, endOperation)
            .mapToObj(operation -> times.forDisplay(OperationSpan.of(history.operation(operation))))
            .toList();
    Timeline timeline =
        new Timeline(
            spans,
            contradiction,
            /* faultPeriods= */ List.of(),
            /* nodes= */ List.of(),
            /* clientCount= */ 0,
            /* failingSinceNanos= */ OptionalLong.empty());
    List<String> reasons =
        CheckReportText.reasons(summary.verdict(), Optional.of(history), timeline::formatWithTimes);
    return new HistoryReport(
        summary, reasons, notes(history, firstOperation, endOperation), timeline);
  }

  /** The page: the verdict, the contradiction, and all operations. */
  public String toHtml() {
    Validity validity = summary.verdict().validity();
    String verdict = VerdictLine.verdict(validity, summary.property());
    MarkupWriter markup =
        Html.openPage(verdict + " · " + summary.name(), PageScript.REPORT, /* moreStyle= */ "");
    markup.open("header", "class", "verdict " + validity.name().toLowerCase(Locale.ROOT));
    markup
        .open("h1")
        .textTag("span", verdict, "class", "word")
        .text(" · " + summary.name())
        .close();
    reasons.forEach(reason -> markup.textTag("p", reason));
    markup.textTag("p", summary.describeCheck(), "class", "quiet");
    notes.forEach(note -> markup.textTag("p", note, "class", "quiet"));
    markup.close();

    timeline
        .contradiction()
        .ifPresent(contradiction ->
            ContradictionSection.write(
                markup, timeline, contradiction, /* file= */ Optional.empty()));
    ZoomChart.writeSection(markup, timeline);
    OverviewChart.writeSection(markup, timeline);
    return Html.closePage(markup.script(PageScript.REPORT.text()));
  }

  /** The first operation to draw, chosen to centre the contradiction in a long history. */
  private static int firstDrawn(Columns history, Contradiction contradiction, int drawnMax) {
    long firstInvocationIndex = contradiction.operations().getFirst().index();
    int operation = 0;
    while (history.operation(operation).invocation().index() != firstInvocationIndex) {
      operation++;
    }
    return Math.clamp(operation - drawnMax / 2, 0, Math.max(0, history.size() - drawnMax));
  }

  private static List<String> notes(Columns history, int firstOperation, int endOperation) {
    List<String> notes = new ArrayList<>();
    if (endOperation - firstOperation < history.size()) {
      notes.add(
          String.format(
              Locale.ROOT,
              "The charts show operations %,d to %,d of %,d.",
              firstOperation + 1,
              endOperation,
              history.size()));
    }
    if (!RecordedTimes.hasUsableTimes(history)) {
      notes.add("The history has no times to show; the charts draw its events 1 ms apart.");
    }
    return notes;
  }
}

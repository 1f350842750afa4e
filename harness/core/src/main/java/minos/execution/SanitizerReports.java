package minos.execution;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.ErrorReport;
import minos.outcome.stack.Signature;
import minos.results.FileAccessException;
import minos.results.logs.NodeLogs;
import minos.text.KeywordFilter;

/** Finds the reports of Go's race detector and of the sanitizers in the logs of servers. */
final class SanitizerReports {
  private static final KeywordFilter KEYWORDS =
      new KeywordFilter("DATA RACE", "Sanitizer: ", ": runtime error: ");
  private static final int REPORT_LINES_MAX = 200;
  private static final int FINDINGS_MAX = 10;

  private final Map<Signature, Finding> completeFindings = new LinkedHashMap<>();
  private final List<NodeLogs.Line> reportLines = new ArrayList<>();

  /**
   * The first report that was cut off, as by a kill. It counts only if no report is complete:
   * beside a complete one, it would look like a separate bug.
   */
  private Optional<Finding> truncatedFinding = Optional.empty();

  static List<Finding> findIn(NodeLogs logs) throws FileAccessException {
    SanitizerReports reports = new SanitizerReports();
    logs.scan(text -> reports.isInReport() || startsReport(text), reports::add);
    return reports.finish();
  }

  private boolean isInReport() {
    return !reportLines.isEmpty();
  }

  private static boolean startsReport(String text) {
    return KEYWORDS.test(text) && ErrorReport.SANITIZER_START.matcher(text).find();
  }

  void add(NodeLogs.Line line) {
    boolean startsReport = startsReport(line.text());
    if (isInReport() && (startsReport || !canAppend(line))) {
      finishReport(/* isComplete= */ false);
    }
    if (startsReport || isInReport()) {
      reportLines.add(line);
      if (endsReport(line.text())) {
        // Go prints ===== before and after a report. Without a Goroutine section, this report was
        // cut off, and the line opens the next one.
        boolean isGoSeparator = line.text().startsWith("=");
        boolean isComplete = !isGoSeparator || hasGoroutineSection();
        finishReport(isComplete);
      }
    }
  }

  private boolean canAppend(NodeLogs.Line line) {
    return line.node().equals(reportLines.getFirst().node())
        && reportLines.size() != REPORT_LINES_MAX;
  }

  private boolean endsReport(String text) {
    // GCC's UBSan ends a report with an empty line.
    return ErrorReport.SANITIZER_END.matcher(text).find()
        || (text.isEmpty() && reportLines.getFirst().text().contains("runtime error"));
  }

  private boolean hasGoroutineSection() {
    return reportLines.stream().anyMatch(it -> it.text().startsWith("Goroutine "));
  }

  private void finishReport(boolean isComplete) {
    NodeLogs.Line first = reportLines.getFirst();
    ErrorReport report =
        ErrorReport.ofSanitizer(
            reportLines.stream().map(NodeLogs.Line::text).collect(Collectors.joining("\n")));
    reportLines.clear();
    Finding finding =
        Finding.of(
                RunCheck.LOG_REPORTS,
                /* isViolation= */ true,
                List.of(
                    "%s has logged a report: %s."
                        .formatted(first.node(), report.signature().describe())))
            .with(
                report.signature(),
                Finding.Evidence.at(
                    first.node(), OptionalLong.of(Math.max(0, first.nanos())), report.text()));
    if (!isComplete) {
      truncatedFinding = Optional.of(truncatedFinding.orElse(finding));
    } else if (completeFindings.size() < FINDINGS_MAX) {
      completeFindings.putIfAbsent(report.signature(), finding);
    }
  }

  List<Finding> finish() {
    if (isInReport()) {
      finishReport(/* isComplete= */ false);
    }
    return completeFindings.isEmpty()
        ? truncatedFinding.stream().toList()
        : List.copyOf(completeFindings.values());
  }
}

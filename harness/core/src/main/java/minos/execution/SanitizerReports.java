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
  private static final int LINES_MAX = 200;
  private static final int FINDINGS_MAX = 10;

  private final Map<Signature, Finding> completeFindings = new LinkedHashMap<>();
  private final List<NodeLogs.Line> reportLines = new ArrayList<>();

  /**
   * A report truncated by a kill. Used only as a fallback, since it would look like a separate bug.
   */
  private Optional<Finding> truncatedFinding = Optional.empty();

  static List<Finding> findIn(NodeLogs logs) throws FileAccessException {
    SanitizerReports reports = new SanitizerReports();
    logs.scan(text -> !reports.reportLines.isEmpty() || startsReport(text), reports::add);
    return reports.finish();
  }

  private static boolean startsReport(String text) {
    return KEYWORDS.test(text) && ErrorReport.SANITIZER_START.matcher(text).find();
  }

  void add(NodeLogs.Line line) {
    boolean startsReport = startsReport(line.text());
    if (!reportLines.isEmpty()
        && (startsReport
            || !line.node().equals(reportLines.getFirst().node())
            || reportLines.size() == LINES_MAX)) {
      finishReport(false);
    }
    if (startsReport || !reportLines.isEmpty()) {
      reportLines.add(line);
      // GCC's UBSan ends a report with an empty line.
      if (ErrorReport.SANITIZER_END.matcher(line.text()).find()
          || (line.text().isEmpty() && reportLines.getFirst().text().contains("runtime error"))) {
        // Go begins and ends a report with the same line.
        finishReport(
            !line.text().startsWith("=")
                || reportLines.stream().anyMatch(it -> it.text().startsWith("Goroutine ")));
      }
    }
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
                true,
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
    if (!reportLines.isEmpty()) {
      finishReport(false);
    }
    return completeFindings.isEmpty()
        ? truncatedFinding.stream().toList()
        : List.copyOf(completeFindings.values());
  }
}

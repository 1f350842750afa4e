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

  private final Map<Signature, Finding> complete = new LinkedHashMap<>();
  private final List<NodeLogs.Line> current = new ArrayList<>();

  /** A kill may cut a report short, which then looks like that of another bug. */
  private Optional<Finding> incomplete = Optional.empty();

  static List<Finding> in(NodeLogs logs) throws FileAccessException {
    SanitizerReports reports = new SanitizerReports();
    logs.scan(text -> !reports.current.isEmpty() || begins(text), reports::add);
    return reports.finish();
  }

  private static boolean begins(String text) {
    return KEYWORDS.test(text) && ErrorReport.SANITIZER.matcher(text).find();
  }

  void add(NodeLogs.Line line) {
    boolean begins = begins(line.text());
    if (!current.isEmpty()
        && (begins
            || !line.node().equals(current.getFirst().node())
            || current.size() == LINES_MAX)) {
      end(false);
    }
    if (begins || !current.isEmpty()) {
      current.add(line);
      // UBSan of GCC ends with an empty line.
      if (ErrorReport.SANITIZER_END.matcher(line.text()).find()
          || (line.text().isEmpty() && current.getFirst().text().contains("runtime error"))) {
        // Go begins and ends a report with the same line.
        end(
            !line.text().startsWith("=")
                || current.stream().anyMatch(it -> it.text().startsWith("Goroutine ")));
      }
    }
  }

  private void end(boolean isComplete) {
    NodeLogs.Line first = current.getFirst();
    ErrorReport report =
        ErrorReport.ofSanitizer(
            current.stream().map(NodeLogs.Line::text).collect(Collectors.joining("\n")));
    current.clear();
    Finding finding =
        Finding.of(
                RunCheck.LOG_REPORTS,
                true,
                List.of(
                    "%s has logged a report: %s."
                        .formatted(first.node(), report.signature().inWords())))
            .with(
                report.signature(),
                Finding.Evidence.at(
                    first.node(), OptionalLong.of(Math.max(0, first.nanos())), report.text()));
    if (!isComplete) {
      incomplete = Optional.of(incomplete.orElse(finding));
    } else if (complete.size() < FINDINGS_MAX) {
      complete.putIfAbsent(report.signature(), finding);
    }
  }

  List<Finding> finish() {
    if (!current.isEmpty()) {
      end(false);
    }
    return complete.isEmpty() ? incomplete.stream().toList() : List.copyOf(complete.values());
  }
}

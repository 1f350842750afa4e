package minos.suite.report;

import java.util.ArrayList;
import java.util.List;
import minos.suite.CaseReport;
import minos.suite.SuiteReport;

/**
 * Creates a GitHub Actions annotation for each failed case, up to GitHub's limit of ten per step.
 */
public final class GitHubAnnotations {
  private static final int SHOWN_MAX = 10;

  private GitHubAnnotations() {}

  /** Returns the lines to print if the job runs on GitHub. */
  public static List<String> of(SuiteReport report) {
    List<String> lines = new ArrayList<>();
    for (String problem : report.problems()) {
      lines.add(annotation(report.request().suite(), problem));
    }
    for (CaseReport each : report.casesFailingSuite()) {
      lines.add(
          annotation(
              "%s: %s %s"
                  .formatted(
                      each.status().label(),
                      each.testCase().storeAndWorkloadId(),
                      each.testCase().title()),
              String.join("\n", CaseReportDetails.lines(each))));
    }
    if (lines.size() <= SHOWN_MAX) {
      return lines;
    }
    // The last annotation counts the omitted failures.
    List<String> shown = new ArrayList<>(lines.subList(0, SHOWN_MAX - 1));
    int omitted = lines.size() - shown.size();
    shown.add(annotation(report.request().suite(), omitted + " more failures, see the summary"));
    return shown;
  }

  private static String annotation(String title, String message) {
    String escapedTitle = escaped(title).replace(":", "%3A").replace(",", "%2C");
    return "::error title=" + escapedTitle + "::" + escaped(message);
  }

  private static String escaped(String text) {
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
  }
}

package minos.suite.report;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import minos.suite.CaseReport;
import minos.suite.CaseStatus;
import minos.suite.FailureGroup;
import minos.suite.SuiteReport;
import minos.suite.finding.TrackedFinding;

/**
 * Writes the report of a suite in Markdown, findings and failures first. Limits its size, since
 * GitHub rejects a summary of more than 1 MiB.
 */
public final class MarkdownSummary {
  /** The size limit in bytes, which leaves space for other steps of the same job. */
  static final int BYTES_MAX = 900_000;

  private static final int CELL_CHARS_MAX = 300;

  /** Kept free for the lines that end a table, such as the count of omitted rows. */
  private static final int RESERVED_BYTES = 300;

  private final StringBuilder page = new StringBuilder();
  private final int bytesMax;
  private int bytes;

  private MarkdownSummary(int bytesMax) {
    this.bytesMax = bytesMax;
  }

  public static String of(SuiteReport report) {
    return of(report, BYTES_MAX);
  }

  /** Writes the report with a custom size limit. Rows that do not fit are replaced by a count. */
  static String of(SuiteReport report, int bytesMax) {
    MarkdownSummary summary = new MarkdownSummary(bytesMax);
    summary.addHeader(report);
    summary.addFindings(report);
    summary.addFailures(report);
    summary.addRetries(report);
    summary.addNotTested(report);
    summary.addTestTable(report);
    summary.addSkippedCases(report);
    return summary.page.toString();
  }

  private void addHeader(SuiteReport report) {
    SuiteReport.Request request = report.request();
    add(
        "## "
            + verdictSymbol(report)
            + " "
            + escape(request.suite())
            + ": "
            + report.formatCounts()
            + "\n\n");
    add(
        "%s%s%s, Minos %s\n\n"
            .formatted(
                SuiteReport.formatDuration(report.wallTime()),
                request
                    .budget()
                    .map(budget -> " of " + SuiteReport.formatDuration(budget))
                    .orElse(""),
                request.shard().map(shard -> ", shard " + shard.label()).orElse(""),
                escape(report.versions().getOrDefault("minos", ""))));
    for (String problem : report.problems()) {
      add("- **" + escape(problem) + "**\n");
    }
  }

  private void addFindings(SuiteReport report) {
    FindingText.headline(report.findingSummary())
        .ifPresent(counts -> add("\n**Findings: " + counts + "**\n"));
    List<String> rows =
        report.findingSummary().findings().stream().map(each -> findingRow(each, report)).toList();
    if (!rows.isEmpty()) {
      addRowsThatFit("| | finding | nights | commits | next |\n|---|---|---|---|---|\n", rows);
    }
    report
        .findingSummary()
        .warnings()
        .forEach(warning -> add("\n⚠️ " + code(truncate(warning)) + "\n"));
  }

  private static String findingRow(TrackedFinding finding, SuiteReport report) {
    FindingText findingText = new FindingText(finding);
    StringJoiner nextSteps = new StringJoiner("<br>");
    finding.quarantine().map(MarkdownSummary::escape).ifPresent(nextSteps::add);
    findingText
        .nextSteps(report)
        .forEach((label, line) -> nextSteps.add(label + ": " + code(line)));
    return "| %s | %s %s | %s %s | %s | %s |\n"
        .formatted(
            finding.status().label(),
            finding.fingerprint(),
            code(truncate(findingText.title(report))),
            code(findingText.sparkline()),
            findingText.failureRate(),
            escape(findingText.commitRange()),
            nextSteps);
  }

  private void addFailures(SuiteReport report) {
    List<CaseReport> failedCases = report.failures();
    if (failedCases.isEmpty()) {
      return;
    }
    List<String> rows = new ArrayList<>();
    for (FailureGroup group : FailureGroup.of(failedCases)) {
      CaseReport firstCase = group.first();
      rows.add(
          "| %s | %s<br>%s | %s%s%s | %s |\n"
              .formatted(
                  firstCase.status().label(),
                  escape(firstCase.testCase().storeAndWorkloadId()),
                  escape(firstCase.testCase().title()),
                  escape(String.join(" ", firstCase.allReasons())),
                  firstCase
                      .finding()
                      .map(finding -> "<br>" + escape(CaseReportDetails.describeFinding(finding)))
                      .orElse(""),
                  group.describeOthers().map(others -> "<br>" + escape(others)).orElse(""),
                  code(firstCase.command())));
    }
    addRowsThatFit("| | case | why | again |\n|---|---|---|---|\n", rows);
  }

  private void addRetries(SuiteReport report) {
    List<String> rows =
        report.cases().stream()
            .filter(each ->
                each.status() == CaseStatus.PASSED
                    && each.attempts().size() > 1
                    && each.testCase().replay().isEmpty())
            .map(each ->
                "- " + escape(each.testCase().title()) + ": " + escape(each.reason()) + "\n")
            .toList();
    if (!rows.isEmpty()) {
      addRowsThatFit("Retried:\n\n", rows);
    }
  }

  private void addNotTested(SuiteReport report) {
    report
        .notTested()
        .forEach((store, gaps) ->
            addRowsThatFit(
                "Not tested in any case of " + escape(store) + ":\n\n",
                gaps.stream().map(gap -> "- " + escape(gap) + "\n").toList()));
  }

  private void addTestTable(SuiteReport report) {
    List<String> rows =
        CaseGroupRow.of(report.cases()).stream()
            .map(row ->
                "| %s | %s | %d of %d | %s | %s | %s | %s |\n"
                    .formatted(
                        escape(row.storeAndWorkloadId()),
                        escape(row.title()),
                        row.passed(),
                        row.casesRun(),
                        row.otherResults(),
                        formatRatio(row.faults().proven(), row.faults().injected()),
                        formatRatio(row.faults().healed(), row.faults().injected()),
                        row.recoveryMillis().isPresent()
                            ? row.recoveryMillis().getAsLong() + " ms"
                            : ""))
            .toList();
    addRowsThatFit(
        """
        | workload | test | passed | other results | faults proven | healed | recovery |
        |---|---|---|---|---|---|---|
        """,
        rows);
  }

  private static String formatRatio(long part, long all) {
    return all == 0 ? "" : part + " of " + all;
  }

  private void addSkippedCases(SuiteReport report) {
    List<String> rows =
        SkippedCases.of(report).stream()
            .map(group -> "- " + escape(group.describe()) + "\n")
            .toList();
    if (!rows.isEmpty()) {
      int caseCount = report.skippedCases().size();
      addRowsThatFit("<details><summary>" + caseCount + " not run</summary>\n\n", rows);
      add("\n</details>\n");
    }
  }

  /** Adds the head of a table or list, the rows that fit, and a count of the rest. */
  private void addRowsThatFit(String head, List<String> rows) {
    if (!fits(head)) {
      return;
    }
    add("\n" + head);
    for (int i = 0; i < rows.size(); i++) {
      if (!fits(rows.get(i))) {
        add("\n" + (rows.size() - i) + " more are in `suite.json`.\n");
        return;
      }
      add(rows.get(i));
    }
  }

  private boolean fits(String markdown) {
    return bytes + utf8Length(markdown) + RESERVED_BYTES <= bytesMax;
  }

  private void add(String markdown) {
    page.append(markdown);
    bytes += utf8Length(markdown);
  }

  private static int utf8Length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static String verdictSymbol(SuiteReport report) {
    return switch (report.verdict()) {
      case VALID -> "✅";
      case INVALID, ERROR -> "❌";
      case UNKNOWN -> "⚠️";
    };
  }

  /** Truncates a value and escapes its HTML and Markdown characters; it may come from a history. */
  private static String escape(String value) {
    return truncate(value)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replaceAll("([\\\\`*_\\[\\]|#~])", "\\\\$1")
        .replaceAll("\\s+", " ");
  }

  /**
   * Formats text as code, even if it contains backticks. Does not truncate: a command must stay
   * whole.
   */
  static String code(String value) {
    String text = value.replace("|", "\\|").replaceAll("\\s+", " ");
    String fence = "`";
    while (text.contains(fence)) {
      fence += "`";
    }
    boolean needsPadding = text.startsWith("`") || text.endsWith("`");
    return needsPadding ? fence + " " + text + " " + fence : fence + text + fence;
  }

  private static String truncate(String value) {
    return value.length() <= CELL_CHARS_MAX ? value : value.substring(0, CELL_CHARS_MAX - 1) + "…";
  }
}

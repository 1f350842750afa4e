package minos.suite.report;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import minos.suite.CaseReport;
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

  private static final int CELL_MAX = 300;

  private final StringBuilder page = new StringBuilder();
  private final int bytesMax;
  private int bytes;

  private MarkdownSummary(int bytesMax) {
    this.bytesMax = bytesMax;
  }

  public static String of(SuiteReport report) {
    return of(report, BYTES_MAX);
  }

  /** Writes the report with another size limit; counts the rows that do not fit. */
  static String of(SuiteReport report, int bytesMax) {
    MarkdownSummary summary = new MarkdownSummary(bytesMax);
    summary.head(report);
    summary.tracked(report);
    summary.failures(report);
    summary.notTested(report);
    summary.groups(report);
    summary.notRun(report);
    return summary.page.toString();
  }

  private void head(SuiteReport report) {
    SuiteReport.Request request = report.request();
    add("## " + sign(report) + " " + text(request.suite()) + ": " + report.inWords() + "\n\n");
    add(
        "%s%s%s, Minos %s\n\n"
            .formatted(
                SuiteReport.readable(report.wall()),
                request.budget().map(budget -> " of " + SuiteReport.readable(budget)).orElse(""),
                request.shard().map(shard -> ", shard " + shard.label()).orElse(""),
                text(report.versions().getOrDefault("minos", ""))));
    for (String finding : report.findings()) {
      add("- **" + text(finding) + "**\n");
    }
  }

  private void tracked(SuiteReport report) {
    FindingText.headline(report.tracked())
        .ifPresent(counts -> add("\n**Findings: " + counts + "**\n"));
    List<String> rows =
        report.tracked().findings().stream().map(each -> row(each, report)).toList();
    if (!rows.isEmpty()) {
      table("| | finding | nights | commits | next |\n|---|---|---|---|---|\n", rows);
    }
    report.tracked().warnings().forEach(warning -> add("\n⚠️ " + code(warning) + "\n"));
  }

  private static String row(TrackedFinding each, SuiteReport report) {
    FindingText words = new FindingText(each);
    StringJoiner next = new StringJoiner("<br>");
    each.quarantine().map(MarkdownSummary::text).ifPresent(next::add);
    words.nextSteps(report).forEach((label, line) -> next.add(label + ": " + code(line)));
    return "| %s | %s %s | %s %s | %s | %s |\n"
        .formatted(
            each.status().label(),
            each.fingerprint(),
            code(words.title(report)),
            code(words.picture()),
            words.rate(),
            text(words.commits()),
            next);
  }

  private void failures(SuiteReport report) {
    List<CaseReport> bad = report.failures();
    if (bad.isEmpty()) {
      return;
    }
    List<String> rows = new ArrayList<>();
    for (FailureGroup group : FailureGroup.of(bad)) {
      CaseReport each = group.first();
      rows.add(
          "| %s | %s<br>%s | %s%s%s | %s |\n"
              .formatted(
                  each.status().label(),
                  text(each.testCase().storeClassname()),
                  text(each.testCase().title()),
                  text(String.join(" ", each.why())),
                  each.finding()
                      .map(finding -> "<br>" + text(CaseReportDetails.knownSince(finding)))
                      .orElse(""),
                  group.othersInWords().map(others -> "<br>" + text(others)).orElse(""),
                  code(each.command())));
    }
    table("| | case | why | again |\n|---|---|---|---|\n", rows);
  }

  private void notTested(SuiteReport report) {
    report
        .notTested()
        .forEach((store, limits) ->
            table(
                "Not tested in any case of " + text(store) + ":\n\n",
                limits.stream().map(limit -> "- " + text(limit) + "\n").toList()));
  }

  private void groups(SuiteReport report) {
    List<String> rows =
        CasesDifferingInSeed.of(report.cases()).stream()
            .map(row ->
                "| %s | %s | %d of %d | %s | %s | %s | %s |\n"
                    .formatted(
                        text(row.classname()),
                        text(row.title()),
                        row.passed(),
                        row.ran(),
                        row.otherwise(),
                        share(row.faults().proven(), row.faults().begun()),
                        share(row.faults().healed(), row.faults().begun()),
                        row.recovery().isPresent() ? row.recovery().getAsLong() + " ms" : ""))
            .toList();
    table(
        """
        | workload | test | passed | other results | faults proven | healed | recovery |
        |---|---|---|---|---|---|---|
        """,
        rows);
  }

  private static String share(long part, long all) {
    return all == 0 ? "" : part + " of " + all;
  }

  private void notRun(SuiteReport report) {
    List<String> rows =
        report.leftOut().stream()
            .map(each ->
                "- "
                    + text(each.testCase().storeClassname() + " " + each.testCase().title())
                    + ": "
                    + text(each.reason())
                    + "\n")
            .toList();
    if (!rows.isEmpty()) {
      table("<details><summary>" + rows.size() + " not run</summary>\n\n", rows);
      add("\n</details>\n");
    }
  }

  /** Adds the rows that fit, and the number of those that do not. */
  private void table(String head, List<String> rows) {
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

  private boolean fits(String more) {
    return bytes + length(more) + CELL_MAX <= bytesMax;
  }

  private void add(String more) {
    page.append(more);
    bytes += length(more);
  }

  private static int length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static String sign(SuiteReport report) {
    return switch (report.verdict()) {
      case VALID -> "✅";
      case INVALID, ERROR -> "❌";
      case UNKNOWN -> "⚠️";
    };
  }

  /** Escapes markup in values, which may come from histories. */
  private static String text(String value) {
    return cut(value)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replaceAll("([\\\\`*_\\[\\]|#~])", "\\\\$1")
        .replaceAll("\\s+", " ");
  }

  /** Formats text as code, even if it contains backticks. */
  static String code(String value) {
    String text = cut(value).replace("|", "\\|").replaceAll("\\s+", " ");
    String fence = "`";
    while (text.contains(fence)) {
      fence += "`";
    }
    boolean touches = text.startsWith("`") || text.endsWith("`");
    return touches ? fence + " " + text + " " + fence : fence + text + fence;
  }

  private static String cut(String value) {
    return value.length() <= CELL_MAX ? value : value.substring(0, CELL_MAX - 1) + "…";
  }
}

package minos.suite.report;

import static minos.text.Markup.escaped;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.outcome.Finding;
import minos.outcome.StoreFailure;
import minos.suite.CaseReport;
import minos.suite.CaseStatus;
import minos.suite.FailureGroup;
import minos.suite.SuiteReport;
import minos.suite.finding.TrackedFinding;

/**
 * Writes a suite's report as HTML: findings first, then failures. Each failure has its reason, its
 * repeat command, and a link to its run.
 */
public final class HtmlSummary {
  private static final int FAILURES_MAX = 200;
  private static final int REASONS_MAX = 8;

  private static final String HEAD =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <style>
      :root { color-scheme: light dark; --text: #1c2128; --soft: #59636e; --page: #fff; --box: #f5f7f9;
        --line: #d5dbe1; --bad: #c0262d; --doubt: #8a5a00; --good: #1a7f37; --link: #0a58ca; }
      @media (prefers-color-scheme: dark) { :root { --text: #e6eaef; --soft: #9aa5b1; --page: #12161b;
        --box: #1c2229; --line: #343d47; --bad: #ff7b76; --doubt: #e3b341; --good: #56d364; --link: #79b8ff; } }
      body { font: 16px/1.5 system-ui, sans-serif; color: var(--text); background: var(--page);
        max-width: 60rem; margin: 0 auto; padding: 1rem; overflow-wrap: anywhere; }
      h1 { font-size: 1.5rem; margin: 0; } h2 { font-size: 1.2rem; margin: 2rem 0 .5rem; }
      h3 { font-size: 1rem; margin: 0; } p { margin: .5rem 0; } a { color: var(--link); }
      .soft { color: var(--soft); } .bad { color: var(--bad); } .doubt { color: var(--doubt); }
      .good { color: var(--good); } .nights { color: var(--bad); letter-spacing: 2px; }
      section { background: var(--box); border-left: 4px solid var(--line); border-radius: 4px;
        padding: .75rem 1rem; margin: .75rem 0; }
      section.bad { border-color: var(--bad); color: inherit; }
      section.doubt { border-color: var(--doubt); color: inherit; }
      section.good { border-color: var(--good); color: inherit; }
      pre { font: .85rem/1.45 ui-monospace, monospace; white-space: pre-wrap; background: var(--page);
        border: 1px solid var(--line); border-radius: 4px; padding: .5rem; margin: .5rem 0; }
      .scroll { overflow-x: auto; } table { border-collapse: collapse; width: 100%; font-size: .9rem; }
      th, td { text-align: left; vertical-align: top; padding: .3rem .6rem .3rem 0;
        border-bottom: 1px solid var(--line); overflow-wrap: normal; } li { margin: .25rem 0; }
      </style>
      """;

  private final StringBuilder page = new StringBuilder();
  private final SuiteReport report;
  private final String runsFolder;

  private HtmlSummary(SuiteReport report, String runsFolder) {
    this.report = report;
    this.runsFolder = runsFolder;
  }

  /**
   * Writes the whole page.
   *
   * @param runsFolder the folder that holds the runs, relative to the page: {@code ../../../}
   * @param shrunkRunLink the report of a finding's shrunk run, relative to the page
   */
  public static String render(
      SuiteReport report,
      String runsFolder,
      Function<TrackedFinding, Optional<String>> shrunkRunLink) {
    HtmlSummary summary = new HtmlSummary(report, runsFolder);
    summary.addHeader();
    summary.addFindings(shrunkRunLink);
    summary.addFailures();
    summary.addNotTested();
    summary.addTestTable();
    summary.addSkippedCases();
    return summary.page.append("</html>\n").toString();
  }

  private void addHeader() {
    // 2026-11-20T14:30:59Z becomes 2026-11-20 14:30 UTC.
    String started = report.started().toString().replaceFirst("T(..:..).*", " $1 UTC");
    page.append(HEAD);
    add("<title>%s: %s</title>\n", report.request().suite(), verdictText());
    add("<h1><span class=\"%s\">%s</span></h1>\n", verdictCssClass(), verdictText());
    add(
        "<p>Suite <b>%s</b>: %s.<br><span class=\"soft\">%s, %s%s, Minos %s</span></p>\n",
        report.request().suite(),
        report.formatCounts(),
        started,
        SuiteReport.formatDuration(report.wallTime()),
        report.request().shard().map(shard -> ", shard " + shard.label()).orElse(""),
        report.versions().getOrDefault("minos", ""));
    add(
        "<p class=\"soft\">Minos runs the store on several nodes, injects faults while clients read"
            + " and write, and checks that every answer could have come from a single correct"
            + " copy.</p>\n");
    if (!report.complete()) {
      add("<section class=\"doubt\">The suite was interrupted before it finished.</section>\n");
    }
    for (String problem : report.problems()) {
      add("<section class=\"bad\">%s</section>\n", problem);
    }
  }

  private void addFindings(Function<TrackedFinding, Optional<String>> shrunkRunLink) {
    FindingText.headline(report.findingSummary())
        .ifPresent(counts -> add("<h2>Findings: %s</h2>\n", counts));
    report.findingSummary().findings().forEach(it -> addFinding(it, shrunkRunLink.apply(it)));
    report
        .findingSummary()
        .warnings()
        .forEach(it -> add("<section class=\"doubt\">%s</section>\n", it));
  }

  private void addFinding(TrackedFinding finding, Optional<String> shrunkRun) {
    FindingText findingText = new FindingText(finding);
    String cssClass =
        switch (finding.status()) {
          case NEW, RETURNED -> "bad";
          case GONE -> "good";
          case KNOWN -> finding.quarantine().isPresent() ? "plain" : "doubt";
        };
    add(
        "<section class=\"%s\">\n<h3><span class=\"%s\">%s</span> · %s</h3>\n",
        cssClass, cssClass, finding.status().label(), findingText.title(report));
    add(
        "<p><code class=\"nights\" title=\"failure rate by night, the latest last\">%s</code> %s,"
            + " %s <code class=\"soft\">%s</code></p>\n",
        findingText.sparkline(),
        findingText.failureRate(),
        findingText.commitRange(),
        "[" + finding.fingerprint() + "]");
    shrunkRun.ifPresent(link -> add("<p><a href=\"%s\">The shrunk run</a></p>\n", link));
    finding.quarantine().ifPresent(description -> add("<p class=\"soft\">%s</p>\n", description));
    findingText
        .nextSteps(report)
        .forEach(
            (label, line) -> add("<p class=\"soft\">To %s it:</p>\n<pre>%s</pre>\n", label, line));
    add("</section>\n");
  }

  private String verdictText() {
    return switch (report.verdict()) {
      case VALID -> "Passed";
      case INVALID -> "Failed: " + worstFailure();
      case ERROR -> "Error: some tests could not be run";
      case UNKNOWN -> "Unknown: not everything could be checked";
    };
  }

  private String verdictCssClass() {
    return switch (report.verdict()) {
      case VALID -> "good";
      case INVALID, ERROR -> "bad";
      case UNKNOWN -> "doubt";
    };
  }

  private void addFailures() {
    List<FailureGroup> failureGroups = FailureGroup.of(report.failures());
    if (failureGroups.isEmpty()) {
      return;
    }
    add("<h2>What failed</h2>\n");
    failureGroups.stream().limit(FAILURES_MAX).forEach(this::addFailure);
    if (failureGroups.size() > FAILURES_MAX) {
      add("<p>%s more are in <code>suite.json</code>.</p>\n", failureGroups.size() - FAILURES_MAX);
    }
  }

  private void addFailure(FailureGroup group) {
    CaseReport caseReport = group.first();
    String cssClass =
        caseReport.status() == CaseStatus.VIOLATION || caseReport.status() == CaseStatus.ERROR
            ? "bad"
            : "doubt";
    add("<section class=\"%s\">\n", cssClass);
    add("<h3>%s: %s</h3>\n", caseReport.testCase().store(), caseReport.testCase().title());
    add("<p><b class=\"%s\">%s</b></p>\n", cssClass, explanation(caseReport));
    caseReport.allReasons().stream().limit(REASONS_MAX).forEach(why -> add("<p>%s</p>\n", why));
    caseReport
        .finding()
        .ifPresent(finding ->
            add("<p class=\"soft\">%s</p>\n", CaseReportDetails.describeFinding(finding)));
    group.describeOthers().ifPresent(others -> add("<p class=\"soft\">%s</p>\n", others));
    caseReport
        .folder()
        .ifPresent(run ->
            add(
                "<p><a href=\"%s\">Report: what the clients saw, and the faults</a></p>\n",
                runsFolder + run + "/report.html"));
    add("<p class=\"soft\">To repeat it:</p>\n<pre>%s</pre>\n", caseReport.command());
    add("</section>\n");
  }

  private String worstFailure() {
    Set<Optional<StoreFailure>> storeFailures =
        report.cases().stream()
            .filter(each -> each.status() == CaseStatus.VIOLATION)
            .filter(each -> !isForbiddenLogLine(each))
            .map(HtmlSummary::storeFailure)
            .collect(Collectors.toSet());
    boolean hasConsistencyViolation = storeFailures.contains(Optional.<StoreFailure>empty());
    if (hasConsistencyViolation) {
      return "the store gave wrong answers";
    }
    return storeFailures.contains(Optional.of(StoreFailure.DID_NOT_RECOVER))
        ? "the store did not recover"
        : "a server failed";
  }

  /**
   * How the store failed in the last attempt, such as by not recovering; empty for a consistency
   * violation.
   */
  private static Optional<StoreFailure> storeFailure(CaseReport caseReport) {
    return caseReport.finding().flatMap(finding -> StoreFailure.byDisplayName(finding.anomaly()));
  }

  private static boolean isForbiddenLogLine(CaseReport caseReport) {
    return caseReport
        .finding()
        .filter(it -> it.anomaly().equals(Finding.Kind.LOG_REPORT.displayName()))
        .isPresent();
  }

  private static String explanation(CaseReport caseReport) {
    CaseStatus status = caseReport.status();
    if (status != CaseStatus.VIOLATION && status != CaseStatus.UNKNOWN) {
      return explanation(status);
    }
    Optional<StoreFailure> failure = storeFailure(caseReport);
    if (failure.isPresent()) {
      return failure.get().explanation();
    }
    return isForbiddenLogLine(caseReport)
        ? "A server logged a forbidden error."
        : explanation(status);
  }

  private static String explanation(CaseStatus status) {
    return switch (status) {
      case VIOLATION -> "Clients got answers that no correct store gives.";
      case MISSED -> "A bug that was planted on purpose was not found.";
      case UNKNOWN -> "No verdict: something could not be checked or verified.";
      case ERROR -> "The test could not be run.";
      case QUARANTINED -> "A known failure, which does not count until its quarantine expires.";
      case PASSED, UNAVAILABLE, NOT_RUN -> status.label();
    };
  }

  private void addNotTested() {
    report
        .notTested()
        .forEach((store, gaps) -> {
          add("<h2>Not tested in any case of %s</h2>\n<ul>\n", store);
          gaps.forEach(gap -> add("<li>%s\n", gap));
          add("</ul>\n");
        });
  }

  private void addTestTable() {
    add("<h2>All tests</h2>\n<div class=\"scroll\"><table>\n");
    add("<tr><th>store<th>test<th>passed<th>other results<th>faults proven</tr>\n");
    for (CaseGroupRow row : CaseGroupRow.of(report.cases())) {
      if (row.casesRun() > 0) {
        add(
            "<tr><td>%s<td>%s<td>%s of %s<td>%s<td>%s of %s</tr>\n",
            row.store(),
            row.title(),
            row.passed(),
            row.casesRun(),
            row.otherResults(),
            row.faults().proven(),
            row.faults().injected());
      }
    }
    add("</table></div>\n");
  }

  private void addSkippedCases() {
    List<CaseReport> skipped = report.skippedCases();
    if (skipped.isEmpty()) {
      return;
    }
    add("<details><summary>%s not run</summary>\n<ul>\n", skipped.size());
    SkippedCases.of(report).forEach(group -> add("<li>%s</li>\n", group.describe()));
    add("</ul></details>\n");
  }

  /** Appends HTML, replacing each {@code %s} with an escaped value. */
  private void add(String html, Object... values) {
    page.append(html.formatted(Stream.of(values).map(it -> escaped(it.toString())).toArray()));
  }
}

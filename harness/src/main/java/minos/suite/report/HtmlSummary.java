package minos.suite.report;

import static minos.text.Markup.escaped;

import java.util.List;
import java.util.Optional;
import java.util.Set;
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
 * Writes the report of a suite as an HTML page: findings first, then the failures, each with its
 * reason, the command that repeats it, and a link to the report of its run.
 */
public final class HtmlSummary {
  private static final int SHOWN_MAX = 200;
  private static final int WHY_MAX = 8;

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
  private final String runs;

  private HtmlSummary(SuiteReport report, String runs) {
    this.report = report;
    this.runs = runs;
  }

  /**
   * Writes the whole page.
   *
   * @param runs the folder that holds the runs, relative to the page: {@code ../../../}
   */
  public static String of(SuiteReport report, String runs) {
    HtmlSummary summary = new HtmlSummary(report, runs);
    summary.head();
    summary.tracked();
    summary.failures();
    summary.notTested();
    summary.tests();
    summary.notRun();
    return summary.page.append("</html>\n").toString();
  }

  private void head() {
    page.append(HEAD);
    add("<title>%s: %s</title>\n", report.request().suite(), verdict());
    add("<h1><span class=\"%s\">%s</span></h1>\n", colour(), verdict());
    add(
        "<p>Suite <b>%s</b>: %s.<br><span class=\"soft\">%s, %s%s, Minos %s</span></p>\n",
        report.request().suite(),
        report.inWords(),
        report.started().toString().replaceFirst("T(..:..).*", " $1 UTC"),
        SuiteReport.readable(report.wall()),
        report.request().shard().map(shard -> ", shard " + shard.label()).orElse(""),
        report.versions().getOrDefault("minos", ""));
    add(
        "<p class=\"soft\">Minos runs the store on several nodes, injects faults while clients read"
            + " and write, and checks that every answer could have come from a single correct"
            + " copy.</p>\n");
    if (!report.complete()) {
      add("<section class=\"doubt\">The suite was interrupted before it finished.</section>\n");
    }
    for (String finding : report.findings()) {
      add("<section class=\"bad\">%s</section>\n", finding);
    }
  }

  private void tracked() {
    FindingText.headline(report.tracked())
        .ifPresent(counts -> add("<h2>Findings: %s</h2>\n", counts));
    report.tracked().findings().forEach(this::addFinding);
    report.tracked().warnings().forEach(it -> add("<section class=\"doubt\">%s</section>\n", it));
  }

  private void addFinding(TrackedFinding each) {
    FindingText words = new FindingText(each);
    String colour =
        switch (each.status()) {
          case NEW, RETURNED -> "bad";
          case GONE -> "good";
          case KNOWN -> each.quarantine().isPresent() ? "plain" : "doubt";
        };
    add(
        "<section class=\"%s\">\n<h3><span class=\"%s\">%s</span> · %s</h3>\n",
        colour, colour, each.status().label(), words.title(report));
    add(
        "<p><code class=\"nights\" title=\"failure rate by night, the latest last\">%s</code> %s,"
            + " %s <code class=\"soft\">%s</code></p>\n",
        words.picture(), words.rate(), words.commits(), "[" + each.fingerprint() + "]");
    each.quarantine().ifPresent(how -> add("<p class=\"soft\">%s</p>\n", how));
    words
        .nextSteps(report)
        .forEach(
            (label, line) -> add("<p class=\"soft\">To %s it:</p>\n<pre>%s</pre>\n", label, line));
    add("</section>\n");
  }

  private String verdict() {
    return switch (report.verdict()) {
      case VALID -> "Passed";
      case INVALID -> "Failed: " + worstFailure();
      case ERROR -> "Error: some tests could not be run";
      case UNKNOWN -> "Unknown: not everything could be checked";
    };
  }

  private String colour() {
    return switch (report.verdict()) {
      case VALID -> "good";
      case INVALID, ERROR -> "bad";
      case UNKNOWN -> "doubt";
    };
  }

  private void failures() {
    List<FailureGroup> bad = FailureGroup.of(report.failures());
    if (bad.isEmpty()) {
      return;
    }
    add("<h2>What failed</h2>\n");
    bad.stream().limit(SHOWN_MAX).forEach(this::addFailure);
    if (bad.size() > SHOWN_MAX) {
      add("<p>%s more are in <code>suite.json</code>.</p>\n", bad.size() - SHOWN_MAX);
    }
  }

  private void addFailure(FailureGroup group) {
    CaseReport each = group.first();
    String colour =
        each.status() == CaseStatus.VIOLATION || each.status() == CaseStatus.ERROR
            ? "bad"
            : "doubt";
    add("<section class=\"%s\">\n", colour);
    add("<h3>%s: %s</h3>\n", each.testCase().store(), each.testCase().title());
    add("<p><b class=\"%s\">%s</b></p>\n", colour, meaning(each));
    each.why().stream().limit(WHY_MAX).forEach(why -> add("<p>%s</p>\n", why));
    each.finding()
        .ifPresent(
            finding -> add("<p class=\"soft\">%s</p>\n", CaseReportDetails.knownSince(finding)));
    group.othersInWords().ifPresent(others -> add("<p class=\"soft\">%s</p>\n", others));
    each.folder()
        .ifPresent(run ->
            add(
                "<p><a href=\"%s\">Report: what the clients saw, and the faults</a></p>\n",
                runs + run + "/report.html"));
    add("<p class=\"soft\">To repeat it:</p>\n<pre>%s</pre>\n", each.command());
    add("</section>\n");
  }

  private String worstFailure() {
    Set<Optional<StoreFailure>> found =
        report.cases().stream()
            .filter(each -> each.status() == CaseStatus.VIOLATION)
            .filter(each -> !isLogReport(each))
            .map(HtmlSummary::failure)
            .collect(Collectors.toSet());
    if (found.contains(Optional.<StoreFailure>empty())) {
      return "the store gave wrong answers";
    }
    return found.contains(Optional.of(StoreFailure.DID_NOT_RECOVER))
        ? "the store did not recover"
        : "a server failed";
  }

  /**
   * The failure of the store that the last attempt found, unless it is a violation of its model.
   */
  private static Optional<StoreFailure> failure(CaseReport each) {
    return each.finding().flatMap(finding -> StoreFailure.named(finding.anomaly()));
  }

  private static boolean isLogReport(CaseReport each) {
    return each.finding()
        .filter(it -> it.anomaly().equals(Finding.Kind.LOG_REPORT.words()))
        .isPresent();
  }

  private static String meaning(CaseReport each) {
    boolean isFound = each.status() == CaseStatus.VIOLATION || each.status() == CaseStatus.UNKNOWN;
    return failure(each)
        .filter(failure -> isFound)
        .map(StoreFailure::sentence)
        .orElseGet(() ->
            isFound && isLogReport(each)
                ? "A server has logged an error that it must not have."
                : meaning(each.status()));
  }

  private static String meaning(CaseStatus standing) {
    return switch (standing) {
      case VIOLATION -> "Clients got answers that no correct store gives.";
      case MISSED -> "A bug that was planted on purpose was not found.";
      case UNKNOWN -> "No verdict: something could not be checked or verified.";
      case ERROR -> "The test could not be run.";
      case QUARANTINED -> "A known failure, which does not count until its quarantine expires.";
      case PASSED, UNAVAILABLE, NOT_RUN -> standing.label();
    };
  }

  private void notTested() {
    report
        .notTested()
        .forEach((store, limits) -> {
          add("<h2>Not tested in any case of %s</h2>\n<ul>\n", store);
          limits.forEach(limit -> add("<li>%s\n", limit));
          add("</ul>\n");
        });
  }

  private void tests() {
    add("<h2>All tests</h2>\n<div class=\"scroll\"><table>\n");
    add("<tr><th>store<th>test<th>passed<th>other results<th>faults proven</tr>\n");
    for (CasesDifferingInSeed row : CasesDifferingInSeed.of(report.cases())) {
      if (row.ran() > 0) {
        add(
            "<tr><td>%s<td>%s<td>%s of %s<td>%s<td>%s of %s</tr>\n",
            row.store(),
            row.title(),
            row.passed(),
            row.ran(),
            row.otherwise(),
            row.faults().proven(),
            row.faults().begun());
      }
    }
    add("</table></div>\n");
  }

  private void notRun() {
    List<CaseReport> left = report.leftOut();
    if (left.isEmpty()) {
      return;
    }
    add("<details><summary>%s not run</summary>\n<ul>\n", left.size());
    for (CaseReport each : left.subList(0, Math.min(SHOWN_MAX, left.size()))) {
      add("<li>%s: %s</li>\n", each.testCase().title(), each.reason());
    }
    add("</ul></details>\n");
  }

  /** Adds HTML with an escaped value in the place of each {@code %s}. */
  private void add(String html, Object... values) {
    page.append(html.formatted(Stream.of(values).map(it -> escaped(it.toString())).toArray()));
  }
}

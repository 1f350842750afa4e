package minos.suite.report;

import static minos.suite.report.Section.Field.Kind.CODE;
import static minos.suite.report.Section.Field.Kind.PROSE;
import static minos.suite.report.Section.Field.Kind.RUN;
import static minos.suite.report.Section.Field.Kind.TEXT;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import minos.outcome.Finding;
import minos.outcome.StoreFailure;
import minos.run.ErrorPathRows;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseRunResult.FaultCounts;
import minos.suite.CaseStatus;
import minos.suite.FailureGroup;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.TrackedFinding;
import minos.suite.report.Section.Card;
import minos.suite.report.Section.Cards;
import minos.suite.report.Section.Field;
import minos.suite.report.Section.Items;
import minos.suite.report.Section.Tone;

/**
 * What the summaries of a suite say, findings and failures first. Markdown, HTML and the terminal
 * only lay it out.
 *
 * @param runsPrefix the folder that holds the runs, as the reader finds it: {@code ../../../}
 * @param shrunkRun the folder of a finding's shrunk run, likewise
 */
public record SuiteDocument(
    SuiteReport report, String runsPrefix, Function<TrackedFinding, Optional<String>> shrunkRun) {
  private static final int REASONS_MAX = 8;

  private static final List<String> TEST_COLUMNS =
      List.of("workload", "test", "passed", "other results", "faults proven", "healed", "recovery");

  public SuiteDocument(SuiteReport report, String runsPrefix) {
    this(report, runsPrefix, any -> Optional.empty());
  }

  Tone tone() {
    return switch (report.verdict()) {
      case VALID -> Tone.VALID;
      case INVALID, ERROR -> Tone.INVALID;
      case UNKNOWN -> Tone.UNKNOWN;
    };
  }

  String verdict() {
    return switch (report.verdict()) {
      case VALID -> "Passed";
      case INVALID -> "Failed: " + worstFailure();
      case ERROR -> "Error: some tests could not be run";
      case UNKNOWN -> "Unknown: not everything could be checked";
    };
  }

  String title() {
    return report.request().suite() + ": " + report.formatCounts();
  }

  String subtitle() {
    SuiteReport.Request request = report.request();
    return "%s, %s%s%s, Minos %s"
        .formatted(
            // 2026-11-20T14:30:59Z becomes 2026-11-20 14:30 UTC.
            report.started().toString().replaceFirst("T(..:..).*", " $1 UTC"),
            SuiteReport.formatDuration(report.wallTime()),
            request.budget().map(it -> " of " + SuiteReport.formatDuration(it)).orElse(""),
            request.shard().map(shard -> ", shard " + shard.label()).orElse(""),
            report.versions().getOrDefault("minos", ""));
  }

  List<Section> sections() {
    List<Section> sections = new ArrayList<>();
    sections.add(new Items("", Items.Kind.PROBLEMS, report.problemsWithInterruption()));
    List<Card> findings = report.findingSummary().findings().stream().map(this::card).toList();
    FindingText.headline(report.findingSummary())
        .ifPresent(counts -> sections.add(new Cards("Findings: " + counts, findings)));
    sections.add(new Items("", Items.Kind.WARNINGS, report.findingSummary().warnings()));
    if (!report.failures().isEmpty()) {
      sections.add(new Cards("What failed", cards(report.failures())));
    }
    sections.add(new Items("Retried", Items.Kind.PLAIN, retries()));
    report
        .notTested()
        .forEach((store, gaps) ->
            sections.add(new Items("Not tested in any case of " + store, Items.Kind.PLAIN, gaps)));
    sections.add(new Section.Table("All tests", TEST_COLUMNS, testRows()));
    report
        .errorPaths()
        .forEach((store, table) ->
            sections.add(
                new Section.Table(
                    "Error paths of %s: %s".formatted(store, table.summary()),
                    ErrorPathRows.headings(),
                    ErrorPathRows.of(table))));
    sections.add(
        new Items(
            report.skippedCases().size() + " not run",
            Items.Kind.FOLDED,
            SkippedCases.of(report).stream().map(SkippedCases::describe).toList()));
    sections.removeIf(it -> it instanceof Items list && list.items().isEmpty());
    return sections;
  }

  private Card card(TrackedFinding finding) {
    FindingText text = new FindingText(finding);
    List<Field> fields = new ArrayList<>();
    fields.add(new Field("fingerprint", TEXT, finding.fingerprint()));
    fields.add(new Field("nights", TEXT, text.trend()));
    finding.quarantine().ifPresent(entry -> fields.add(new Field("quarantine", TEXT, entry)));
    shrunkRun.apply(finding).ifPresent(run -> fields.add(new Field("shrunk", RUN, run)));
    text.nextSteps(report).forEach((label, line) -> fields.add(new Field(label, CODE, line)));
    Tone tone =
        switch (finding.status()) {
          case NEW, RETURNED -> Tone.INVALID;
          case GONE -> Tone.VALID;
          case KNOWN -> finding.quarantine().isPresent() ? Tone.PLAIN : Tone.UNKNOWN;
        };
    return new Card(tone, finding.status().label(), text.title(report), /* meaning= */ "", fields);
  }

  /** One card for the cases that have the same finding. */
  public List<Card> cards(List<CaseReport> failures) {
    return FailureGroup.of(failures).stream().map(this::card).toList();
  }

  private Card card(FailureGroup group) {
    CaseReport first = group.first();
    CaseStatus status = first.status();
    List<Field> fields = new ArrayList<>();
    fields.add(new Field("why", PROSE, first.allReasons().stream().limit(REASONS_MAX).toList()));
    if (status == CaseStatus.UNKNOWN && first.finding().isPresent()) {
      fields.add(
          new Field(
              "note", TEXT, "the store failed, but gave no wrong answer; that counts as unknown"));
    }
    fields.add(new Field("repeat", CODE, first.command()));
    first.folder().ifPresent(run -> fields.add(new Field("folder", RUN, runsPrefix + run)));
    first
        .finding()
        .map(it -> it.fingerprint() + " " + it.describe() + it.firstSeenNote())
        .ifPresent(finding -> fields.add(new Field("finding", TEXT, finding)));
    group.describeOthers().ifPresent(others -> fields.add(new Field("also", TEXT, others)));
    return new Card(
        status == CaseStatus.VIOLATION || status == CaseStatus.ERROR ? Tone.INVALID : Tone.UNKNOWN,
        status.label(),
        first.testCase().store() + ": " + first.testCase().title(),
        explanation(first),
        fields);
  }

  private List<String> retries() {
    return report.cases().stream()
        .filter(it -> it.status() == CaseStatus.PASSED && it.attempts().size() > 1)
        .filter(it -> it.testCase().replay().isEmpty())
        .map(it -> it.testCase().title() + ": " + it.reason())
        .toList();
  }

  /** One row for the cases that differ only in their seeds. */
  private List<List<String>> testRows() {
    Map<List<String>, List<CaseReport>> tests = new LinkedHashMap<>();
    for (CaseReport each : report.cases()) {
      List<String> test =
          List.of(each.testCase().systemAndWorkloadId(), each.testCase().nameWithoutSeeds());
      tests.computeIfAbsent(test, any -> new ArrayList<>()).add(each);
    }
    return tests.values().stream().map(SuiteDocument::testRow).toList();
  }

  private static List<String> testRow(List<CaseReport> cases) {
    SuiteCase first = cases.getFirst().testCase();
    List<CaseStatus> statuses = cases.stream().map(CaseReport::status).toList();
    List<CaseRunResult.Metrics> runs =
        cases.stream()
            .flatMap(it -> it.lastAttempt().stream())
            .map(CaseRunResult::metrics)
            .toList();
    FaultCounts faults =
        runs.stream()
            .map(CaseRunResult.Metrics::faults)
            .reduce(FaultCounts.NONE, FaultCounts::plus);
    List<Long> slowestRecoveries =
        runs.stream()
            .flatMap(it -> it.recoveryMillis().values().stream().max(Long::compare).stream())
            .sorted()
            .toList();
    return List.of(
        first.storeAndWorkloadId(),
        first.titleWithoutSeeds(),
        ratio(
            Collections.frequency(statuses, CaseStatus.PASSED),
            statuses.stream().filter(it -> !it.isSkipped()).count()),
        SuiteReport.formatCounts(statuses.stream().filter(it -> it != CaseStatus.PASSED)),
        ratio(faults.proven(), faults.injected()),
        ratio(faults.healed(), faults.injected()),
        slowestRecoveries.isEmpty()
            ? ""
            : slowestRecoveries.get(slowestRecoveries.size() / 2) + " ms");
  }

  private static String ratio(long part, long all) {
    return all == 0 ? "" : part + " of " + all;
  }

  private String worstFailure() {
    Set<Optional<StoreFailure>> storeFailures =
        report.cases().stream()
            .filter(each -> each.status() == CaseStatus.VIOLATION)
            .filter(each -> !isForbiddenLogLine(each))
            .map(SuiteDocument::storeFailure)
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
}

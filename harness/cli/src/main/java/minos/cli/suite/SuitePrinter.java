package minos.cli.suite;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import minos.cli.Console;
import minos.quarantine.Quarantine;
import minos.report.Paint;
import minos.report.terminal.TerminalReport;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.Symptom;
import minos.suite.finding.TrackedFinding;
import minos.suite.report.FindingText;
import minos.suite.report.Section;
import minos.suite.report.SkippedCases;
import minos.suite.report.SuiteDocument;
import minos.time.Durations;

/** Prints the progress and the result of a suite. */
final class SuitePrinter {
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);
  private static final int FAILURE_GROUPS_MAX = 20;
  private static final int REASONS_MAX = 3;
  private static final int SKIP_LINES_MAX = 4;

  private final Console console;
  private Duration progressPrintedAt = Duration.ZERO;
  private long reportedCaseCount;

  SuitePrinter(Console console) {
    this.console = console;
  }

  /**
   * Prints a case's result. Omits skipped and quarantined cases, and passed simulated cases, of
   * which there are hundreds.
   */
  void printResult(CaseReport report) {
    boolean quiet =
        switch (report.status()) {
          case PASSED -> report.testCase().isSimulated();
          case UNAVAILABLE, NOT_RUN, QUARANTINED -> true;
          case VIOLATION, MISSED, UNKNOWN, ERROR -> false;
        };
    if (!quiet) {
      reportedCaseCount++;
      console.say(
          "%-11s %s%s"
              .formatted(
                  report.status().label(),
                  name(report.testCase()),
                  report.reason().isEmpty() ? "" : ": " + Paint.harmless(report.reason())));
    }
  }

  void printHeader(
      SuiteReport initialReport,
      int endedRuns,
      Optional<SuiteFolder> resumedFolder,
      boolean wantsResume) {
    SuiteReport.Request request = initialReport.request();
    console.say(
        "%s: %,d %s%s%s"
            .formatted(
                request.suite(),
                initialReport.cases().size(),
                initialReport.cases().size() == 1 ? "case" : "cases",
                request.shard().map(it -> ", shard " + it.label()).orElse(""),
                request.budget().map(time -> ", at most " + Durations.label(time)).orElse("")));
    if (resumedFolder.isPresent()) {
      console.say(
          "resuming %s, where %,d runs have ended"
              .formatted(resumedFolder.get().path(), endedRuns));
    } else if (wantsResume) {
      console.say("no interrupted suite has these cases and sources; starting over");
    }
  }

  void printNote(String sentence) {
    console.say("%-11s %s".formatted("note", Paint.harmless(sentence)));
  }

  void printRetry(SuiteCase testCase, CaseRunResult failed) {
    console.say("%-11s %s: %s".formatted("again", name(testCase), Paint.harmless(failed.reason())));
  }

  /**
   * Prints a progress line if one is due. Outside a terminal, does so only if some cases have ended
   * without a line of their own.
   */
  void printProgress(List<CaseReport> done, int cases, Duration elapsed) {
    long ranCount = done.stream().filter(each -> !each.status().isSkipped()).count();
    boolean hasUnreportedCases = ranCount > reportedCaseCount;
    boolean isDue = elapsed.minus(progressPrintedAt).compareTo(PROGRESS_INTERVAL) >= 0;
    if (isDue && (hasUnreportedCases || console.live())) {
      progressPrintedAt = elapsed;
      reportedCaseCount = ranCount;
      long skipped = done.size() - ranCount;
      console.say(
          String.format(
              Locale.ROOT,
              "%,d of %,d cases%s, %s",
              done.size(),
              cases,
              skipped == 0 ? "" : " (" + skipped + " skipped)",
              SuiteReport.formatDuration(elapsed)));
    }
  }

  /**
   * Prints the summary: findings, failures in detail, reasons for skipped cases, and the folder.
   */
  void printSummary(SuiteReport report, Path results, Path folder) {
    printFindings(report);
    List<Section.Card> failures =
        new SuiteDocument(report, results + File.separator).cards(report.casesFailingSuite());
    failures.stream().limit(FAILURE_GROUPS_MAX).forEach(this::printCard);
    if (failures.size() > FAILURE_GROUPS_MAX) {
      console.say(
          (failures.size() - FAILURE_GROUPS_MAX) + " more are in " + folder + "/summary.md");
    }
    printNextSteps(report);
    report.problems().forEach(problem -> console.say("problem: " + Paint.harmless(problem)));
    SkippedCases.abbreviate(SkippedCases.of(report), SKIP_LINES_MAX)
        .forEach(group -> console.say(Paint.harmless(group.describe())));
    report
        .errorPaths()
        .forEach((store, table) ->
            console.say("error paths of %s: %s".formatted(Paint.harmless(store), table.summary())));
    report
        .notTested()
        .forEach((store, entries) ->
            TerminalReport.notTested(
                    "not tested in any case of " + Paint.harmless(store),
                    entries,
                    console.columns())
                .forEach(console::say));
    List<String> weak = report.findingSummary().weakQuarantines();
    console.say(
        "%s: %s: %s; %s; %s"
            .formatted(
                report.request().suite(),
                report.verdict().name(),
                report.formatCounts()
                    + (weak.isEmpty()
                        ? ""
                        : "; quarantines that may hide other bugs: " + String.join(", ", weak)),
                SuiteReport.formatDuration(report.wallTime()),
                folder));
  }

  private void printCard(Section.Card card) {
    console.say("");
    console.say(card.status() + " " + Paint.harmless(card.title()));
    for (Section.Field field : card.fields()) {
      Stream<String> values = field.values().stream().limit(REASONS_MAX);
      String label = "  %-7s ".formatted(field.label());
      switch (field.kind()) {
        case PROSE ->
            TerminalReport.labelled(
                    field.label(), values.map(Paint::harmless).toList(), console.columns())
                .forEach(console::say);
        case TEXT -> values.forEach(it -> console.say(label + Paint.harmless(it)));
        case CODE, RUN -> values.forEach(it -> console.say(label + it));
      }
    }
  }

  private void printFindings(SuiteReport report) {
    FindingText.headline(report.findingSummary())
        .ifPresent(counts -> console.say("\nfindings: " + counts));
    for (TrackedFinding finding : report.findingSummary().findings()) {
      FindingText findingText = new FindingText(finding);
      console.say(
          Paint.harmless(
              "%-8s  %s  %s  %s%s"
                  .formatted(
                      finding.status().label(),
                      finding.fingerprint(),
                      findingText.title(report),
                      findingText.trend(),
                      finding.quarantine().isPresent() ? ", quarantined" : "")));
    }
    report
        .findingSummary()
        .warnings()
        .forEach(warning -> console.say("warning: " + Paint.harmless(warning)));
  }

  private void printNextSteps(SuiteReport report) {
    List<TrackedFinding> open =
        report.findingSummary().findings().stream()
            .filter(it -> !new FindingText(it).nextSteps(report).isEmpty())
            .toList();
    if (open.isEmpty() || report.casesFailingSuite().isEmpty()) {
      return;
    }
    console.say(
        "\nfix these, or add this block under 'quarantine:' in the description or the suite");
    for (TrackedFinding finding : open) {
      Map<String, String> steps = new FindingText(finding).nextSteps(report);
      console.say(
          "  # hides every bug that shows as: " + Paint.harmless(finding.symptom().describe()));
      steps.forEach(
          (label, line) -> console.say((label.equals(Quarantine.KEY) ? "  " : "  # ") + line));
    }
  }

  void printShrinkStart(Symptom symptom, Duration time) {
    console.say(
        "%-11s %s, for at most %s"
            .formatted(
                "shrinking",
                Paint.harmless(symptom.store() + ": " + symptom.describe()),
                SuiteReport.formatDuration(time)));
  }

  void warnNotShrunk(String why) {
    console.complain("warning: cannot shrink that run: " + why);
  }

  private static String name(SuiteCase testCase) {
    return Paint.harmless(testCase.store() + ": " + testCase.title());
  }
}

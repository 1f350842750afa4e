package minos.cli.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import minos.cli.Console;
import minos.report.Paint;
import minos.report.terminal.TerminalReport;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.FailureGroup;
import minos.suite.SuiteCase;
import minos.suite.SuiteReport;
import minos.suite.finding.Symptom;
import minos.suite.finding.TrackedFinding;
import minos.suite.report.FindingText;

/** Prints the progress and the result of a suite. */
final class SuitePrinter {
  private static final Duration EVERY = Duration.ofSeconds(10);
  private static final int BAD_MAX = 20;
  private static final int WHY_MAX = 3;

  private final Console console;
  private Duration printedAt = Duration.ZERO;
  private long printedCount;

  SuitePrinter(Console console) {
    this.console = console;
  }

  /**
   * Prints the result of a case, unless it is quarantined, or was simulated and passed: there are
   * hundreds of those.
   */
  void finished(CaseReport report) {
    boolean quiet =
        switch (report.status()) {
          case PASSED -> report.testCase().isSimulated();
          case UNAVAILABLE, NOT_RUN, QUARANTINED -> true;
          case VIOLATION, MISSED, UNKNOWN, ERROR -> false;
        };
    if (!quiet) {
      printedCount++;
      console.say(
          "%-11s %s%s"
              .formatted(
                  report.status().label(),
                  name(report.testCase()),
                  report.reason().isEmpty() ? "" : ": " + Paint.harmless(report.reason())));
    }
  }

  void retrying(SuiteCase one, CaseRunResult failed) {
    console.say("%-11s %s: %s".formatted("again", name(one), Paint.harmless(failed.reason())));
  }

  /** A log gets a line only if more cases have ended without a line of their own. */
  void progress(List<CaseReport> done, int cases, Duration elapsed) {
    long ranCount = done.stream().filter(each -> !each.status().isLeftOut()).count(); boolean hasChanged = ranCount > printedCount;
    if (elapsed.minus(printedAt).compareTo(EVERY) >= 0 && (hasChanged || console.live())) {
      printedAt = elapsed;
      printedCount = ranCount;
      long skipped = done.size() - ranCount;
      console.say(
          String.format(
              Locale.ROOT,
              "%,d of %,d cases%s, %s",
              done.size(),
              cases,
              skipped == 0 ? "" : " (" + skipped + " skipped)",
              SuiteReport.readable(elapsed)));
    }
  }

  /**
   * Prints the summary: findings, failures in detail, reasons for skipped cases, and the folder.
   */
  void printSummary(SuiteReport report, Path results, Path folder) {
    printFindings(report);
    List<FailureGroup> bad = FailureGroup.of(report.bad());
    for (FailureGroup group : bad.subList(0, Math.min(BAD_MAX, bad.size()))) {
      CaseReport each = group.first();
      console.say("");
      console.say(each.status().label() + " " + name(each.testCase()));
      List<String> reasons = each.why().stream().limit(WHY_MAX).map(Paint::harmless).toList();
      TerminalReport.labelled("why", reasons, console.columns()).forEach(console::say);
      console.say("  repeat  " + each.command());
      each.folder().ifPresent(run -> console.say("  folder  " + results.resolve(run)));
      each.finding()
          .ifPresent(
              found -> console.say("  finding " + found.fingerprint() + " " + found.inWords()));
      group.othersInWords().ifPresent(others -> console.say("  also    " + Paint.harmless(others)));
    }
    if (bad.size() > BAD_MAX) {
      console.say((bad.size() - BAD_MAX) + " more are in " + folder + "/summary.md");
    }
    printNextSteps(report);
    report.findings().forEach(finding -> console.say("problem: " + Paint.harmless(finding)));
    leftOut(report).forEach((why, count) -> console.say("skipped " + count + ": " + why));
    report
        .notTested()
        .forEach((store, limits) ->
            TerminalReport.notTested(
                    "not tested in any case of " + Paint.harmless(store), limits, console.columns())
                .forEach(console::say));
    console.say(
        "%s: %s: %s; %s; %s"
            .formatted(
                report.request().suite(),
                report.verdict().name(),
                report.inWords(),
                SuiteReport.readable(report.wall()),
                folder));
  }

  private void printFindings(SuiteReport report) {
    FindingText.headline(report.tracked())
        .ifPresent(counts -> console.say("\nfindings: " + counts));
    for (TrackedFinding each : report.tracked().findings()) {
      FindingText words = new FindingText(each);
      console.say(
          Paint.harmless(
              "%-8s  %s  %s  %s %s, %s%s"
                  .formatted(
                      each.status().label(),
                      each.fingerprint(),
                      words.title(report),
                      words.picture(),
                      words.rate(),
                      words.commits(),
                      each.quarantine().map(any -> ", quarantined").orElse(""))));
    }
    report
        .tracked()
        .warnings()
        .forEach(warning -> console.say("warning: " + Paint.harmless(warning)));
  }

  private void printNextSteps(SuiteReport report) {
    for (TrackedFinding each : report.tracked().findings()) {
      Map<String, String> steps = new FindingText(each).nextSteps(report);
      if (steps.isEmpty()) {
        continue;
      }
      console.say(
          "\nfix %s, or add its line under 'quarantine:' in the description or the suite"
              .formatted(each.fingerprint()));
      steps.values().forEach(line -> console.say("  " + line));
      if (each.key().isProvisional()) {
        console.say(
            "  that line covers all bugs with this symptom; "
                + (report.tracked().folder().isEmpty()
                    ? "--findings DIR finds the trigger"
                    : "the next suite looks for the trigger again"));
      }
    }
  }

  void shrinking(Symptom symptom, Duration time) {
    console.say(
        "%-11s %s, for at most %s"
            .formatted(
                "shrinking",
                Paint.harmless(symptom.store() + ": " + symptom.inWords()),
                SuiteReport.readable(time)));
  }

  void notShrunk(String why) {
    console.complain("warning: cannot shrink that run: " + why);
  }

  private static Map<String, Integer> leftOut(SuiteReport report) {
    Map<String, Integer> reasons = new TreeMap<>();
    report.leftOut().forEach(each -> reasons.merge(Paint.harmless(each.reason()), 1, Integer::sum));
    return reasons;
  }

  private static String name(SuiteCase one) {
    return Paint.harmless(one.store() + ": " + one.title());
  }
}

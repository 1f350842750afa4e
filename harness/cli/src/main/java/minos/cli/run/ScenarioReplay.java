package minos.cli.run;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import minos.check.Validity;
import minos.cli.Console;
import minos.cli.ConsoleRuns;
import minos.cli.ExitCode;
import minos.execution.RunRequest;
import minos.hunt.ConfidenceInterval;
import minos.outcome.Finding;
import minos.report.Paint;
import minos.report.terminal.TerminalReport;
import minos.report.terminal.VerdictLine;
import minos.results.Scenario;
import minos.run.series.TestRunner;
import minos.time.Durations;
import minos.untested.NotTested;
import minos.untested.NotTestedText;

/**
 * Repeats a shrunk scenario often enough to decide whether its bug is fixed, and explains the
 * result.
 */
record ScenarioReplay(Console console, Scenario scenario) {
  private static final int RUNS_MIN = 10;
  private static final int RUNS_MAX = 100;

  /** Repeats the scenario, prints the result, and returns the exit code. */
  int run(RunRequest firstRequest, Optional<Integer> requestedRuns) throws Exception {
    int plannedRuns = requestedRuns.orElseGet(this::requiredRuns);
    scenario.description().forEach(line -> console.say("  " + Paint.harmless(line)));
    // Spare runs make up for unknown verdicts, which would make git bisect skip the commit.
    int spareRuns = requestedRuns.isEmpty() ? plannedRuns / 4 : 0;

    List<Validity> verdicts = new ArrayList<>();
    List<List<Finding>> findingsByFailedRun = new ArrayList<>();
    List<List<NotTested>> notTested = new ArrayList<>();
    AtomicBoolean isDecided = new AtomicBoolean();
    new ConsoleRuns(console, new TestRunner())
        .withNextSeeds(
            firstRequest,
            plannedRuns + spareRuns,
            (number, report, nanos) -> {
              Validity validity = report.outcome().validity();
              if (isDecided.get() && validity != Validity.INVALID) {
                return false; // a spare run that was cut short
              }
              console.say(
                  "%3d of %d  %-16s %s"
                      .formatted(
                          verdicts.size() + 1,
                          Math.max(plannedRuns, verdicts.size() + 1),
                          validity == Validity.VALID ? "valid" : VerdictLine.verdict(report),
                          Durations.readable(nanos)));
              // Print one report per kind of verdict.
              if (validity != Validity.VALID && !verdicts.contains(validity)) {
                console.print(
                    TerminalReport.brief(report, console.columns(), /* isRepeatable= */ true));
              }
              verdicts.add(validity);
              if (!report.outcome().findings().isEmpty()) {
                findingsByFailedRun.add(report.outcome().distinctFindings());
              }
              notTested.add(report.finished().coverage().notTested());
              // Stop once the finding has reproduced: further runs serve only to confirm a fix.
              boolean hasReproduced =
                  requestedRuns.isEmpty()
                      && verdicts.size() >= RUNS_MIN
                      && findingsByFailedRun.stream()
                          .flatMap(List::stream)
                          .anyMatch(this::isRecordedFinding);
              int conclusiveRuns =
                  Collections.frequency(verdicts, Validity.VALID) + findingsByFailedRun.size();
              isDecided.compareAndSet(false, hasReproduced || conclusiveRuns == plannedRuns);
              return !isDecided.get();
            });
    printResult(verdicts, findingsByFailedRun, notTested);
    int requiredPasses = findingsByFailedRun.isEmpty() ? plannedRuns : verdicts.size();
    return ExitCode.of(validity(verdicts, requiredPasses));
  }

  private void printResult(
      List<Validity> verdicts,
      List<List<Finding>> findingsByFailedRun,
      List<List<NotTested>> notTested) {
    if (findingsByFailedRun.isEmpty()) {
      NotTestedText.briefLines(NotTested.commonTo(notTested), "the report of a run")
          .forEach(line -> console.say("  not tested  " + Paint.harmless(line)));
    }
    console.say(
        summary(
            findingsByFailedRun.size(),
            Collections.frequency(verdicts, Validity.VALID),
            verdicts.size()));
    List<Finding> findings = findingsByFailedRun.stream().flatMap(List::stream).toList();
    if (findings.stream().noneMatch(this::isRecordedFinding)) {
      findings.stream()
          .map(Finding::title)
          .distinct()
          .forEach(
              title -> console.say("but it is not the recorded finding: " + Paint.harmless(title)));
    }
  }

  /** Whether this is the finding that the scenario reproduces; true if the scenario names none. */
  private boolean isRecordedFinding(Finding finding) {
    return scenario
        .finding()
        .map(recorded ->
            recorded.equals(finding.fingerprint())
                || recorded.equals(finding.symptomClass().fingerprint()))
        .orElse(true);
  }

  /**
   * A fix is confirmed only if the planned number of runs passed, and the scenario has failed
   * before.
   */
  Validity validity(List<Validity> verdicts, int planned) {
    if (verdicts.contains(Validity.INVALID)) {
      return Validity.INVALID;
    }
    boolean canConfirm =
        Collections.frequency(verdicts, Validity.VALID) >= planned && scenario.failedRuns() > 0;
    return canConfirm ? Validity.VALID : Validity.UNKNOWN;
  }

  /** The lower confidence bound of the recorded failure rate. */
  private double minFailureRate() {
    return ConfidenceInterval.of(scenario.failedRuns(), scenario.runs()).low();
  }

  /** How many runs must pass to confirm a fix, given the recorded failure rate. */
  int requiredRuns() {
    return minFailureRate() == 0
        ? RUNS_MIN
        : Math.clamp(
            ConfidenceInterval.of(scenario.failedRuns(), scenario.runs())
                .missesToRuleOut(Scenario.FALSE_CONFIRMATION_RISK),
            RUNS_MIN,
            RUNS_MAX);
  }

  String summary(int failed, int valid, int runs) {
    String counts =
        "failed %d of %d before, %d of %d now"
            .formatted(scenario.failedRuns(), scenario.runs(), failed, runs);
    if (failed > 0) {
      return counts + ": the failure is still there";
    }
    String unknownNote =
        valid == runs ? "" : "; %d ended as unknown, and prove nothing".formatted(runs - valid);
    if (scenario.failedRuns() == 0 || valid == 0) {
      return counts + ": that says nothing about a fix" + unknownNote;
    }
    double chanceAllPass = Math.pow(1 - minFailureRate(), valid);
    BigDecimal percentRoundedUp =
        new BigDecimal(100 * chanceAllPass)
            .round(new MathContext(1, RoundingMode.UP))
            .max(new BigDecimal("0.01"));
    return String.format(
        Locale.ROOT,
        "%s: if the bug were still there, %d runs would pass with a chance of at most %s %%%s",
        counts,
        valid,
        percentRoundedUp.toPlainString(),
        unknownNote);
  }
}

package minos.cli.run;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import minos.check.Validity;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.execution.RunRequest;
import minos.outcome.Finding;
import minos.report.Paint;
import minos.results.ConfirmationRule;
import minos.results.ConfirmingRuns;
import minos.results.Scenario;
import minos.run.Test;
import minos.run.WorkloadSettings;
import minos.run.series.Footprint;
import minos.scenario.AcceptedFindings;
import minos.scenario.ScheduleSizeText;
import minos.shrink.RecordedSchedules;
import minos.untested.NotTested;
import minos.untested.NotTestedText;

/**
 * Repeats a shrunk scenario often enough to decide whether its bug is fixed, and explains the
 * result.
 */
record ScenarioReplay(Console console, Scenario scenario, ConfirmingRuns confirming) {
  /** For a scenario that has never failed again, and so has no rate. */
  private static final int UNMEASURED_RUNS = 10;

  private static final int RUNS_UNDER_LOAD = 4;

  /** Repeats the scenario, prints the result, and returns the exit code. */
  int run(RunRequest first, Optional<Integer> requestedRuns) throws Exception {
    ToIntFunction<ReplayRuns.Tally> passesNeeded =
        soFar -> requestedRuns.orElseGet(() -> requiredRuns(soFar));
    scenario.description().forEach(line -> console.say("  " + Paint.harmless(line)));

    Test test = withAllRecordedOperations(first.test()).withTime(confirming.time());
    ReplayRuns.Tally tally = perform(first.with(test), passesNeeded, requestedRuns);
    Validity validity = validity(tally, passesNeeded.applyAsInt(tally));
    printResult(tally, test.clients().workload());
    if (validity != Validity.VALID || !confirming.rule().isConfirmedBy(tally.passed)) {
      return ExitCode.of(validity);
    }
    if (test.clients().ops().isPresent() && !test.isSimulated()) {
      if (requestedRuns.isPresent()) {
        console.say("recorded operations alone confirm no fix; replay without --times");
        return ExitCode.VALID;
      }
      validity = tryUnderLoad(first);
    }
    if (validity == Validity.VALID) {
      console.say("fixed");
    }
    return ExitCode.of(validity);
  }

  private Validity tryUnderLoad(RunRequest recorded) throws Exception {
    console.say("recorded operations can pass with half a fix, so a load now takes their place");
    ReplayRuns.Tally tally =
        perform(
            recorded.with(RecordedSchedules.underLoad(recorded.test())),
            any -> RUNS_UNDER_LOAD,
            /* requestedRuns= */ Optional.empty());
    console.say(
        "under load, %d of %d runs failed, and %d passed"
            .formatted(tally.failures.size(), tally.runs(), tally.passed.runs()));
    return validity(tally, RUNS_UNDER_LOAD);
  }

  private ReplayRuns.Tally perform(
      RunRequest first,
      ToIntFunction<ReplayRuns.Tally> passesNeeded,
      Optional<Integer> requestedRuns)
      throws Exception {
    Test test = first.test();
    AcceptedFindings others =
        AcceptedFindings.of(first.system()).without(scenario.measured().causes());
    // Without its causes, a scenario of an earlier version knows its bug only by the symptom.
    Predicate<Finding> isAccepted =
        it ->
            others.entryFor(it, test.clients().workload()).isPresent()
                && !(scenario.measured().causes().isEmpty() && isRecordedFinding(it));
    // A rate needs runs that are alike, and recorded operations end by themselves.
    boolean keepsTime = requestedRuns.isPresent() || test.clients().ops().isPresent();
    IntFunction<Test> tests =
        number -> keepsTime ? test : test.withTime(ConfirmingRuns.timeOfRun(number, test.time()));
    return ReplayRuns.perform(
        console,
        new ReplayRuns.Plan(
            number -> first.with(tests.apply(number).withSeed(scenario.seedOfRun(number))),
            Footprint.of(test, first.system()),
            passesNeeded,
            soFar -> requestedRuns.orElseGet(soFar.passed::runsMax),
            /* endsAtFailure= */ requestedRuns.isEmpty(),
            isAccepted,
            scenario.measured().beside(),
            keepsTime ? Optional.empty() : drawnRun(first)));
  }

  private Optional<ReplayRuns.DrawnRun> drawnRun(RunRequest first) {
    String workload = first.test().clients().workload();
    return ConfirmingRuns.withDrawnFaults(first.test())
        .map(test -> new ReplayRuns.DrawnRun(first.with(test), it -> isSameBug(it, workload)));
  }

  private boolean isSameBug(Finding finding, String workload) {
    return isRecordedFinding(finding)
        || scenario.measured().causes().contains(finding.identity(workload).fingerprint());
  }

  /** A scenario of an earlier version has no minimum, but its recorded operations tell one. */
  static Test withAllRecordedOperations(Test test) {
    WorkloadSettings settings = test.clients().settings();
    int recorded = test.clients().ops().map(it -> it.load().size()).orElse(0);
    return test.isSimulated() || settings.minOperations() > 0
        ? test
        : test.with(test.clients().with(settings.withMinOperations(recorded)));
  }

  private void printResult(ReplayRuns.Tally tally, String workload) {
    if (tally.failures.isEmpty()) {
      NotTestedText.briefLines(NotTested.commonTo(tally.notTested), "the report of a run")
          .forEach(line -> console.say("  not tested  " + Paint.harmless(line)));
    }
    console.say(summary(tally));
    List<Finding> findings = tally.failures.stream().flatMap(List::stream).toList();
    if (findings.stream().noneMatch(it -> isSameBug(it, workload))) {
      findings.stream()
          .map(Finding::title)
          .distinct()
          .forEach(title -> console.say("it now shows as: " + Paint.harmless(title)));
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

  /** A fix is confirmed only if enough runs passed, and the scenario has failed before. */
  Validity validity(ReplayRuns.Tally tally, int passesNeeded) {
    if (tally.hasViolation()) {
      return Validity.INVALID;
    }
    boolean canConfirm =
        tally.failures.isEmpty()
            && tally.passed.runs() >= passesNeeded
            && scenario.failedRuns() > 0;
    return canConfirm ? Validity.VALID : Validity.UNKNOWN;
  }

  /** How many runs must pass to confirm a fix, if they have as many rounds as those so far. */
  int requiredRuns(ReplayRuns.Tally soFar) {
    if (scenario.failedRuns() == 0) {
      return UNMEASURED_RUNS;
    }
    return (int) Math.min(confirming.passesNeeded(soFar.passed), ConfirmationRule.PASSES_MAX);
  }

  String summary(ReplayRuns.Tally tally) {
    int failed = tally.failures.size();
    int valid = tally.passed.runs();
    int runs = tally.runs();
    String counts =
        "failed %d of %d before, %d of %d now"
            .formatted(scenario.failedRuns(), scenario.runs(), failed, runs);
    if (failed > 0) {
      return counts + ": the failure is still there";
    }
    String unknownNote =
        valid == runs
            ? ""
            : "; %d ended as unknown or do not count, and prove nothing".formatted(runs - valid);
    if (scenario.failedRuns() == 0 || valid == 0) {
      return counts + ": that says nothing about a fix" + unknownNote;
    }
    BigDecimal percentRoundedUp =
        new BigDecimal(100 * confirming.rule().chanceOfPassing(tally.passed))
            .round(new MathContext(1, RoundingMode.UP))
            .max(new BigDecimal("0.01"));
    return String.format(
        Locale.ROOT,
        "%s: if the bug were still there, %s%s would pass with a chance of at most %s %%%s",
        counts,
        ScheduleSizeText.pluralize(valid, "run"),
        tally.passed.rounds() > valid ? " with " + tally.passed.rounds() + " rounds" : "",
        percentRoundedUp.toPlainString(),
        unknownNote);
  }
}

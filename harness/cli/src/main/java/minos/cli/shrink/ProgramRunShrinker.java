package minos.cli.shrink;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.cli.Console;
import minos.cli.ConsoleTestRun;
import minos.cli.ExitCode;
import minos.cli.options.ResultsOption;
import minos.cluster.SystemUnderTest;
import minos.execution.TemporaryResultsFolder;
import minos.local.ShellText;
import minos.outcome.Finding;
import minos.report.Paint;
import minos.report.file.RunReportWriter;
import minos.report.terminal.TerminalReport;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RecordedRun;
import minos.results.Scenario;
import minos.run.Workload;
import minos.scenario.RecordedFailure;
import minos.shrink.FailedRun;
import minos.shrink.RealTrials;
import minos.shrink.ShrinkDeadline;
import minos.text.MinosCommandName;

/** Shrinks a run of the user's programs, in processes or containers. */
record ProgramRunShrinker(Console console, ShrinkDeadline deadline, ResultsOption results) {

  /** Shrinks the run's first finding, and returns the exit code. */
  int run(RecordedRun recorded, Workload workload, SystemUnderTest system)
      throws FileAccessException {
    List<Finding> findings = RecordedFailure.recheckFindings(recorded, workload, deadline);
    if (findings.isEmpty()) {
      console.complain(
          recorded.folder().path() + " has no violation, so there is nothing to shrink");
      return ExitCode.UNKNOWN;
    }
    return shrink(recorded, RecordedFailure.of(recorded, findings.getFirst(), workload, system));
  }

  private int shrink(RecordedRun recorded, RecordedFailure failure) throws FileAccessException {
    Finding targetFinding = failure.targetFinding();
    ShrinkProgress progress = new ShrinkProgress(console, deadline);
    progress.printHeader(
        failure.originalRun(),
        RecordedFailure.parallelism(failure.run().system(), failure.run().test()));
    progress.printLine(
        "each smaller run must still show the " + Paint.harmless(targetFinding.title()));
    try (TemporaryResultsFolder tempFolder = TemporaryResultsFolder.create()) {

      ConsoleTestRun.handleCtrlC(
          progress.status(),
          "the smallest run that has failed is kept",
          deadline::expireNow,
          /* abort= */ () -> {});
      RecordedFailure.ShrinkOutcome outcome =
          failure.shrink(/* suiteSymptom= */ Optional.empty(), tempFolder, deadline, progress);
      RealTrials.Result<Optional<FinishedRun>> result = outcome.result();
      progress.printSummary(
          result.smallest().schedule(), outcome.runCount(), outcome.triedAllCandidates());
      if (result.repeats() > 0) {
        progress.printLine(
            "repeated, it failed in %d of %d runs"
                .formatted(result.failedRepeats(), result.repeats()));
      }
      progress.printLine("");
      reportOtherFindings(outcome.otherFindingRuns(), tempFolder, recorded.folder().path());
      Optional<FinishedRun> smallerFailedRun = result.smallest().recording();
      if (smallerFailedRun.isEmpty()) {
        console.complain(
            "%s remains the smallest run that has failed".formatted(recorded.folder().path()));
        return ExitCode.UNKNOWN;
      }
      results.prepareFolder(console);
      String shrinkNote = shrinkNote(recorded.folder().path(), failure.originalRun(), result);
      FinishedRun savedRun =
          tempFolder.moveToResults(smallerFailedRun.get(), shrinkNote, results.folder());
      new ConsoleTestRun(console).report(savedRun);
      saveScenario(savedRun, targetFinding, outcome);
      return ExitCode.INVALID;
    }
  }

  /** Saves and reports a run for each finding that appeared besides the one being shrunk. */
  private void reportOtherFindings(
      Map<String, FinishedRun> runsByFindingTitle, TemporaryResultsFolder tempFolder, Path original)
      throws FileAccessException {
    for (Map.Entry<String, FinishedRun> other : runsByFindingTitle.entrySet()) {
      results.prepareFolder(console);
      FinishedRun savedRun =
          tempFolder.moveToResults(
              other.getValue(), "Found while shrinking " + original + ".", results.folder());
      console.say("Another finding, the " + Paint.harmless(other.getKey()));
      console.print(
          TerminalReport.brief(
              RunReportWriter.write(savedRun), console.columns(), /* isRepeatable= */ true));
      console.say("");
    }
  }

  private void saveScenario(
      FinishedRun savedRun, Finding targetFinding, RecordedFailure.ShrinkOutcome outcome)
      throws FileAccessException {
    RealTrials.Result<?> result = outcome.result();
    Optional<String> fingerprint =
        targetFinding.hasSpecificSignature()
            ? Optional.of(targetFinding.fingerprint())
            : Optional.empty();
    Scenario scenario = outcome.scenario(fingerprint).orElseThrow();
    savedRun.folder().write(Scenario.FILE, scenario.toJson());
    console.say("");
    console.say(
        "The scenario%s:"
            .formatted(
                result.repeats() == 0
                    ? ""
                    : ", which failed in %d of %d runs"
                        .formatted(result.failedRepeats(), result.repeats())));
    scenario.description().forEach(line -> console.say("  " + line));
    boolean followsLeader =
        result.smallest().schedule().faults().stream().anyMatch(it -> it.leader().isPresent());
    if (followsLeader) {
      console.say("The faults follow the leader, so a replay may hit other nodes than these.");
    }
    if (result.failedRepeats() == 0) {
      console.say(
          "It has not failed again, so it is not yet a usable regression test; shrink with a larger"
              + " --budget.");
      return;
    }
    console.say("Keep it as a regression test, and confirm a fix with it:");
    console.say(
        "  %s replay %s"
            .formatted(
                MinosCommandName.get(),
                ShellText.quote(savedRun.folder().path().resolve(Scenario.FILE).toString())));
  }

  /** Names the original run, and gives the failure rate, since the shrunk run may be flaky. */
  private static String shrinkNote(
      Path original, FailedRun<?> originalRun, RealTrials.Result<?> result) {
    String origin = ScheduleSizeText.shrunkFrom(original, originalRun.schedule());
    return result.repeats() == 0
        ? origin
        : "%s Repeated, it failed in %d of %d runs."
            .formatted(origin, result.failedRepeats(), result.repeats());
  }
}

package minos.cli.shrink;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import minos.check.Checker;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cli.Console;
import minos.cli.ConsoleTestRun;
import minos.cli.ExitCode;
import minos.cli.options.ResultsOption;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.execution.TemporaryResultsFolder;
import minos.fault.schedule.ScriptText;
import minos.local.ShellText;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.report.Paint;
import minos.report.file.RunReportWriter;
import minos.report.terminal.TerminalReport;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RecordedRun;
import minos.results.Scenario;
import minos.results.VerdictJson;
import minos.run.RunChecker;
import minos.run.RunnableTest;
import minos.run.Test;
import minos.run.TimedCheck;
import minos.run.Workload;
import minos.shrink.FailedRun;
import minos.shrink.RealTrials;
import minos.shrink.RunSchedule;
import minos.shrink.ShrinkDeadline;
import minos.shrink.Shrinker;
import minos.text.MinosCommandName;

/** Shrinks a run of the user's programs, in processes or containers. */
record ProgramRunShrink(Console console, ShrinkDeadline deadline, ResultsOption results) {

  /** Returns the exit code. */
  int run(RecordedRun recorded, Workload workload, SystemUnderTest system)
      throws FileAccessException {
    Test test = recorded.testAsFarAsRun();
    Verdict verdict = check(recorded, RunChecker.of(workload, test.workloadOptions()));
    List<Finding> findings =
        VerdictJson.ofRun(recorded.folder())
            .orElse(Outcome.EMPTY)
            .withHistory(verdict, recorded.history().operations())
            .distinctFindings();
    if (findings.isEmpty()
        && VerdictJson.validity(recorded.folder()).equals(Optional.of(Validity.INVALID))) {
      // The check has had less time here than in the run.
      findings =
          List.of(Finding.of(RunCheck.HISTORY, true, VerdictJson.reasons(recorded.folder())));
    }
    if (findings.isEmpty()) {
      console.complain(
          recorded.folder().path() + " has no violation, so there is nothing to shrink");
      return ExitCode.UNKNOWN;
    }
    Finding wanted = findings.getFirst();
    FailedRun<Optional<FinishedRun>> whole =
        new FailedRun<>(
            RunSchedule.of(recorded.info().testAsRun(), recorded.history(), recorded.faults(), true)
                .byRole(system),
            recorded.history(),
            ShrinkCandidateRun.contradiction(wanted),
            ShrinkCandidateRun.moments(wanted, VerdictJson.wrongBallastNanos(recorded.folder())),
            ShrinkCandidateRun.mishaps(recorded.folder(), test),
            Optional.empty());
    return shrink(recorded, whole, wanted, new RunnableTest(test, workload, system));
  }

  private int shrink(
      RecordedRun recorded,
      FailedRun<Optional<FinishedRun>> whole,
      Finding wanted,
      RunnableTest run)
      throws FileAccessException {
    SystemUnderTest system = run.system();
    ShrinkProgress progress = new ShrinkProgress(console, deadline);
    int together = together(system, run.test().deployment().world());
    progress.begin(whole, together);
    progress.say("keeping the " + Paint.harmless(wanted.title()));
    try (TemporaryResultsFolder files = TemporaryResultsFolder.create()) {
      ShrinkCandidateRun.Setting setting =
          new ShrinkCandidateRun.Setting(
              run.test(), run.workload(), system, files, wanted, new ConcurrentSkipListMap<>());
      ConsoleTestRun.onInterrupt(
          progress.status(),
          "the smallest run that has failed is kept",
          deadline::bringForward,
          () -> {});
      RealTrials<Optional<FinishedRun>> trials =
          new RealTrials<>(
              whole,
              !system.clientsSwitchNodes(),
              together,
              deadline,
              schedule -> new ShrinkCandidateRun(setting, schedule),
              progress);
      boolean fixedNodes = system.definedNodes().isPresent() || system.roles().areNamed();
      RunSchedule unused =
          new Shrinker(
                  whole.schedule(), trials, false, fixedNodes, (what, before, after, runs) -> {})
              .run();
      boolean isComplete = !trials.isOver();
      RealTrials.Result<Optional<FinishedRun>> result = trials.result();
      progress.end(result.smallest().schedule(), trials.count(), isComplete);
      if (result.repeats() > 0) {
        progress.say(
            "repeated, it failed in %d of %d runs"
                .formatted(result.failedRepeats(), result.repeats()));
      }
      progress.say("");
      reportOthers(setting, recorded.folder().path());
      Optional<FinishedRun> smallest = result.smallest().recording();
      if (smallest.isEmpty()) {
        console.complain(
            "%s remains the smallest run that has failed".formatted(recorded.folder().path()));
        return ExitCode.UNKNOWN;
      }
      results.prepare(console);
      String how = how(recorded.folder().path(), whole, result);
      FinishedRun kept = files.keep(smallest.get(), how, results.folder());
      new ConsoleTestRun(console).report(kept);
      keepScenario(kept, wanted, result);
      return ExitCode.INVALID;
    }
  }

  /** Keeps a run for each other finding that a smaller schedule has had instead. */
  private void reportOthers(ShrinkCandidateRun.Setting setting, Path original)
      throws FileAccessException {
    for (Map.Entry<String, FinishedRun> other : setting.others().entrySet()) {
      results.prepare(console);
      FinishedRun kept =
          setting
              .files()
              .keep(other.getValue(), "Found while shrinking " + original + ".", results.folder());
      console.say("Another finding, the " + Paint.harmless(other.getKey()));
      console.print(TerminalReport.brief(RunReportWriter.write(kept), console.columns(), true));
      console.say("");
    }
  }

  private void keepScenario(FinishedRun kept, Finding wanted, RealTrials.Result<?> result)
      throws FileAccessException {
    Test test = kept.info().test();
    List<String> story =
        test.faults().script().map(ScriptText::of).orElse(List.of("no fault is needed"));
    kept.folder()
        .write(
            Scenario.FILE,
            new Scenario(
                    story,
                    test,
                    result.failedRepeats(),
                    result.repeats(),
                    Optional.of(wanted.fingerprint()).filter(any -> wanted.isIdentified()))
                .toJson());
    console.say("");
    console.say(
        "The scenario%s:"
            .formatted(
                result.repeats() == 0
                    ? ""
                    : ", which failed in %d of %d runs"
                        .formatted(result.failedRepeats(), result.repeats())));
    story.forEach(line -> console.say("  " + line));
    if (result.smallest().schedule().faults().stream().anyMatch(it -> it.leader().isPresent())) {
      console.say("The names stand for roles, which other nodes may have in a run.");
    }
    if (result.failedRepeats() == 0) {
      console.say(
          "It has not failed again, so it is no regression test yet; shrink with a larger"
              + " --budget.");
      return;
    }
    console.say("Keep it as a regression test, and confirm a fix with it:");
    console.say(
        "  %s replay %s"
            .formatted(
                MinosCommandName.get(),
                ShellText.word(kept.folder().path().resolve(Scenario.FILE).toString())));
  }

  /**
   * Describes how the run was shrunk and how often it fails, since it may pass when it is repeated.
   */
  private static String how(Path original, FailedRun<?> whole, RealTrials.Result<?> result) {
    String from = ScheduleSizeText.shrunkFrom(original, whole.schedule());
    return result.repeats() == 0
        ? from
        : "%s Repeated, it failed in %d of %d runs."
            .formatted(from, result.failedRepeats(), result.repeats());
  }

  /**
   * The number of runs at a time: one per core in containers, and two per core outside, since
   * programs mostly wait; always 1 if the system allows only one.
   */
  private static int together(SystemUnderTest system, World world) {
    int cores = Runtime.getRuntime().availableProcessors();
    if (!system.runsSideBySide(world)) {
      return 1;
    }
    return world.runsImages() ? cores : 2 * cores;
  }

  /** Finds the contradiction again, since the files of the run only name its operations. */
  private Verdict check(RecordedRun recorded, Checker checker) {
    Duration half = Duration.ofNanos(deadline.budgetNanos() / 2);
    Limits limits = new Limits(half, Limits.DEFAULT.memoryBytes());
    return new TimedCheck(limits).check(recorded.history(), checker).verdict();
  }
}

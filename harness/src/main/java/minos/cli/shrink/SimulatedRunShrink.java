package minos.cli.shrink;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import minos.cli.Console;
import minos.cli.ConsoleTestRun;
import minos.cli.ExitCode;
import minos.cli.options.ResultsOption;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.hunt.BugDetector;
import minos.report.Paint;
import minos.report.file.RunReportWriter;
import minos.report.terminal.TerminalReport;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RecordedRun;
import minos.run.RunnableTest;
import minos.run.Test;
import minos.run.Workload;
import minos.shrink.FailureReproducer;
import minos.shrink.RunSchedule;
import minos.shrink.ShrinkDeadline;
import minos.shrink.Shrinker;
import minos.shrink.SimulatedTrials;
import minos.time.Durations;

/** Shrinks a simulated run, whose failure can be repeated exactly. */
record SimulatedRunShrink(Console console, ShrinkDeadline deadline, ResultsOption results) {

  /** Returns the exit code. */
  int run(RecordedRun recorded, Workload workload, SystemUnderTest system)
      throws FileAccessException, ClusterFailed {

    Optional<FailureReproducer.Reproduction> found =
        FailureReproducer.reproduce(
            recorded.info().testAsRun(),
            recorded.history(),
            recorded.faults(),
            workload,
            system,
            deadline::isOver);
    if (found.isEmpty()) {
      console.complain(
          recorded.folder().path()
              + (deadline.isOver()
                  ? ": the run could not be repeated within --budget "
                      + Durations.label(Duration.ofNanos(deadline.budgetNanos()))
                      + "; allow more time"
                  : ": the run does not fail when it is repeated, so there is nothing to shrink"));
      return ExitCode.UNKNOWN;
    }
    RunSchedule least = smallest(found.get());
    FailureReproducer failing = found.get().failing();
    Path original = recorded.folder().path();
    RunnableTest pattern = new RunnableTest(recorded.info().test(), workload, system);
    results.prepare(console);
    // These come first, so that the smallest run is the latest one.
    for (var other : failing.others().entrySet()) {
      FinishedRun kept =
          new RunExecution(
                  request(pattern, other.getValue().schedule(), other.getValue().detector()),
                  RunListener.NONE)
              .execute()
              .shrunk("Found while shrinking " + original + ".");
      console.say("Another finding, the " + Paint.harmless(other.getKey()));
      console.print(TerminalReport.brief(RunReportWriter.write(kept), console.columns(), true));
      console.say("");
    }
    ConsoleTestRun smallest = new ConsoleTestRun(console);
    FinishedRun finished =
        smallest
            .executeWithoutReport(request(pattern, least, failing.detector()))
            .shrunk(ScheduleSizeText.shrunkFrom(original, found.get().schedule()));
    smallest.report(finished);
    return ExitCode.of(finished.outcome().validity());
  }

  private RunRequest request(RunnableTest pattern, RunSchedule schedule, BugDetector detector) {
    Test test = schedule.toTest(pattern.test()).checkingNodes(detector != BugDetector.HISTORY);
    return RunRequest.of(test, pattern.workload(), pattern.system(), results.folder());
  }

  private RunSchedule smallest(FailureReproducer.Reproduction found) {
    RunSchedule whole = found.schedule();
    FailureReproducer failing = found.failing();
    failureMessage(found).ifPresent(console::say);
    console.say(ScheduleSizeText.of(whole));
    failing.wanted().ifPresent(it -> console.say("keeping the " + Paint.harmless(it.title())));
    ShrinkProgress progress = new ShrinkProgress(console, deadline);
    Shrinker shrinker =
        new Shrinker(
            whole,
            new SimulatedTrials(
                failing, deadline::isOver, Runtime.getRuntime().availableProcessors()),
            failing.system().tellsWhoLeads(),
            false,
            (what, before, after, trials) ->
                console.say(
                    "%8s  %-13s  %s"
                        .formatted(progress.elapsed(), what, ScheduleSizeText.of(after))));
    RunSchedule least = shrinker.run();
    progress.end(least, shrinker.trials(), !deadline.isOver());
    console.say("");
    return least;
  }

  /** Names the failure that is being reproduced, unless it is a violation in the history. */
  private static Optional<String> failureMessage(FailureReproducer.Reproduction found) {
    return switch (found.failing().detector()) {
      case HISTORY -> Optional.empty();
      case INVARIANT -> Optional.of(unseenFailure("the nodes violated their protocol", found));
      case NODE -> Optional.of(unseenFailure("a node stopped itself", found));
      case LIVENESS -> Optional.of(unseenFailure("the nodes did not recover", found));
    };
  }

  private static String unseenFailure(String wrong, FailureReproducer.Reproduction found) {
    return "clients saw no violation, but %s (%s); looking for the smallest run in which that happens"
        .formatted(wrong, found.title());
  }
}

package minos.cli.shrink;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.cli.Console;
import minos.cli.ConsoleTestRun;
import minos.cli.ExitCode;
import minos.cli.options.ResultsOption;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.hunt.BugDetector;
import minos.report.Paint;
import minos.report.file.RunReportWriter;
import minos.report.run.RunReport;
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
record SimulatedRunShrinker(Console console, ShrinkDeadline deadline, ResultsOption results) {
  private static final int EXTRA_SEED_COUNT = 10;

  /** Shrinks the run, and returns the exit code. */
  int run(RecordedRun recorded, Workload workload, SystemUnderTest system)
      throws FileAccessException, ClusterFailed {

    Optional<FailureReproducer.Reproduction> reproduction = reproduce(recorded, workload, system);
    if (reproduction.isEmpty()) {
      console.complain(
          recorded.folder().path()
              + (deadline.hasExpired()
                  ? ": the run could not be repeated within --budget "
                      + Durations.label(Duration.ofNanos(deadline.budgetNanos()))
                      + "; allow more time"
                  : ": the run does not fail when it is repeated, so there is nothing to shrink"));
      return ExitCode.UNKNOWN;
    }
    RunSchedule smallestSchedule = shrink(reproduction.get());
    FailureReproducer reproducer = reproduction.get().reproducer();
    Path originalFolder = recorded.folder().path();
    RunnableTest baseTest = new RunnableTest(recorded.info().test(), workload, system);
    results.prepareFolder(console);
    // Shrinking may have met other failures. Save their runs first, so that the run name "latest"
    // refers to the smallest run.
    for (var otherFailure : reproducer.otherFailures().entrySet()) {
      FinishedRun savedRun =
          new RunExecution(
                  request(
                      baseTest,
                      otherFailure.getValue().schedule(),
                      otherFailure.getValue().detector()),
                  RunListener.NONE)
              .execute()
              .markAsShrunk("Found while shrinking " + originalFolder + ".");
      console.say("Another finding, the " + Paint.harmless(otherFailure.getKey()));
      console.print(
          TerminalReport.brief(
              RunReportWriter.write(savedRun), console.columns(), /* isRepeatable= */ true));
      console.say("");
    }
    ConsoleTestRun consoleRun = new ConsoleTestRun(console);
    FinishedRun finished =
        consoleRun
            .executeWithoutReport(request(baseTest, smallestSchedule, reproducer.detector()))
            .markAsShrunk(
                ScheduleSizeText.shrunkFrom(originalFolder, reproduction.get().schedule()));
    consoleRun.report(finished);
    return ExitCode.of(finished.outcome().validity());
  }

  /**
   * Reproduces the recorded failure. The faults of {@code --fault-schedule dense} replay only
   * approximately, so if such a run has a counterexample, further seeds are tried until one shows a
   * violation in the history.
   */
  private Optional<FailureReproducer.Reproduction> reproduce(
      RecordedRun recorded, Workload workload, SystemUnderTest system) throws FileAccessException {
    Test test = recorded.info().testWithActualTime();
    History history = recorded.history();
    List<FaultScript.Entry> faults = recorded.faults();
    LongFunction<Optional<FailureReproducer.Reproduction>> reproduceAtSeedOffset =
        offset ->
            FailureReproducer.reproduce(
                test.withSeed(test.seed() + offset),
                history,
                faults,
                workload,
                system,
                deadline::hasExpired);
    Optional<FailureReproducer.Reproduction> withRecordedSeed = reproduceAtSeedOffset.apply(0);
    boolean triesExtraSeeds =
        test.faults().timing().isDense()
            && Files.exists(recorded.folder().path().resolve(RunReport.COUNTEREXAMPLE_FILE));
    if (!triesExtraSeeds) {
      return withRecordedSeed;
    }
    return Stream.concat(
            Stream.of(withRecordedSeed),
            LongStream.rangeClosed(1, EXTRA_SEED_COUNT).mapToObj(reproduceAtSeedOffset))
        .flatMap(Optional::stream)
        .filter(it -> it.reproducer().detector() == BugDetector.HISTORY)
        .findFirst()
        .or(() -> withRecordedSeed);
  }

  private RunRequest request(RunnableTest baseTest, RunSchedule schedule, BugDetector detector) {
    // If clients cannot see the bug, only a failure inside the nodes makes the run invalid.
    boolean needsNodeChecks = detector != BugDetector.HISTORY;
    Test test = schedule.toTest(baseTest.test()).withNodeChecks(needsNodeChecks);
    return RunRequest.of(test, baseTest.workload(), baseTest.system(), results.folder());
  }

  private RunSchedule shrink(FailureReproducer.Reproduction reproduction) {
    RunSchedule fullSchedule = reproduction.schedule();
    FailureReproducer reproducer = reproduction.reproducer();
    failureMessage(reproduction).ifPresent(console::say);
    console.say(ScheduleSizeText.of(fullSchedule));
    reproducer
        .targetFinding()
        .ifPresent(it ->
            console.say("each smaller run must still show the " + Paint.harmless(it.title())));
    ShrinkProgress progress = new ShrinkProgress(console, deadline);
    Shrinker shrinker =
        new Shrinker(
            fullSchedule,
            new SimulatedTrials(
                reproducer, deadline::hasExpired, Runtime.getRuntime().availableProcessors()),
            reproducer.system().tellsWhoLeads(),
            /* isNodeCountFixed= */ false,
            (reduction, before, after, trials) ->
                console.say(
                    "%8s  %-13s  %s"
                        .formatted(progress.elapsed(), reduction, ScheduleSizeText.of(after))));
    RunSchedule smallestSchedule = shrinker.run();
    progress.printSummary(
        smallestSchedule, shrinker.trialCount(), /* isComplete= */ !deadline.hasExpired());
    console.say("");
    return smallestSchedule;
  }

  /** Names the failure that is being reproduced, unless it is a violation in the history. */
  private static Optional<String> failureMessage(FailureReproducer.Reproduction reproduction) {
    return switch (reproduction.reproducer().detector()) {
      case HISTORY -> Optional.empty();
      case INVARIANT ->
          Optional.of(internalFailure("the nodes violated their protocol", reproduction));
      case NODE -> Optional.of(internalFailure("a node stopped itself", reproduction));
      case LIVENESS -> Optional.of(internalFailure("the nodes did not recover", reproduction));
    };
  }

  private static String internalFailure(
      String problem, FailureReproducer.Reproduction reproduction) {
    return "clients saw no violation, but %s (%s); looking for the smallest run in which that happens"
        .formatted(problem, reproduction.title());
  }
}

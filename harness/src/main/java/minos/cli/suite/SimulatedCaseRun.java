package minos.cli.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import minos.check.Validity;
import minos.check.knossos.Knossos;
import minos.cli.BadArguments;
import minos.cli.ci.CaseRunResultFactory;
import minos.cluster.ClusterFailed;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.report.file.RunReportWriter;
import minos.report.run.RunReport;
import minos.results.FileAccessException;
import minos.results.RunOutcome;
import minos.suite.CaseRunResult;
import minos.time.RealTime;
import minos.time.WallClock;

/** Runs a simulated case in this process. */
final class SimulatedCaseRun implements CaseRun {
  private final RunExecution run;
  private final Path results;
  private final RealTime clock = new RealTime();

  SimulatedCaseRun(
      CaseParser.RunnableCase meaning, long seed, Path results, Optional<Knossos> knossos)
      throws BadArguments {
    this.results = results;
    this.run =
        new RunExecution(
            RunRequest.of(meaning.test(seed), meaning.workload(), meaning.system(), results)
                .with(meaning.limits())
                .confirmedBy(knossos),
            RunListener.NONE);
  }

  @Override
  public CaseRunResult execute() throws FileAccessException {
    long begun = clock.nanos();
    try {
      RunOutcome outcome = run.execute();
      RunReport report = writeReport(outcome);
      return CaseRunResultFactory.of(outcome, report, results, clock.nanos() - begun);
    } catch (ClusterFailed | RuntimeException e) {
      return CaseRunResult.failed(
          WallClock.system().now(),
          "Minos could not run this case: " + e.getMessage(),
          Duration.ofNanos(clock.nanos() - begun));
    }
  }

  /** Keeps only a summary of a valid run, since its seed reproduces the rest. */
  private static RunReport writeReport(RunOutcome outcome) throws FileAccessException {
    if (outcome.verdict().validity() != Validity.VALID) {
      return RunReportWriter.write(outcome);
    }
    RunReport report = RunReportWriter.writeFigures(outcome);
    outcome.folder().keepSummary();
    return report;
  }

  @Override
  public void stop() {
    run.stop();
  }

  @Override
  public void abandon() {
    run.removeCluster();
  }
}

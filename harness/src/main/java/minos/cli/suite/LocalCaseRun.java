package minos.cli.suite;

import java.nio.file.Path;
import java.util.Optional;
import minos.check.knossos.Knossos;
import minos.cli.BadArguments;
import minos.cli.ci.CaseRunResultFactory;
import minos.cli.options.ResolvedRun;
import minos.cli.options.ShortRepeatCommand;
import minos.cluster.ClusterFailed;
import minos.cluster.World;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.report.run.RunReport;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.run.RunOptions;
import minos.run.RunResult;
import minos.run.RunStatus;
import minos.run.StoreMemory;
import minos.suite.CaseRunResult;
import minos.time.RealTime;

/** Runs a case in this process. A real-time run ends at its first violation. */
final class LocalCaseRun implements CaseRun {
  private final RunExecution run;
  private final Path results;
  private final String store;
  private final ShortRepeatCommand repeatCommands;
  private final boolean isSimulated;
  private volatile boolean isStarting = true;
  private final RealTime clock = new RealTime();

  LocalCaseRun(
      ResolvedRun resolved,
      long seed,
      Path results,
      Optional<Knossos> knossos,
      StoreMemory memory,
      ShortRepeatCommand repeatCommands)
      throws BadArguments {
    this.results = results;
    this.repeatCommands = repeatCommands;
    this.store = resolved.system().storeName();
    World world = resolved.options().get(RunOptions.IN);
    this.isSimulated = world.hasVirtualTime();
    RunListener startupListener =
        new RunListener() {
          @Override
          public void onStatus(RunStatus status) {
            isStarting = status.counts().ok() == 0 && status.phase() == RunResult.Phase.LOAD;
          }
        };
    this.run =
        new RunExecution(
            resolved
                .toRequest(world, seed, results)
                .with(RunRequest.Mode.FAIL_FAST, !isSimulated)
                .withKnossos(knossos),
            startupListener,
            memory);
  }

  @Override
  public boolean isStarting() {
    return isStarting;
  }

  @Override
  public CaseRunResult execute() throws FileAccessException {
    long startNanos = clock.nanos();
    try {
      FinishedRun finished = run.execute();
      RunReport report = CaseRunResultFactory.writeReport(finished);
      CaseRunResult result =
          CaseRunResultFactory.of(finished, store, report, results, clock.nanos() - startNanos);
      // Only the commands of failed cases are printed.
      return result.ending() == CaseRunResult.Ending.VALID
          ? result
          : result.withCommand(repeatCommands.of(finished));
    } catch (ClusterFailed | RuntimeException e) {
      return CaseRunResultFactory.of(e, clock.nanos() - startNanos);
    }
  }

  @Override
  public void stop() {
    run.stop();
  }

  @Override
  public void cancel() {
    run.abort();
  }

  @Override
  public void abandon() {
    if (!isSimulated) {
      run.abort();
    }
    run.removeCluster();
  }
}

package minos.cli.suite;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import minos.cli.ci.CaseRunResultFactory;
import minos.cli.options.ShortRepeatCommand;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.report.file.RunReportWriter;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RunFolder;
import minos.results.StartedRuns;
import minos.run.StoreMemory;
import minos.run.series.Job;
import minos.run.series.Neighbourhood;
import minos.suite.CaseRunResult;
import minos.time.RealTime;
import minos.time.WallClock;

/** Runs a case in this process. */
final class LocalCaseRun implements Job<CaseRunResult, Exception> {
  private final RunExecution run;
  private final Path results;
  private final SystemUnderTest system;
  private final ShortRepeatCommand repeatCommands;
  private final StoreMemory memory;

  /** Whether this tries a store of several nodes as one, which it need not support. */
  private final boolean isOptionalSingleNode;

  /** Whether this tries a counter as a set: a description has 'read' and 'add' for either. */
  private final boolean isOptionalSet;

  private final AtomicBoolean wasStopped = new AtomicBoolean();

  private final RealTime clock = new RealTime();

  /** Whether a case is skipped if the store turns out not to serve in that way. */
  record Skippable(boolean asSingleNode, boolean asSet) {}

  LocalCaseRun(
      RunRequest request,
      Skippable skippable,
      StoreMemory memory,
      ShortRepeatCommand repeatCommands,
      StartedRuns.Entry started) {
    this.results = request.resultsFolder();
    this.repeatCommands = repeatCommands;
    this.system = request.system();
    this.memory = memory;
    this.isOptionalSingleNode =
        skippable.asSingleNode()
            && request.test().deployment().nodes() == 1
            && system.hasPeers()
            && system.definedNodes().isEmpty();
    this.isOptionalSet =
        skippable.asSet()
            && request.test().clients().workload().equals("set")
            && system.workload().equals(Optional.of("counter"));

    RunListener startupListener =
        new RunListener() {
          @Override
          public void onFolder(RunFolder folder) {
            started.note(folder);
          }
        };
    this.run = new RunExecution(request, startupListener, memory);
  }

  @Override
  public void enter(Neighbourhood neighbourhood) {
    run.enter(neighbourhood);
  }

  @Override
  public boolean isStarting() {
    return run.isStarting();
  }

  @Override
  public CaseRunResult execute() throws FileAccessException {
    long startNanos = clock.nanos();
    try {
      FinishedRun finished = run.execute();
      CaseRunResult result =
          CaseRunResultFactory.of(
              RunReportWriter.writeInSeries(finished),
              system.storeName(),
              results,
              clock.nanos() - startNanos,
              memory);
      boolean hasServed = finished.coverage().total().changes() > 0;
      if (isOptionalSingleNode && !hasServed && result.ending() != CaseRunResult.Ending.INVALID) {
        return skipped("a single node", "acknowledged no write", startNanos);
      }
      if (isOptionalSet
          && finished.coverage().total().reads() == 0
          && finished.outcome().findings().isEmpty()) {
        return skipped("a set", "answered no read with a list", startNanos);
      }
      // Shorten the repeat command only for failed cases; the others never print it.
      return result.ending() == CaseRunResult.Ending.VALID
          ? result
          : result.withCommand(repeatCommands.forRun(finished));
    } catch (ClusterFailed | RuntimeException e) {
      return isOptionalSingleNode && e instanceof ClusterFailed
          ? skipped("a single node", "did not start", startNanos)
          : CaseRunResultFactory.of(e, system, clock.nanos() - startNanos);
    }
  }

  private CaseRunResult skipped(String use, String symptom, long startNanos) {
    return CaseRunResult.error(
        /* isFaultUnavailable= */ true,
        WallClock.now(),
        "as %s, %s %s".formatted(use, system.storeName(), symptom),
        Duration.ofNanos(clock.nanos() - startNanos));
  }

  /** The second call also stops the check. */
  @Override
  public void stop() {
    if (wasStopped.getAndSet(true)) {
      run.stop();
    } else {
      run.stopLoad();
    }
  }

  @Override
  public void cancel() {
    run.cancel();
  }

  @Override
  public void removeCluster() {
    run.cancel();
    run.removeCluster();
  }
}

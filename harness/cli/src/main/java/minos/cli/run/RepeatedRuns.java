package minos.cli.run;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import minos.check.Validity;
import minos.cli.ci.CaseRunResultFactory;
import minos.cluster.ClusterFailed;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.execution.RunSeries;
import minos.report.run.RunReport;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RunInfo;
import minos.run.Test;
import minos.suite.CaseRunResult;
import minos.time.RealTime;

/**
 * Repeats a test with consecutive seeds. Runs may execute in parallel, and are reported in order.
 */
public final class RepeatedRuns {

  private final RunRequest firstRequest;
  private final int count;
  private final int threads;
  private final RunListener listener;

  private final RealTime clock = new RealTime();
  private final RunSeries runs = new RunSeries();

  /**
   * The result of one run.
   *
   * @param elapsedNanos the real time from start to verdict
   * @param report empty for a valid run
   */
  public record Result(
      RunInfo info,
      Validity validity,
      long ops,
      long elapsedNanos,
      CaseRunResult caseResult,
      Optional<RunReport> report) {}

  /**
   * Creates a series of runs.
   *
   * @param firstRequest the request for the first seed
   * @param threads the number of parallel runs
   * @param listener receives the events of every run, concurrently if runs are parallel
   */
  public RepeatedRuns(RunRequest firstRequest, int count, int threads, RunListener listener) {
    this.firstRequest = firstRequest;
    this.count = count;
    this.threads = threads;
    this.listener = listener;
  }

  /**
   * Runs all tests.
   *
   * @param receiver receives the results in seed order, on the calling thread
   * @throws ClusterFailed if a run's cluster failed; runs in progress finish, but are not reported
   * @throws FileAccessException if a folder cannot be written
   */
  public void run(Consumer<Result> receiver) throws FileAccessException, ClusterFailed {
    long seed = firstRequest.test().seed();
    // Seeds wrap around on overflow.
    List<Test> tests =
        LongStream.iterate(seed, each -> each + 1)
            .limit(count)
            .mapToObj(firstRequest.test()::withSeed)
            .toList();
    runs.runAll(tests, threads, this::runOne, receiver);
  }

  /** Stops the clients of active runs, and skips the remaining runs. Thread-safe. */
  void stop() {
    runs.stop();
  }

  /** Removes all clusters at once, before the program ends. Thread-safe. */
  void abort() {
    runs.removeClusters();
  }

  private Result runOne(Test test) throws FileAccessException, ClusterFailed {
    long startNanos = clock.nanos();
    // The determinism check runs a test twice, so skip it for all but the first seed.
    boolean isLaterRun = test.seed() != firstRequest.test().seed();
    FinishedRun finished =
        runs.execute(
            firstRequest.with(test).with(RunRequest.Mode.SKIP_DETERMINISM_CHECK, isLaterRun),
            listener);
    Validity validity = finished.outcome().validity();
    RunReport report = CaseRunResultFactory.writeReport(finished);
    long elapsedNanos = clock.nanos() - startNanos;
    return new Result(
        finished.info(),
        validity,
        finished.history().operations().size(),
        elapsedNanos,
        CaseRunResultFactory.of(
            finished,
            firstRequest.system().storeName(),
            report,
            firstRequest.resultsFolder(),
            elapsedNanos),
        validity == Validity.VALID ? Optional.empty() : Optional.of(report));
  }
}

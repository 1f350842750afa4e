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
 * Repeats a test with consecutive seeds. Simulated runs can run in parallel; the runs and the order
 * of their results do not depend on the number of threads.
 */
public final class RepeatedRuns {

  private final RunRequest first;
  private final int count;
  private final int threads;
  private final RunListener listener;

  private final RealTime clock = new RealTime();
  private final RunSeries runs = new RunSeries();

  /**
   * The result of one run.
   *
   * @param nanos of real time, from its start to its verdict
   * @param report empty for a valid run
   */
  public record Result(
      RunInfo info,
      Validity validity,
      long ops,
      long nanos,
      CaseRunResult attempt,
      Optional<RunReport> report) {}

  /**
   * @param first its test has the first seed
   * @param threads number of parallel runs; 1 for runs in real time
   * @param listener hears of every run, from several threads if there are several
   */
  public RepeatedRuns(RunRequest first, int count, int threads, RunListener listener) {
    this.first = first;
    this.count = count;
    this.threads = threads;
    this.listener = listener;
  }

  /**
   * Runs all tests.
   *
   * @param receiver receives the results in the order of the runs, on the calling thread
   * @throws ClusterFailed if a run had no cluster; runs in progress finish, but are not reported
   * @throws FileAccessException if a folder cannot be written
   */
  public void run(Consumer<Result> receiver) throws FileAccessException, ClusterFailed {
    long seed = first.test().seed();
    // The seed after the highest one is the lowest one.
    List<Test> tests =
        LongStream.iterate(seed, each -> each + 1)
            .limit(count)
            .mapToObj(first.test()::withSeed)
            .toList();
    runs.runAll(tests, threads, this::one, receiver);
  }

  /** Starts no further run, and stops the clients of running ones. From any thread. */
  void stop() {
    runs.stop();
  }

  /** Removes all clusters at once, before the program ends. From any thread. */
  void abandon() {
    runs.removeClusters();
  }

  private Result one(Test test) throws FileAccessException, ClusterFailed {
    long startNanos = clock.nanos();
    FinishedRun finished =
        runs.execute(
            first.with(test).with(RunRequest.Mode.ONLY_ONCE, test.seed() != first.test().seed()),
            listener);
    Validity validity = finished.outcome().validity();
    RunReport report = CaseRunResultFactory.writeReport(finished);
    long nanos = clock.nanos() - startNanos;
    return new Result(
        finished.info(),
        validity,
        finished.history().operations().size(),
        nanos,
        CaseRunResultFactory.of(
            finished, first.system().storeName(), report, first.results(), nanos),
        validity == Validity.VALID ? Optional.empty() : Optional.of(report));
  }
}

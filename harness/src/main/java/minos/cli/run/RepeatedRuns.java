package minos.cli.run;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.check.Validity;
import minos.cli.ci.CaseRunResultFactory;
import minos.cluster.ClusterFailed;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.execution.RunSeries;
import minos.hunt.FeedbackSearch;
import minos.hunt.RunCoverage;
import minos.hunt.SearchStrategy;
import minos.report.file.RunReportWriter;
import minos.report.run.RunReport;
import minos.results.FileAccessException;
import minos.results.RunInfo;
import minos.results.RunOutcome;
import minos.results.logs.LeadershipReader;
import minos.run.Test;
import minos.suite.CaseRunResult;
import minos.time.RealTime;

/**
 * Repeats a test with consecutive seeds, or also with variations of earlier runs. Simulated runs
 * can run in parallel; the runs and the order of their results do not depend on the number of
 * threads.
 */
public final class RepeatedRuns {
  /**
   * Number of simulated runs that a search with feedback plans before it knows the first result: on
   * all machines the same, so that a seed gives the same runs.
   */
  static final int PLANNED_AHEAD = 8;

  private final RunRequest first;
  private final int count;
  private final int threads;
  private final RunListener listener;
  private final SearchStrategy strategy;
  private final RealTime clock = new RealTime();
  private final RunSeries runs = new RunSeries();

  /**
   * The result of one run.
   *
   * @param nanos of real time, from its start to its verdict
   * @param report empty for a valid run
   * @param reached what the run reached, for a search with feedback; otherwise empty
   */
  public record Result(
      RunInfo info,
      Validity validity,
      long ops,
      long nanos,
      CaseRunResult attempt,
      Optional<RunReport> report,
      Set<String> reached) {}

  /** Creates runs with consecutive seeds. */
  public RepeatedRuns(RunRequest first, int count, int threads, RunListener listener) {
    this(first, count, threads, listener, SearchStrategy.RANDOM);
  }

  /**
   * @param first its test has the first seed
   * @param threads number of parallel runs; 1 for runs in real time
   * @param listener hears of every run, from several threads if there are several
   * @param strategy how to choose the runs
   */
  RepeatedRuns(
      RunRequest first, int count, int threads, RunListener listener, SearchStrategy strategy) {
    this.first = first;
    this.count = count;
    this.threads = threads;
    this.listener = listener;
    this.strategy = strategy;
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
    Stream<Test> tests =
        LongStream.iterate(seed, each -> each + 1).limit(count).mapToObj(first.test()::withSeed);
    switch (strategy) {
      case RANDOM -> runs.runAll(tests.iterator(), count, threads, this::one, receiver);
      case FEEDBACK -> {
        FeedbackSearch search = new FeedbackSearch(FeedbackSearch.variableParts(first.test()));
        runs.runAll(
            tests.map(search::next).iterator(),
            isSimulated() ? PLANNED_AHEAD : 1,
            threads,
            this::one,
            result -> {
              // A variation of a run that failed would mostly find the same bug again.
              if (result.validity() != Validity.INVALID) {
                search.add(result.info().test(), result.reached());
              }
              receiver.accept(result);
            });
      }
    }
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
    long begun = clock.nanos();
    return kept(runs.execute(first.with(test), listener), begun);
  }

  private Result kept(RunOutcome outcome, long begun) throws FileAccessException {
    Validity validity = outcome.verdict().validity();
    boolean brief = validity == Validity.VALID && isSimulated();
    RunReport report =
        brief ? RunReportWriter.writeFigures(outcome) : RunReportWriter.write(outcome);
    Set<String> reached = strategy == SearchStrategy.FEEDBACK ? reached(outcome) : Set.of();
    if (brief) {
      outcome.folder().keepSummary();
    }
    long nanos = clock.nanos() - begun;
    return new Result(
        outcome.info(),
        validity,
        outcome.history().operations().size(),
        nanos,
        CaseRunResultFactory.of(outcome, report, first.results(), nanos),
        validity == Validity.VALID ? Optional.empty() : Optional.of(report),
        reached);
  }

  /** What clients, faults and changes of the leader did, which every store shows in some way. */
  private static Set<String> reached(RunOutcome outcome) throws FileAccessException {
    RunCoverage coverage = new RunCoverage();
    LeadershipReader.of(outcome.folder(), outcome.info(), outcome.history()).forEach(coverage::add);
    coverage.add(outcome.history().ops(), 0);
    return coverage.reached();
  }

  private boolean isSimulated() {
    return first.test().isSimulated();
  }
}

package minos.cli;

import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.report.file.RunReportWriter;
import minos.report.run.RunReport;
import minos.run.Test;
import minos.run.series.Footprint;
import minos.run.series.Job;
import minos.run.series.TestRunner;

/** Performs a command's runs, shows the progress of the oldest one, and stops them at a signal. */
public final class ConsoleRuns {
  private final TestRunner runner;
  private final StatusLine status;
  private volatile int reportedRuns;
  private int parallelMax = 1;

  public ConsoleRuns(Console console, TestRunner runner) {
    this.runner = runner;
    this.status = new StatusLine(console, runner::elapsedNanos);
  }

  /**
   * Runs the same test several times. Each run knows nothing of the others, and keeps all its
   * files.
   */
  public void repeat(
      RunRequest request, int times, TestRunner.Receiver<RunRequest, RunReport, Exception> receiver)
      throws Exception {
    status.setPlannedTime(request.test());
    runAll(
        Collections.nCopies(times, request),
        Footprint.oneRealRunAtATime(request.test()),
        (each, listener) -> {
          RunExecution run = new RunExecution(each, listener);
          return run.partOf(() -> RunReportWriter.write(run.execute()));
        },
        receiver);
  }

  /** Runs a test with consecutive seeds, which wrap around on overflow. */
  public void withNextSeeds(
      RunRequest first, int count, TestRunner.Receiver<Integer, RunReport, Exception> receiver)
      throws Exception {
    Test test = first.test();
    status.setPlannedTime(test);
    runAll(
        IntStream.range(0, count).boxed().toList(),
        Footprint.oneRealRunAtATime(test),
        (number, listener) -> {
          // The determinism check runs a test twice, so skip it for all but the first seed.
          RunRequest request =
              first
                  .with(test.withSeed(test.seed() + number))
                  .with(RunRequest.Mode.SKIP_DETERMINISM_CHECK, number > 0);
          RunExecution run =
              new RunExecution(request, listener, runner.memoryOf(first.system().storeName()));
          return run.partOf(() -> RunReportWriter.writeInSeries(run.execute()));
        },
        receiver);
  }

  /** Runs a job for each task, and passes on the results in order. */
  public <A, R> void runAll(
      List<A> tasks,
      Footprint footprint,
      BiFunction<A, RunListener, Job<R, Exception>> jobs,
      TestRunner.Receiver<A, R, Exception> receiver)
      throws Exception {
    boolean isSingle = tasks.size() == 1;
    InterruptHandlers.install(
        runner,
        status::onWarning,
        isSingle
            ? "the history recorded so far will be checked"
            : InterruptHandlers.NO_FURTHER_RUN);
    // Simulated runs are over too soon for their progress to be of use.
    boolean showsProgress = isSingle || !footprint.isSimulated();
    reportedRuns = 0;
    try {
      runner.<Integer, R, Exception>runInOrder(
          IntStream.range(0, tasks.size()).iterator(),
          footprint,
          index -> {
            parallelMax = Math.max(parallelMax, runner.activeRuns().size() + 1);
            return jobs.apply(
                tasks.get(index), status.during(() -> showsProgress && index == reportedRuns));
          },
          (index, result, nanos) -> {
            status.clear();
            boolean goesOn = receiver.accept(tasks.get(index), result, nanos);
            reportedRuns = index + 1;
            return goesOn;
          });
    } finally {
      status.clear();
    }
  }

  /** The most runs that were under way at a time. */
  public int parallelMax() {
    return parallelMax;
  }
}

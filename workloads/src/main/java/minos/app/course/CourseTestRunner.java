package minos.app.course;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minos.cluster.ClusterFailed;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.execution.RunSeries;
import minos.results.FileAccessException;
import minos.results.RunOutcome;
import minos.systems.cs3700.Cs3700;
import minos.workload.ObjectWorkloads;

/** Runs tests of the course, one after another or in parallel. */
final class CourseTestRunner {
  private final List<String> program;
  private final Path results;
  private final RunListener listener;
  private final RunSeries runs = new RunSeries();

  /** A test to run, and its random seed. */
  record Asked(CourseTestConfiguration course, long seed) {}

  /** The result of a test: its scores, or the reason why there are none. */
  record Done(Asked asked, Optional<ScoredRun> scored, String failure) {}

  CourseTestRunner(List<String> program, Path results, RunListener listener) {
    this.program = program;
    this.results = results;
    this.listener = listener;
  }

  /**
   * Runs the tests. If the program does not start for the first one, it skips the others.
   *
   * @param listener receives the results in order, on the calling thread
   */
  void run(List<Asked> all, int parallel, Consumer<Done> listener)
      throws FileAccessException, ClusterFailed {
    runs.runAll(
        all,
        parallel,
        this::one,
        done -> {
          listener.accept(done);
          if (done.scored().isEmpty() && done.asked().equals(all.getFirst())) {
            stop(); // it would not start for the others either
          }
        });
  }

  /** Starts no more tests, and ends the load of running ones. Thread-safe. */
  void stop() {
    runs.stop();
  }

  /** Kills all programs. Thread-safe. */
  void abandon() {
    runs.removeClusters();
  }

  private Done one(Asked asked) throws FileAccessException {
    RunRequest request =
        RunRequest.of(
            CourseTestBuilder.test(asked.course(), asked.seed(), program),
            ObjectWorkloads.READ_WRITE,
            new Cs3700(),
            results);
    try {
      RunOutcome outcome = runs.execute(request, listener);
      return new Done(asked, Optional.of(ScoredRun.of(asked.course(), asked.seed(), outcome)), "");
    } catch (ClusterFailed e) {
      return new Done(asked, Optional.empty(), String.valueOf(e.getMessage()));
    }
  }
}

package minos.scenario;

import java.nio.file.Files;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.execution.TemporaryResultsFolder;
import minos.hunt.BugDetector;
import minos.report.run.RunReport;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.run.RunOptions;
import minos.run.Test;
import minos.shrink.FailureReproducer;
import minos.shrink.FailureReproducer.Reproduction;
import minos.shrink.RunSchedule;
import minos.shrink.Shrinker;
import minos.shrink.SimulatedTrials;
import minos.shrink.WantedBug;

/** Searches with simulated runs, each of which its seed repeats exactly. They write no files. */
record ExactSearch(RunShrinker job, Reproduction reproduction, TemporaryResultsFolder folder)
    implements ShrinkSearch {
  private static final int EXTRA_SEED_COUNT = 10;

  private static final int MEASURED_SEEDS = 20;
  private static final Duration SCENARIO_TIME = Duration.ofSeconds(10);

  /**
   * Reproduces the recorded failure; empty if it does not show. The faults of {@code
   * --fault-schedule dense} replay only approximately, so if such a run has a counterexample,
   * further seeds are tried until one shows a violation in the history.
   */
  static Optional<ShrinkSearch> of(RunShrinker job, TemporaryResultsFolder folder) {
    Test test = job.recorded().info().testWithActualTime();
    LongFunction<Optional<Reproduction>> atSeedOffset =
        offset ->
            FailureReproducer.reproduce(
                test.withSeed(test.seed() + offset),
                job.recorded().history(),
                job.recorded().faults(),
                job.workload(),
                job.system(),
                job.runner()::isOver);
    Optional<Reproduction> withRecordedSeed = atSeedOffset.apply(0);
    boolean triesExtraSeeds =
        test.faults().timing().isDense()
            && Files.exists(job.recorded().folder().path().resolve(RunReport.COUNTEREXAMPLE_FILE));
    return Stream.concat(
            Stream.of(withRecordedSeed),
            LongStream.rangeClosed(1, triesExtraSeeds ? EXTRA_SEED_COUNT : 0)
                .mapToObj(atSeedOffset))
        .flatMap(Optional::stream)
        .filter(it -> it.reproducer().detector() == BugDetector.HISTORY)
        .findFirst()
        .or(() -> withRecordedSeed)
        .map(it -> new ExactSearch(job, it, folder));
  }

  @Override
  public RunSchedule original() {
    return reproduction.schedule();
  }

  @Override
  public Optional<WantedBug> bug() {
    return reproduction.reproducer().bug();
  }

  @Override
  public Shrinker begin() {
    job.listener().onExactStart(reproduction);
    SimulatedTrials trials = new SimulatedTrials(reproduction.reproducer(), job.runner());
    return new Shrinker(
        original(),
        trials,
        job.system().tellsWhoLeads(),
        /* isNodeCountFixed= */ false,
        job.listener());
  }

  @Override
  public Smallest finish(RunSchedule smallest, Optional<RunSchedule> beforeWeakening)
      throws FileAccessException, ClusterFailed {
    FailureReproducer reproducer = reproduction.reproducer();
    Map<String, FinishedRun> otherRuns = new LinkedHashMap<>();
    for (var other : reproducer.otherFailures().entrySet()) {
      otherRuns.put(
          other.getKey(), record(other.getValue().schedule(), other.getValue().detector()));
    }
    RunSchedule once = beforeWeakening.orElse(smallest);
    // A replay has other seeds, and a fix changes the timing. So fixed operations would mostly miss
    // the bug, unless nothing else shows it.
    RunSchedule repeated = once.asRounds(original().clientCount(), SCENARIO_TIME);
    int failed = failuresWithOtherSeeds(repeated);
    if (failed == 0 && !isTimeUp()) {
      repeated = once;
      failed = failuresWithOtherSeeds(once);
    }
    return new Smallest(
        smallest,
        Optional.of(record(smallest, reproducer.detector())),
        Optional.of(testOf(repeated, reproducer.detector()).with(RunOptions.FAIL_FAST, true)),
        failed,
        MEASURED_SEEDS,
        /* rounds= */ 0,
        /* roundsPerRun= */ 0,
        /* causes= */ List.of(),
        /* beside= */ List.of(),
        otherRuns);
  }

  private int failuresWithOtherSeeds(RunSchedule schedule) {
    FailureReproducer reproducer = reproduction.reproducer().withoutDeadline();
    return (int)
        LongStream.rangeClosed(1, MEASURED_SEEDS)
            .parallel()
            .filter(offset -> reproducer.test(schedule.withSeed(schedule.seed() + offset)))
            .count();
  }

  /** If clients cannot see the bug, only a failure inside the nodes makes the run invalid. */
  private Test testOf(RunSchedule schedule, BugDetector detector) {
    return schedule
        .toTest(job.recorded().info().test())
        .with(RunOptions.FAIL_FAST, false)
        .withNodeChecks(detector != BugDetector.HISTORY);
  }

  /** Runs a schedule once more, with all its files. */
  private FinishedRun record(RunSchedule schedule, BugDetector detector)
      throws FileAccessException, ClusterFailed {
    RunRequest request =
        RunRequest.of(testOf(schedule, detector), job.workload(), job.system(), folder.folder());
    return new RunExecution(request, RunListener.NONE).execute();
  }

  @Override
  public boolean isTimeUp() {
    return job.runner().isOver();
  }
}

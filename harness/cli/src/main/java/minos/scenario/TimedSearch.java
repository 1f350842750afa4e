package minos.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.function.Predicate;
import minos.check.Checker;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.SystemUnderTest;
import minos.execution.TemporaryResultsFolder;
import minos.fault.schedule.FaultScript;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RecordedRun;
import minos.results.VerdictJson;
import minos.run.RunChecker;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.TimedCheck;
import minos.run.Workload;
import minos.run.series.Footprint;
import minos.shrink.FailedRun;
import minos.shrink.LoadMinimum;
import minos.shrink.MeasuredLoad;
import minos.shrink.RealTrials;
import minos.shrink.RecordedSchedules;
import minos.shrink.RunSchedule;
import minos.shrink.Shrinker;
import minos.shrink.WantedBug;

/** Searches with runs that may fail only sometimes, and so are repeated. */
public final class TimedSearch implements ShrinkSearch {
  private static final Duration RECHECK_LIMIT = Duration.ofSeconds(10);
  private static final Duration ROUNDS_LOAD = Duration.ofSeconds(20);

  private final RunShrinker job;
  private final WantedBug bug;
  private final boolean isForSuite;
  private final FailedRun<Optional<FinishedRun>> original;
  private final ShrinkCandidateRun.Context context;
  private final RealTrials<Optional<FinishedRun>> trials;

  /**
   * Prepares the search.
   *
   * @param isAccepted whether a finding is that of another bug, which the user has accepted
   * @param isForSuite whether the scenario must still fail after many commits
   */
  TimedSearch(
      RunShrinker job,
      WantedBug bug,
      Predicate<Finding> isAccepted,
      boolean isForSuite,
      TemporaryResultsFolder folder)
      throws FileAccessException {
    RecordedRun recorded = job.recorded();
    Test test = recorded.testWithoutUnusedBallast();
    this.job = job;
    this.bug = bug;
    this.isForSuite = isForSuite;
    // The run's first contradiction may then be an accepted one, so its operations are not kept.
    boolean hasAccepted = recorded.outcome().distinctFindings().stream().anyMatch(isAccepted);
    this.original = failedRun(recorded, job.system(), bug.finding(), Optional.empty());
    this.context =
        new ShrinkCandidateRun.Context(
            test,
            job.workload(),
            job.system(),
            folder,
            bug,
            isAccepted,
            /* otherFindingRuns= */ new ConcurrentSkipListMap<>(),
            new AtomicInteger(),
            ConcurrentHashMap.newKeySet(),
            ConcurrentHashMap.newKeySet(),
            new DoubleAdder(),
            new AtomicBoolean(hasAccepted),
            /* isMeasuring= */ new AtomicBoolean());
    this.trials =
        new RealTrials<>(
            isForSuite || hasAccepted ? original.asScenario() : original,
            // If the run chose the node of each operation, a replay would miss the leader whenever
            // another node is elected.
            /* keepsOperations= */ !job.system().clientsSwitchNodes(),
            /* isGenerated= */ test.faults().script().isEmpty() && test.clients().ops().isEmpty(),
            Footprint.of(test, job.system()),
            job.runner(),
            candidate -> new ShrinkCandidateRun(context, candidate),
            job.listener());
  }

  static FailedRun<Optional<FinishedRun>> failedRun(
      RecordedRun recorded,
      SystemUnderTest system,
      Finding finding,
      Optional<FinishedRun> recording)
      throws FileAccessException {
    return new FailedRun<>(
        schedule(recorded, system),
        recorded.history(),
        ShrinkCandidateRun.contradiction(finding),
        ShrinkCandidateRun.findingNanos(
            finding, VerdictJson.readBallastViolationTimes(recorded.folder())),
        ShrinkCandidateRun.messageFaults(recorded.folder(), recorded.info().test()),
        recording);
  }

  /**
   * Tests that repeat the faults nearest to a run's failure, as shrinking begins; the likeliest
   * first.
   */
  public static List<Test> nearestRounds(
      RecordedRun recorded, Workload workload, SystemUnderTest system) throws FileAccessException {
    Optional<Finding> finding =
        recheckFindings(recorded, workload, RECHECK_LIMIT).stream().findFirst();
    if (finding.isEmpty() || !system.clientsSwitchNodes()) {
      return List.of();
    }
    return failedRun(recorded, system, finding.get(), Optional.empty())
        .nearestRounds(ROUNDS_LOAD)
        .stream()
        .map(it -> it.toTest(recorded.testWithoutUnusedBallast()))
        .toList();
  }

  /**
   * Returns the findings of a run. Rechecks the history, since the stored verdict only references
   * the contradicting operations.
   */
  static List<Finding> recheckFindings(
      RecordedRun recorded, Workload workload, Duration timeLimit) {
    Limits limits = new Limits(timeLimit, Limits.DEFAULT.memoryBytes());
    Checker checker =
        RunChecker.of(workload, recorded.testWithoutUnusedBallast().workloadOptions());
    TimedCheck timedCheck = new TimedCheck(limits);
    Verdict verdict = timedCheck.check(recorded.history(), checker).verdict();
    // If the recheck finds nothing, it may have had less time than the run's own check.
    Outcome outcome =
        verdict.validity() == Validity.INVALID
            ? timedCheck.addTo(recorded.outcome(), recorded.history(), verdict, checker)
            : recorded.outcome();
    return outcome.distinctFindings();
  }

  /**
   * The operations and faults of a run. If the system reports its leader, faults that were aimed at
   * the leader hit the current leader, not the recorded node.
   */
  public static RunSchedule schedule(RecordedRun recorded, SystemUnderTest system) {
    RunSchedule schedule =
        RecordedSchedules.extract(
                recorded.info().testWithActualTime(),
                recorded.history(),
                recorded.faults(),
                /* retriesFinalReads= */ true)
            .retargetLeader(system);
    // Recorded operations keep their times, so only a generated load can wait for events.
    boolean canWait =
        system.clientsSwitchNodes()
            && schedule.nodeCount() > 1
            && !recorded.info().test().isSimulated();
    return canWait ? schedule.awaitingEventsOf(recorded.history()) : schedule;
  }

  @Override
  public RunSchedule original() {
    return original.schedule();
  }

  @Override
  public Optional<WantedBug> bug() {
    return Optional.of(bug);
  }

  @Override
  public Shrinker begin() {
    SystemUnderTest system = job.system();
    job.listener().onTimedStart(original, bug.finding());
    Shrinker shrinker =
        new Shrinker(
            trials.reproduce(),
            trials,
            /* reportsLeader= */ false, // schedule() has already aimed faults at the leader
            /* isNodeCountFixed= */ system.definedNodes().isPresent() || system.roles().areNamed(),
            RunShrinker.Listener.NONE); // The trials report each run.
    return isForSuite ? shrinker.forSuite() : shrinker;
  }

  /** The trials have kept the smallest run that failed. */
  @Override
  public Smallest finish(RunSchedule reduced, Optional<RunSchedule> beforeWeakening) {
    context.isMeasuring().set(true);
    RealTrials.Result<Optional<FinishedRun>> result =
        trials.measureResult(
            beforeWeakening,
            () -> {
              context.otherFindingCount().set(0);
              context.roundsWithoutBug().reset();
            });
    // A suite has its cases in place of the original test.
    Optional<RealTrials.Result<Optional<FinishedRun>>> floor =
        trials.originalTestIfBetterThan(result).filter(any -> !isForSuite);
    if (floor.isPresent()) {
      return smallest(floor.get(), /* uncountedRuns= */ 0, /* countsRounds= */ false);
    }
    boolean countsRounds = result.load().filter(MeasuredLoad::failsMostlyEarly).isEmpty();
    // As in a replay, a run that another finding has ended has neither failed nor passed.
    return smallest(result, context.otherFindingCount().get(), countsRounds);
  }

  private Smallest smallest(
      RealTrials.Result<Optional<FinishedRun>> result, int uncountedRuns, boolean countsRounds) {
    MeasuredRounds measured = MeasuredRounds.of(result.failures());
    int runs = result.repeats() - uncountedRuns;
    double allRounds = measured.toFailure() + context.roundsWithoutBug().sum();
    int rounds = countsRounds ? Math.max(runs, (int) Math.ceil(allRounds)) : 0;
    return new Smallest(
        result.smallest().schedule(),
        result.smallest().recording(),
        result
            .repeated()
            .recording()
            .map(this::scenarioTest)
            .map(test -> result.sufficientLoad().map(test::withTime).orElse(test))
            .map(it -> LoadMinimum.addTo(it, result.failures(), measured.neededIn(it.time()))),
        result.failedRepeats(),
        runs,
        rounds,
        rounds == 0 ? 0 : result.sufficientLoad().map(measured::roundsIn).orElse(0),
        List.copyOf(context.seenCauses()),
        List.copyOf(context.seenBeside()),
        // A suite finds other bugs by itself.
        isForSuite ? Map.of() : context.otherFindingRuns());
  }

  /**
   * Shrinking may have removed the fault that caused an election. Replays must not demand one then.
   */
  private Test scenarioTest(FinishedRun failed) {
    Test test = failed.info().test().with(RunOptions.FAIL_FAST, !context.isBesideAccepted().get());
    return test.drawsFaults() || failed.coverage().leaderChanges().orElse(0) > 0
        ? test
        : test.with(
            test.faults().withScript(test.faults().script().map(FaultScript::withoutElections)));
  }

  @Override
  public boolean isTimeUp() {
    return trials.isTimeUp();
  }
}

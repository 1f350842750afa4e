package minos.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import minos.check.Checker;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.SystemUnderTest;
import minos.execution.TemporaryResultsFolder;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RecordedRun;
import minos.results.VerdictJson;
import minos.run.RunChecker;
import minos.run.Test;
import minos.run.TimedCheck;
import minos.run.Workload;
import minos.run.series.Footprint;
import minos.run.series.TestRunner;
import minos.shrink.FailedRun;
import minos.shrink.RealTrials;
import minos.shrink.RecordedSchedules;
import minos.shrink.RunSchedule;
import minos.shrink.Shrinker;
import minos.shrink.WantedBug;

/** Searches with runs that may fail only sometimes, and so are repeated. */
public final class TimedSearch implements ShrinkSearch {
  private final RunShrinker job;
  private final WantedBug bug;
  private final FailedRun<Optional<FinishedRun>> original;
  private final ShrinkCandidateRun.Context context;
  private final RealTrials<Optional<FinishedRun>> trials;

  TimedSearch(RunShrinker job, WantedBug bug, TemporaryResultsFolder folder)
      throws FileAccessException {
    RecordedRun recorded = job.recorded();
    Test test = recorded.testWithoutUnusedBallast();
    this.job = job;
    this.bug = bug;
    this.original =
        new FailedRun<>(
            schedule(recorded, job.system()),
            recorded.history(),
            ShrinkCandidateRun.contradiction(bug.finding()),
            ShrinkCandidateRun.findingNanos(
                bug.finding(), VerdictJson.readBallastViolationTimes(recorded.folder())),
            ShrinkCandidateRun.messageFaults(recorded.folder(), test),
            /* recording= */ Optional.empty());
    this.context =
        new ShrinkCandidateRun.Context(
            test,
            job.workload(),
            job.system(),
            folder,
            bug,
            /* otherFindingRuns= */ new ConcurrentSkipListMap<>(),
            new AtomicInteger());
    this.trials =
        new RealTrials<>(
            isForSuite() ? original.asScenario() : original,
            // If the run chose the node of each operation, a replay would miss the leader whenever
            // another node is elected.
            /* keepsOperations= */ !job.system().clientsSwitchNodes(),
            Footprint.of(test, job.system()),
            job.runner(),
            schedule -> new ShrinkCandidateRun(context, schedule),
            job.listener());
  }

  private boolean isForSuite() {
    return bug.identity().isPresent();
  }

  /**
   * Returns the findings of a run. Rechecks the history, since the stored verdict only references
   * the contradicting operations.
   */
  static List<Finding> recheckFindings(RecordedRun recorded, Workload workload, TestRunner runner)
      throws FileAccessException {
    Duration halfOfBudget = Duration.ofNanos(runner.budgetNanos() / 2);
    Limits limits = new Limits(halfOfBudget, Limits.DEFAULT.memoryBytes());
    Checker checker =
        RunChecker.of(workload, recorded.testWithoutUnusedBallast().workloadOptions());
    Verdict verdict = new TimedCheck(limits).check(recorded.history(), checker).verdict();
    List<Finding> findings =
        VerdictJson.readRunOutcome(recorded.folder())
            .orElse(Outcome.EMPTY)
            .withHistoryVerdict(verdict, recorded.history().operations())
            .distinctFindings();
    if (findings.isEmpty()
        && VerdictJson.readValidity(recorded.folder()).equals(Optional.of(Validity.INVALID))) {
      // Trust the stored verdict: the recheck found nothing, but it had less time.
      return List.of(
          Finding.of(
              RunCheck.HISTORY,
              /* isViolation= */ true,
              VerdictJson.readReasons(recorded.folder())));
    }
    return findings;
  }

  /**
   * The operations and faults of a run. If the system reports its leader, faults that were aimed at
   * the leader hit the current leader, not the recorded node.
   */
  public static RunSchedule schedule(RecordedRun recorded, SystemUnderTest system) {
    return RecordedSchedules.extract(
            recorded.info().testWithActualTime(),
            recorded.history(),
            recorded.faults(),
            /* retriesFinalReads= */ true)
        .retargetLeader(system);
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
            original(),
            trials,
            /* reportsLeader= */ false, // schedule() has already aimed faults at the leader
            /* isNodeCountFixed= */ system.definedNodes().isPresent() || system.roles().areNamed(),
            RunShrinker.Listener.NONE); // The trials report each run.
    return isForSuite() ? shrinker.neverReplacingKillsWithPauses() : shrinker;
  }

  /** The trials have kept the smallest run that failed. */
  @Override
  public Smallest finish(RunSchedule reduced) {
    context.otherFindingCount().set(0);
    RealTrials.Result<Optional<FinishedRun>> result = trials.measureResult();
    // One bug may show with several causes. As in the replays of a suite, a run with another one
    // has neither failed nor passed. The suite finds other bugs by itself.
    return new Smallest(
        result.smallest().schedule(),
        result.smallest().recording(),
        result.smallest().recording().map(it -> it.info().test()),
        result.failedRepeats(),
        result.repeats() - (isForSuite() ? context.otherFindingCount().get() : 0),
        isForSuite() ? Map.of() : context.otherFindingRuns());
  }

  @Override
  public boolean isTimeUp() {
    return trials.isTimeUp();
  }
}

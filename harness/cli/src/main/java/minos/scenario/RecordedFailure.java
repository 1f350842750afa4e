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
import minos.cluster.World;
import minos.execution.TemporaryResultsFolder;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RecordedRun;
import minos.results.Scenario;
import minos.results.VerdictJson;
import minos.run.RunChecker;
import minos.run.RunnableTest;
import minos.run.Test;
import minos.run.TimedCheck;
import minos.run.Workload;
import minos.shrink.FailedRun;
import minos.shrink.RealTrials;
import minos.shrink.RecordedSchedules;
import minos.shrink.RunSchedule;
import minos.shrink.ShrinkDeadline;
import minos.shrink.Shrinker;
import minos.suite.finding.Symptom;

/**
 * A recorded run, and the finding that shrinking must preserve.
 *
 * @param run the template for all smaller runs
 * @param originalRun what happened in the recorded run; its {@code recording} is empty
 */
public record RecordedFailure(
    RunnableTest run, Finding targetFinding, FailedRun<Optional<FinishedRun>> originalRun) {

  /**
   * The result of shrinking.
   *
   * @param triedAllCandidates whether all smaller candidates were tried
   * @param hasMinimalFaultGroups whether the search for the groups of faults that the failure needs
   *     has finished; see {@link Shrinker#hasMinimalFaultGroups}
   * @param otherFindingRuns the first run for each unrelated finding, keyed by the finding's title
   */
  public record ShrinkOutcome(
      RealTrials.Result<Optional<FinishedRun>> result,
      long runCount,
      boolean triedAllCandidates,
      boolean hasMinimalFaultGroups,
      Map<String, FinishedRun> otherFindingRuns) {

    /** Returns the smallest failed run as a scenario; empty if no smaller run failed. */
    public Optional<Scenario> scenario(Optional<String> fingerprint) {
      return result
          .smallest()
          .recording()
          .map(it ->
              Scenario.of(it.info().test(), result.failedRepeats(), result.repeats(), fingerprint));
    }
  }

  /**
   * Returns the findings of a run. Rechecks the history, since the stored verdict only references
   * the contradicting operations.
   */
  public static List<Finding> recheckFindings(
      RecordedRun recorded, Workload workload, ShrinkDeadline deadline) throws FileAccessException {
    Duration halfOfBudget = Duration.ofNanos(deadline.budgetNanos() / 2);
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

  public static RecordedFailure of(
      RecordedRun recorded, Finding targetFinding, Workload workload, SystemUnderTest system)
      throws FileAccessException {
    Test test = recorded.testWithoutUnusedBallast();
    return new RecordedFailure(
        new RunnableTest(test, workload, system),
        targetFinding,
        new FailedRun<>(
            schedule(recorded, system),
            recorded.history(),
            ShrinkCandidateRun.contradiction(targetFinding),
            ShrinkCandidateRun.findingNanos(
                targetFinding, VerdictJson.readBallastViolationTimes(recorded.folder())),
            ShrinkCandidateRun.messageFaults(recorded.folder(), test),
            /* recording= */ Optional.empty()));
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

  /**
   * Searches for the smallest run that still has the finding.
   *
   * @param suiteSymptom what a run must show, if the goal is the regression test of a suite.
   *     Operations are then generated anew, since fixed ones miss the bug when timing changes
   * @param tempFolder receives the failed runs
   */
  public ShrinkOutcome shrink(
      Optional<Symptom> suiteSymptom,
      TemporaryResultsFolder tempFolder,
      ShrinkDeadline deadline,
      RealTrials.Listener progress) {
    SystemUnderTest system = run.system();
    boolean isForSuite = suiteSymptom.isPresent();
    ShrinkCandidateRun.Context context =
        new ShrinkCandidateRun.Context(
            run.test(),
            run.workload(),
            system,
            tempFolder,
            targetFinding,
            suiteSymptom,
            /* otherFindingRuns= */ new ConcurrentSkipListMap<>(),
            new AtomicInteger());
    // If the run chose the node of each operation, a replay would miss the leader whenever
    // another node is elected.
    boolean replaysRecordedOperations = !system.clientsSwitchNodes();
    RealTrials<Optional<FinishedRun>> trials =
        new RealTrials<>(
            isForSuite ? originalRun.asScenario() : originalRun,
            replaysRecordedOperations,
            parallelism(system, run.test()),
            deadline,
            schedule -> new ShrinkCandidateRun(context, schedule),
            progress);
    boolean hasFixedNodes = system.definedNodes().isPresent() || system.roles().areNamed();
    Shrinker.Listener ignoreReductions = (reduction, before, after, runs) -> {};
    Shrinker shrinker =
        new Shrinker(
            originalRun.schedule(),
            trials,
            /* reportsLeader= */ false, // schedule() has already aimed faults at the leader
            hasFixedNodes,
            ignoreReductions);

    if (isForSuite) {
      shrinker.neverReplacingKillsWithPauses().reduceFaultGroups();
    }
    // The result comes from the trials, which keep the smallest failed run.
    RunSchedule unused = shrinker.run();
    boolean triedAllCandidates = !trials.isTimeUp();
    return new ShrinkOutcome(
        isForSuite ? measureWithoutOtherFindings(trials, context) : trials.measureResult(),
        trials.runCount(),
        triedAllCandidates,
        shrinker.hasMinimalFaultGroups(),
        context.otherFindingRuns());
  }

  /**
   * One bug may show with several causes. As in replays, a run with another one has neither failed
   * nor passed.
   */
  private static <R> RealTrials.Result<R> measureWithoutOtherFindings(
      RealTrials<R> trials, ShrinkCandidateRun.Context context) {
    context.otherFindingCount().set(0);
    RealTrials.Result<R> all = trials.measureResult();
    return new RealTrials.Result<>(
        all.smallest(), all.repeats() - context.otherFindingCount().get(), all.failedRepeats());
  }

  /**
   * The number of parallel runs: one per core in containers, and two per core otherwise, since
   * programs mostly wait. Always 1 if the system allows no parallel runs.
   */
  public static int parallelism(SystemUnderTest system, Test test) {
    World world = test.deployment().world();
    int cores = Runtime.getRuntime().availableProcessors();
    if (!system.runsSideBySide(world)) {
      return 1;
    }
    return world.runsImages() ? cores : 2 * cores;
  }
}

package minos.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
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
import minos.shrink.RunSchedule;
import minos.shrink.ShrinkDeadline;
import minos.shrink.Shrinker;

/**
 * A recorded run, and the finding that shrinking must keep.
 *
 * @param run its test is the pattern of all smaller ones
 */
public record RecordedFailure(
    RunnableTest run, Finding wanted, FailedRun<Optional<FinishedRun>> whole) {

  /**
   * @param isComplete whether everything smaller was tried
   * @param isMinimal see {@link Shrinker#hasMinimalGroups}
   * @param others the first run with each other finding, by the title of that
   */
  public record Shrunk(
      RealTrials.Result<Optional<FinishedRun>> result,
      long runs,
      boolean isComplete,
      boolean isMinimal,
      List<String> otherTriggers,
      Map<String, FinishedRun> others) {

    /** Empty if no smaller run has failed. */
    public Optional<Scenario> scenario(Optional<String> fingerprint) {
      return result
          .smallest()
          .recording()
          .map(it ->
              Scenario.of(it.info().test(), result.failedRepeats(), result.repeats(), fingerprint));
    }
  }

  /** Checks a run again, since its files only name the operations of a contradiction. */
  public static List<Finding> findings(
      RecordedRun recorded, Workload workload, ShrinkDeadline deadline) throws FileAccessException {
    Limits limits =
        new Limits(Duration.ofNanos(deadline.budgetNanos() / 2), Limits.DEFAULT.memoryBytes());
    Checker checker = RunChecker.of(workload, recorded.testAsFarAsRun().workloadOptions());
    Verdict verdict = new TimedCheck(limits).check(recorded.history(), checker).verdict();
    List<Finding> findings =
        VerdictJson.ofRun(recorded.folder())
            .orElse(Outcome.EMPTY)
            .withHistory(verdict, recorded.history().operations())
            .distinctFindings();
    if (findings.isEmpty()
        && VerdictJson.validity(recorded.folder()).equals(Optional.of(Validity.INVALID))) {
      // The check has had less time here than in the run.
      return List.of(Finding.of(RunCheck.HISTORY, true, VerdictJson.reasons(recorded.folder())));
    }
    return findings;
  }

  public static RecordedFailure of(
      RecordedRun recorded, Finding wanted, Workload workload, SystemUnderTest system)
      throws FileAccessException {
    Test test = recorded.testAsFarAsRun();
    return new RecordedFailure(
        new RunnableTest(test, workload, system),
        wanted,
        new FailedRun<>(
            schedule(recorded, system),
            recorded.history(),
            ShrinkCandidateRun.contradiction(wanted),
            ShrinkCandidateRun.moments(wanted, VerdictJson.wrongBallastNanos(recorded.folder())),
            ShrinkCandidateRun.mishaps(recorded.folder(), test),
            Optional.empty()));
  }

  /** The operations and faults of a run; faults follow the roles of their nodes. */
  public static RunSchedule schedule(RecordedRun recorded, SystemUnderTest system) {
    return RunSchedule.of(recorded.info().testAsRun(), recorded.history(), recorded.faults(), true)
        .byRole(system);
  }

  /**
   * @param isForSuite whether to look for a regression test: any symptom of its class will do, and
   *     the workload makes the operations, since a few fixed ones miss the bug once the timing
   *     changes
   * @param files receives the failed runs
   */
  public Shrunk shrink(
      boolean isForSuite,
      TemporaryResultsFolder files,
      ShrinkDeadline deadline,
      RealTrials.Listener progress) {
    SystemUnderTest system = run.system();
    ShrinkCandidateRun.Setting setting =
        new ShrinkCandidateRun.Setting(
            run.test(),
            run.workload(),
            system,
            files,
            wanted,
            isForSuite,
            new ConcurrentSkipListMap<>());
    RealTrials<Optional<FinishedRun>> trials =
        new RealTrials<>(
            isForSuite ? whole.withoutItsOperations() : whole,
            !system.clientsSwitchNodes(),
            runsAtATime(),
            deadline,
            schedule -> new ShrinkCandidateRun(setting, schedule),
            progress);
    boolean fixedNodes = system.definedNodes().isPresent() || system.roles().areNamed();
    Shrinker shrinker =
        new Shrinker(
            whole.schedule(), trials, false, fixedNodes, (what, before, after, runs) -> {});
    List<String> otherTriggers = List.of();
    if (isForSuite) {
      shrinker.withoutNewPauses().reduceFaultGroups();
      otherTriggers =
          wanted.kind() == Finding.Kind.CONTRADICTION ? trials.otherTriggers() : List.of();
    }
    RunSchedule unused = shrinker.run();
    boolean isComplete = !trials.isOver();
    return new Shrunk(
        trials.result(),
        trials.count(),
        isComplete,
        shrinker.hasMinimalGroups(),
        otherTriggers,
        setting.others());
  }

  /**
   * One per core in containers, and two per core outside, since programs mostly wait; always 1 if
   * the system allows only one.
   */
  public int runsAtATime() {
    World world = run.test().deployment().world();
    int cores = Runtime.getRuntime().availableProcessors();
    if (!run.system().runsSideBySide(world)) {
      return 1;
    }
    return world.runsImages() ? cores : 2 * cores;
  }
}

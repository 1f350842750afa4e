package minos.scenario;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.function.Predicate;
import minos.check.Counterexample;
import minos.cluster.ClusterFailed;
import minos.cluster.Mishap;
import minos.cluster.SystemUnderTest;
import minos.execution.RunExecution;
import minos.execution.RunListener;
import minos.execution.RunRequest;
import minos.execution.TemporaryResultsFolder;
import minos.history.Operation;
import minos.outcome.Finding;
import minos.outcome.RunCheck;
import minos.outcome.stack.Signature;
import minos.process.message.MessageDeliveryFaults;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RecordedRun;
import minos.results.RunFolder;
import minos.run.BackgroundResults;
import minos.run.RunOptions;
import minos.run.Test;
import minos.run.Workload;
import minos.run.series.Neighbourhood;
import minos.shrink.FailedRun;
import minos.shrink.Reduction;
import minos.shrink.RunSchedule;
import minos.shrink.ScheduleExecution;
import minos.shrink.WantedBug;
import tools.jackson.core.JacksonException;

/**
 * Executes a candidate (a reduced schedule of operations and faults) as a normal run, but keeps its
 * files only if it fails.
 */
final class ShrinkCandidateRun implements ScheduleExecution<Optional<FinishedRun>> {
  private final Context context;
  private final Reduction candidate;
  private final RunExecution execution;

  /**
   * State shared by all candidate runs.
   *
   * @param templateTest the recorded test, which supplies all settings that a schedule lacks
   * @param otherFindingRuns collects the first run for each unrelated finding, keyed by title
   * @param otherFindingCount counts all runs that such a finding has ended
   * @param seenCauses collects the identities under which the bug has shown
   * @param seenBeside collects those of the accepted findings that its runs had, too
   * @param roundsWithoutBug counts the rounds of the other runs, also of those that were cut off
   * @param isBesideAccepted whether an accepted finding has shown. It could come first in every
   *     run, so runs no longer end at their first violation
   * @param isMeasuring whether runs measure the rate of the result, which must then stay as it is
   */
  record Context(
      Test templateTest,
      Workload workload,
      SystemUnderTest system,
      TemporaryResultsFolder tempFolder,
      WantedBug bug,
      Predicate<Finding> isAccepted,
      Map<String, FinishedRun> otherFindingRuns,
      AtomicInteger otherFindingCount,
      Set<Signature> seenCauses,
      Set<Signature> seenBeside,
      DoubleAdder roundsWithoutBug,
      AtomicBoolean isBesideAccepted,
      AtomicBoolean isMeasuring) {
    /**
     * Builds the test for a schedule. If the finding is a crash, enables {@code --check-nodes},
     * without which a crash is no violation.
     */
    Test buildTest(RunSchedule schedule) {
      return withNodeChecks(schedule.toTest(templateTest));
    }

    Test buildTest(Reduction candidate) {
      if (!candidate.isOriginalTest()) {
        return buildTest(candidate.schedule());
      }
      // The seeds are those of a replay: only a test that draws faults keeps its own.
      return withNodeChecks(
          templateTest.drawsFaults()
              ? templateTest
              : templateTest.withSeed(candidate.schedule().seed()));
    }

    private Test withNodeChecks(Test test) {
      return test.withNodeChecks(bug.finding().kind() == Finding.Kind.CRASH);
    }
  }

  ShrinkCandidateRun(Context context, Reduction candidate) {
    this.context = context;
    this.candidate = candidate;
    RunRequest request =
        RunRequest.of(
            context
                .buildTest(candidate)
                .with(RunOptions.FAIL_FAST, !context.isBesideAccepted().get()),
            context.workload(),
            context.system(),
            context.tempFolder().folder());
    this.execution = new RunExecution(request, RunListener.NONE);
  }

  @Override
  public Ending<Optional<FinishedRun>> execute() {
    FinishedRun finished;
    try {
      finished = execution.execute();
    } catch (ClusterFailed | FileAccessException | RuntimeException e) {
      return new Ending.Aborted<>(String.valueOf(e.getMessage()), execution.isAborted());
    }
    List<Finding> findings = finished.outcome().distinctFindings();
    Optional<Finding> matchingFinding =
        findings.stream().filter(context.bug()::isShownBy).findFirst();
    if (matchingFinding.isEmpty()) {
      context.roundsWithoutBug().add(finished.roundsInjected());
      if (findings.isEmpty() || execution.isAborted() || !keepsOtherFinding(finished, findings)) {
        TemporaryResultsFolder.delete(finished.folder());
      }
      return execution.isAborted()
          ? new Ending.Aborted<>("", /* wasCancelled= */ true)
          : new Ending.Passed<>();
    }
    context.seenCauses().add(matchingFinding.get().identity(context.workload().name()));
    findings.stream()
        .filter(context.isAccepted())
        .forEach(it -> context.seenBeside().add(it.identity(context.workload().name())));
    return candidate.isOriginalTest()
        ? asRecorded(finished, matchingFinding.get())
        : asScheduled(finished, matchingFinding.get());
  }

  /** Only the run's files tell which faults it has drawn. */
  private Ending<Optional<FinishedRun>> asRecorded(FinishedRun finished, Finding finding) {
    try {
      return new Ending.Failed<>(
          TimedSearch.failedRun(
              RecordedRun.read(finished.folder()),
              context.system(),
              finding,
              Optional.of(finished)));
    } catch (FileAccessException e) {
      return new Ending.Aborted<>(String.valueOf(e.getMessage()), /* wasCancelled= */ false);
    }
  }

  private Ending<Optional<FinishedRun>> asScheduled(FinishedRun finished, Finding finding) {
    RunSchedule schedule = candidate.schedule();
    RunSchedule executed =
        (context.isMeasuring().get() ? schedule : schedule.withoutMisses(finished.faults()))
            .executedPrefix(finished.history());
    List<Long> wrongBallastNanos =
        finished.coverage().background().ballast().contradiction().stream()
            .map(BackgroundResults.BallastOperation::nanos)
            .toList();
    return new Ending.Failed<>(
        new FailedRun<>(
            executed,
            finished.history(),
            contradiction(finding),
            findingNanos(finding, wrongBallastNanos),
            messageFaults(finished.folder(), context.templateTest()),
            Optional.of(withExecutedSchedule(executed, finished))));
  }

  /** Notes a run that has only findings of other bugs, and returns whether its files are kept. */
  private boolean keepsOtherFinding(FinishedRun run, List<Finding> findings) {
    boolean areAccepted = findings.stream().allMatch(context.isAccepted());
    if (!areAccepted || run.info().test().get(RunOptions.FAIL_FAST)) {
      context.otherFindingCount().incrementAndGet();
    }
    context.isBesideAccepted().compareAndSet(false, areAccepted);
    return !areAccepted
        && context.otherFindingRuns().putIfAbsent(findings.getFirst().title(), run) == null;
  }

  /** Trims the run's test to the executed operations and faults, so that a replay does the same. */
  private FinishedRun withExecutedSchedule(RunSchedule executed, FinishedRun finished) {
    return new FinishedRun(
        finished.folder(),
        finished.info().withTest(context.buildTest(executed)),
        finished.history(),
        finished.outcome(),
        finished.faults(),
        finished.coverage(),
        finished.checkNanos());
  }

  /** The operations of the history that show a finding; none for a finding outside the history. */
  static List<Operation> contradiction(Finding finding) {
    return finding.check() == RunCheck.HISTORY
        ? finding.evidence().counterexample().map(Counterexample::core).orElse(List.of())
        : List.of();
  }

  /**
   * Returns the times at which a finding outside the history became visible.
   *
   * @param wrongBallastNanos the times of the ballast operations that contradict each other;
   *     ballast is background load that the history does not record
   */
  static List<Long> findingNanos(Finding finding, List<Long> wrongBallastNanos) {
    return finding.check() == RunCheck.BALLAST
        ? wrongBallastNanos
        : finding.evidence().nanos().stream().map(nanos -> Math.max(0, nanos)).boxed().toList();
  }

  /** Messages that were lost, duplicated or late; none if the log cannot be read. */
  static List<Mishap> messageFaults(RunFolder run, Test test) {
    try {
      return MessageDeliveryFaults.readFromLogs(run.nodesFolder(), test.nodeNames());
    } catch (IOException | JacksonException e) {
      return List.of();
    }
  }

  @Override
  public void cancel() {
    execution.cancel();
  }

  @Override
  public void enter(Neighbourhood neighbourhood) {
    execution.enter(neighbourhood);
  }

  @Override
  public boolean isStarting() {
    return execution.isStarting();
  }

  @Override
  public void removeCluster() {
    execution.removeCluster();
  }
}

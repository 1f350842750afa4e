package minos.scenario;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import minos.process.message.MessageDeliveryFaults;
import minos.results.FileAccessException;
import minos.results.FinishedRun;
import minos.results.RunFolder;
import minos.run.Depth;
import minos.run.Test;
import minos.run.Workload;
import minos.shrink.FailedRun;
import minos.shrink.RunSchedule;
import minos.shrink.ScheduleExecution;

/**
 * Runs a schedule, writing all the usual files of a run, and keeps the files only if the run fails.
 */
final class ShrinkCandidateRun implements ScheduleExecution<Optional<FinishedRun>> {
  private final Context context;
  private final RunSchedule schedule;
  private final RunExecution execution;

  /**
   * What all runs of a shrink have in common.
   *
   * @param templateTest the recorded test, which supplies all settings that are not in a schedule
   * @param targetFinding the finding that a run must have to count as failed
   * @param matchesBySymptomClass whether any symptom of the same class counts, too
   * @param otherFindingRuns for every different finding, receives the first run that has it, keyed
   *     by the finding's title
   */
  record Context(
      Test templateTest,
      Workload workload,
      SystemUnderTest system,
      TemporaryResultsFolder tempFolder,
      Finding targetFinding,
      boolean matchesBySymptomClass,
      Map<String, FinishedRun> otherFindingRuns) {
    /**
     * Builds the test to run and store for a schedule. Enables node checks for a crash, or its
     * replay would not fail.
     */
    Test test(RunSchedule schedule) {
      return schedule
          .toTest(templateTest)
          .withNodeChecks(targetFinding.kind() == Finding.Kind.CRASH);
    }
  }

  ShrinkCandidateRun(Context context, RunSchedule schedule) {
    this.context = context;
    this.schedule = schedule;
    RunRequest request =
        RunRequest.of(
                context.test(schedule),
                context.workload(),
                context.system(),
                context.tempFolder().folder())
            .with(RunRequest.Mode.FAIL_FAST, true);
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
    Optional<Finding> matchingFinding = findings.stream().filter(this::matchesTarget).findFirst();
    if (matchingFinding.isEmpty()) {
      if (findings.isEmpty()
          || execution.isAborted()
          || context.otherFindingRuns().containsKey(findings.getFirst().title())) {
        TemporaryResultsFolder.delete(finished.folder());
      } else {
        context.otherFindingRuns().put(findings.getFirst().title(), finished);
      }
      return execution.isAborted() ? new Ending.Aborted<>("", true) : new Ending.Passed<>();
    }
    RunSchedule executed = schedule.executedPrefix(finished.history());
    return new Ending.Failed<>(
        new FailedRun<>(
            executed,
            finished.history(),
            contradiction(matchingFinding.get()),
            findingNanos(
                matchingFinding.get(),
                finished.coverage().depth().ballast().contradiction().stream()
                    .map(Depth.Answer::nanos)
                    .toList()),
            messageFaults(finished.folder(), context.templateTest()),
            Optional.of(withExecutedSchedule(executed, finished))));
  }

  /** Trims the run's test to the executed operations and faults, so that a replay does the same. */
  private FinishedRun withExecutedSchedule(RunSchedule executed, FinishedRun finished) {
    return new FinishedRun(
        finished.folder(),
        finished.info().withTest(context.test(executed)),
        finished.history(),
        finished.outcome(),
        finished.faults(),
        finished.coverage(),
        finished.checkNanos());
  }

  /**
   * Removing operations changes a symptom: without a later read, a stale read looks like a lost
   * write.
   */
  private boolean matchesTarget(Finding finding) {
    boolean repeatsOperations =
        schedule.generatedLoad().isEmpty() && context.targetFinding().check() == RunCheck.HISTORY;
    return context.targetFinding().matches(finding)
        || ((repeatsOperations || context.matchesBySymptomClass())
            && finding.symptomClass().equals(context.targetFinding().symptomClass()));
  }

  /** The operations of the history that show a finding. */
  static List<Operation> contradiction(Finding finding) {
    return finding.check() == RunCheck.HISTORY
        ? finding.evidence().counterexample().map(Counterexample::core).orElse(List.of())
        : List.of();
  }

  /** Returns the times at which a finding outside the history became visible. */
  static List<Long> findingNanos(Finding finding, List<Long> wrongBallastNanos) {
    return finding.check() == RunCheck.BALLAST
        ? wrongBallastNanos
        : finding.evidence().nanos().stream().map(nanos -> Math.max(0, nanos)).boxed().toList();
  }

  /** Messages that were lost, duplicated or late; none if the log cannot be read. */
  static List<Mishap> messageFaults(RunFolder run, Test test) {
    try {
      return MessageDeliveryFaults.readFromLogs(run.nodesFolder(), test.nodeNames());
    } catch (IOException e) {
      return List.of();
    }
  }

  @Override
  public void cancel() {
    execution.abort();
  }
}

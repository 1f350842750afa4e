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

/** Runs a schedule with all files of a run, and keeps them only if it has failed. */
final class ShrinkCandidateRun implements ScheduleExecution<Optional<FinishedRun>> {
  private final Setting setting;
  private final RunSchedule schedule;
  private final RunExecution execution;

  /**
   * What all runs of a shrink have in common.
   *
   * @param pattern the recorded test, for all settings that are not in a schedule
   * @param wanted the finding that a run must have to count as failed
   * @param keepsOnlyClass whether any symptom of its class will do
   * @param others receives the first run with each other finding, by the title of that
   */
  record Setting(
      Test pattern,
      Workload workload,
      SystemUnderTest system,
      TemporaryResultsFolder files,
      Finding wanted,
      boolean keepsOnlyClass,
      Map<String, FinishedRun> others) {
    /** Also for the stored test: without its check of the nodes, a replay would not fail. */
    Test test(RunSchedule schedule) {
      return schedule.toTest(pattern).checkingNodes(wanted.kind() == Finding.Kind.CRASH);
    }
  }

  ShrinkCandidateRun(Setting setting, RunSchedule schedule) {
    this.setting = setting;
    this.schedule = schedule;
    RunRequest request =
        RunRequest.of(
                setting.test(schedule),
                setting.workload(),
                setting.system(),
                setting.files().folder())
            .with(RunRequest.Mode.FAIL_FAST, true);
    this.execution = new RunExecution(request, RunListener.NONE);
  }

  @Override
  public Ending<Optional<FinishedRun>> execute() {
    FinishedRun finished;
    try {
      finished = execution.execute();
    } catch (ClusterFailed | FileAccessException | RuntimeException e) {
      return new Ending.Aborted<>(String.valueOf(e.getMessage()), execution.isCutOff());
    }
    List<Finding> findings = finished.outcome().distinctFindings();
    Optional<Finding> same = findings.stream().filter(this::isWanted).findFirst();
    if (same.isEmpty()) {
      if (findings.isEmpty()
          || execution.isCutOff()
          || setting.others().containsKey(findings.getFirst().title())) {
        TemporaryResultsFolder.delete(finished.folder());
      } else {
        setting.others().put(findings.getFirst().title(), finished);
      }
      return execution.isCutOff() ? new Ending.Aborted<>("", true) : new Ending.Passed<>();
    }
    RunSchedule executed = schedule.executed(finished.history());
    return new Ending.Failed<>(
        new FailedRun<>(
            executed,
            finished.history(),
            contradiction(same.get()),
            moments(
                same.get(),
                finished.coverage().depth().ballast().contradiction().stream()
                    .map(Depth.Answer::nanos)
                    .toList()),
            mishaps(finished.folder(), setting.pattern()),
            Optional.of(of(executed, finished))));
  }

  /**
   * Returns the outcome with a test that has only the executed operations and faults, so that a
   * repetition does the same.
   */
  private FinishedRun of(RunSchedule executed, FinishedRun finished) {
    return new FinishedRun(
        finished.folder(),
        finished.info().of(setting.test(executed)),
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
  private boolean isWanted(Finding found) {
    boolean repeatsOperations =
        schedule.load().isEmpty() && setting.wanted().check() == RunCheck.HISTORY;
    return setting.wanted().matches(found)
        || ((repeatsOperations || setting.keepsOnlyClass())
            && found.symptomClass().equals(setting.wanted().symptomClass()));
  }

  /** The operations of the history that show a finding. */
  static List<Operation> contradiction(Finding finding) {
    return finding.check() == RunCheck.HISTORY
        ? finding.evidence().counterexample().map(Counterexample::core).orElse(List.of())
        : List.of();
  }

  /** When a finding showed that is not in the history. */
  static List<Long> moments(Finding finding, List<Long> ofBallast) {
    return finding.check() == RunCheck.BALLAST
        ? ofBallast
        : finding.evidence().nanos().stream().map(nanos -> Math.max(0, nanos)).boxed().toList();
  }

  /** Messages that were lost, duplicated or late; none if the log cannot be read. */
  static List<Mishap> mishaps(RunFolder run, Test test) {
    try {
      return MessageDeliveryFaults.in(run.nodes(), test.nodeNames());
    } catch (IOException e) {
      return List.of();
    }
  }

  @Override
  public void cutOff() {
    execution.cutOff();
  }
}

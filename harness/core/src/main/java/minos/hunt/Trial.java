package minos.hunt;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.Sighting;
import minos.cluster.SystemUnderTest;
import minos.cluster.UnexpectedReplyException;
import minos.history.History;
import minos.history.Op;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.run.RunResult;
import minos.run.RunnableTest;
import minos.run.Test;
import minos.run.TimedCheck;
import minos.run.Workload;
import minos.run.loop.FinalCheck;
import minos.run.loop.RunAbortedException;
import minos.run.loop.Runner;
import minos.run.trust.RunTrustCheck;
import minos.time.CpuTime;
import minos.time.Time;

/** One simulated run of a hunt or of shrinking. Writes no files. */
public record Trial(Test test, Workload workload, SystemUnderTest system) {
  /**
   * The outcome of a trial, and what it took.
   *
   * @param detectors those that found a violation, the earliest first
   * @param flawDeviations how often the planted flaw took effect; empty if there is no flaw, or the
   *     cluster does not count this
   * @param virtualNanos from the start of the load to the end of the final reads
   * @param processorNanos CPU time of the trial
   */
  public record Result(
      Outcome outcome,
      List<BugDetector> detectors,
      OptionalLong flawDeviations,
      long virtualNanos,
      long processorNanos) {
    /** The violations that a detector found, the most significant first. */
    public List<Finding> findingsOf(BugDetector detector) {
      return outcome.findings().stream()
          .filter(it -> it.isViolation() && BugDetector.of(it) == detector)
          .sorted(Comparator.comparing(Finding::kind))
          .toList();
    }

    /** Why the trial has not passed, although no detector fired. */
    Optional<String> doubt() {
      return !detectors.isEmpty() || outcome.validity() == Validity.VALID
          ? Optional.empty()
          : Optional.of(
              outcome.verdict().reasons().stream()
                  .findFirst()
                  .orElse("The history could not be checked."));
    }
  }

  /**
   * Runs the trial.
   *
   * @param detectors the detectors to use
   * @param shouldAbort whether to abandon the trial; checked after each simulated second
   * @return empty if the trial was abandoned
   */
  public Optional<Result> run(Set<BugDetector> detectors, BooleanSupplier shouldAbort)
      throws ClusterFailed {
    long startCpuNanos = CpuTime.nanos();
    RunnableTest run = new RunnableTest(test, workload, system);
    Time time = run.newEventLoop();
    SystemUnderTest.Setup setup =
        run.setup(test.name(), /* keep= */ false, detectors.contains(BugDetector.INVARIANT));
    try (Cluster cluster = system.start(setup, time)) {
      Outcome outcome;
      OptionalLong deviations;
      try {
        outcome = runAndCheck(run, cluster, time, finalCheck(detectors), shouldAbort);
        deviations = cluster.flawDeviations();
      } catch (UnexpectedReplyException e) {
        outcome = RunTrustCheck.outcome(e);
        // The reply shows that the planted flaw, if any, took effect.
        deviations =
            test.deployment().flaws().isEmpty() ? OptionalLong.empty() : OptionalLong.of(1);
      }
      List<BugDetector> fired =
          outcome.findings().stream()
              .filter(Finding::isViolation)
              .map(BugDetector::of)
              .filter(detectors::contains)
              .distinct()
              .sorted(
                  Comparator.comparingLong((BugDetector it) -> firedAtNanos(it, cluster))
                      .thenComparing(it -> it))
              .toList();
      return Optional.of(
          new Result(outcome, fired, deviations, time.nanos(), CpuTime.nanos() - startCpuNanos));
    } catch (RunAbortedException e) {
      return Optional.empty();
    }
  }

  private Outcome runAndCheck(
      RunnableTest run, Cluster cluster, Time time, FinalCheck check, BooleanSupplier shouldAbort) {
    List<Op> ops = new ArrayList<>();
    RunResult result =
        new Runner(
                run.plan(cluster), cluster, time, ops::add, status -> abortIfRequested(shouldAbort))
            .run(run, check);
    History history = new History(ops);
    TimedCheck timedCheck = new TimedCheck(Limits.DEFAULT);
    Verdict verdict = timedCheck.check(history, run.checker()).verdict();
    abortIfRequested(shouldAbort);
    Outcome ofRun =
        RunTrustCheck.outcome(
            result, test.clients().settings().availability(), /* checksNodes= */ true);
    return timedCheck.addTo(ofRun, history, verdict, run.checker());
  }

  private static void abortIfRequested(BooleanSupplier shouldAbort) {
    if (shouldAbort.getAsBoolean()) {
      throw new RunAbortedException();
    }
  }

  private FinalCheck finalCheck(Set<BugDetector> detectors) {
    if (detectors.contains(BugDetector.LIVENESS)) {
      return FinalCheck.LIVENESS;
    }
    // Servers must answer final requests only if the test limits the time that recovery may take.
    return test.faults().recoveryLimit().isPresent() ? FinalCheck.REQUESTS : FinalCheck.NONE;
  }

  /** The history and liveness are checked only at the end of the run. */
  private static long firedAtNanos(BugDetector detector, Cluster cluster) {
    return switch (detector) {
      case INVARIANT -> cluster.sighting().map(Sighting::nanos).orElse(Long.MAX_VALUE);
      case NODE -> cluster.firstDeath().orElse(Long.MAX_VALUE);
      case HISTORY, LIVENESS -> Long.MAX_VALUE;
    };
  }
}

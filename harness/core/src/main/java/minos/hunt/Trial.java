package minos.hunt;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import minos.check.Limits;
import minos.check.Validity;
import minos.check.Verdict;
import minos.cluster.Cluster;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.cluster.UnexpectedReplyException;
import minos.history.History;
import minos.history.Op;
import minos.outcome.Finding;
import minos.outcome.Outcome;
import minos.outcome.RunCheck;
import minos.run.RunnableTest;
import minos.run.Test;
import minos.run.TimedCheck;
import minos.run.Workload;
import minos.run.loop.FinalCheck;
import minos.run.loop.RunAbortedException;
import minos.run.loop.Runner;
import minos.run.trust.RunObservations;
import minos.time.CpuTime;
import minos.time.Time;

/** One simulated run of a hunt for planted bugs. Returns what was detected; writes no files. */
public record Trial(Test test, Workload workload, SystemUnderTest system) {
  /**
   * A bug that a detector found, and the simulated time of the detection.
   *
   * @param title a short name of the failure, such as the violated invariant's
   * @param details empty if the title suffices
   * @param findings the most significant first; none if the run was aborted
   */
  public record Detection(long nanos, String title, String details, List<Finding> findings) {
    public Detection(long nanos, String title) {
      this(nanos, title, /* details= */ "", /* findings= */ List.of());
    }

    public String description() {
      return details.isEmpty() ? title : title + ": " + details;
    }
  }

  /**
   * The result of a trial.
   *
   * @param detections what each detector found; empty if nothing is wrong
   * @param doubt why the verdict is unknown, if no detector fired
   * @param flawDeviations how often the planted flaw took effect; empty if there is no flaw, or the
   *     cluster does not count this
   * @param virtualNanos from the start of the load to the end of the final reads
   * @param processorNanos CPU time of the trial
   */
  public record Result(
      Map<BugDetector, Detection> detections,
      Optional<String> doubt,
      OptionalLong flawDeviations,
      long virtualNanos,
      long processorNanos) {
    public boolean hasCaughtBug() {
      return !detections.isEmpty();
    }

    /**
     * The first detector that found something; ties are broken by the order of {@link BugDetector}.
     */
    BugDetector firstDetector() {
      return detections.entrySet().stream()
          .min(
              Comparator.comparingLong(
                      (Map.Entry<BugDetector, Detection> each) -> each.getValue().nanos())
                  .thenComparing(Map.Entry::getKey))
          .orElseThrow()
          .getKey();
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
    try {
      return Optional.of(runAndCheck(detectors, shouldAbort));
    } catch (RunAbortedException e) {
      return Optional.empty();
    }
  }

  private static void abortIfRequested(BooleanSupplier shouldAbort) {
    if (shouldAbort.getAsBoolean()) {
      throw new RunAbortedException();
    }
  }

  private Result runAndCheck(Set<BugDetector> detectors, BooleanSupplier shouldAbort)
      throws ClusterFailed {
    long startCpuNanos = CpuTime.nanos();
    RunnableTest run = new RunnableTest(test, workload, system);
    Time time = run.newEventLoop();
    SystemUnderTest.Setup setup =
        run.setup(test.name(), /* keep= */ false, detectors.contains(BugDetector.INVARIANT));
    List<Op> history = new ArrayList<>();
    try (Cluster cluster = system.start(setup, time)) {
      RunObservations observations =
          new Runner(
                  run.plan(cluster),
                  cluster,
                  time,
                  history::add,
                  status -> abortIfRequested(shouldAbort))
              .run(run, finalCheck(detectors));
      History fullHistory = new History(history);
      Verdict historyVerdict =
          new TimedCheck(Limits.DEFAULT).check(fullHistory, run.checker()).verdict();
      // Only what clients can notice; failures inside nodes have their own detectors.
      Outcome clientOutcome =
          observations
              .outcome(/* checksNodes= */ false)
              .withHistoryVerdict(
                  historyVerdict,
                  historyVerdict.validity() == Validity.INVALID
                      ? fullHistory.operations()
                      : List.of());
      abortIfRequested(shouldAbort);
      Map<BugDetector, Detection> byDetector = detections(clientOutcome, observations, cluster);
      byDetector.keySet().retainAll(detectors);
      Optional<String> doubt =
          byDetector.isEmpty() ? doubt(clientOutcome.verdict()) : Optional.empty();
      return new Result(
          byDetector,
          doubt,
          cluster.flawDeviations(),
          time.nanos(),
          CpuTime.nanos() - startCpuNanos);
    } catch (UnexpectedReplyException e) {
      String message = String.valueOf(e.getMessage());
      boolean countsAsCatch = detectors.contains(BugDetector.HISTORY);
      // The reply shows that the planted flaw, if any, took effect.
      OptionalLong deviations =
          test.deployment().flaws().isEmpty() ? OptionalLong.empty() : OptionalLong.of(1);
      return new Result(
          countsAsCatch
              ? Map.of(BugDetector.HISTORY, new Detection(time.nanos(), message))
              : Map.of(),
          countsAsCatch ? Optional.empty() : Optional.of(message),
          deviations,
          time.nanos(),
          CpuTime.nanos() - startCpuNanos);
    }
  }

  private FinalCheck finalCheck(Set<BugDetector> detectors) {
    if (detectors.contains(BugDetector.LIVENESS)) {
      return FinalCheck.LIVENESS;
    }
    // Servers must answer final requests only if the test limits the time that recovery may take.
    return test.faults().recoveryLimit().isPresent() ? FinalCheck.REQUESTS : FinalCheck.NONE;
  }

  private static Map<BugDetector, Detection> detections(
      Outcome clientOutcome, RunObservations observations, Cluster cluster) {
    long endNanos = observations.endNanos();
    Map<BugDetector, Detection> byDetector = new EnumMap<>(BugDetector.class);
    if (clientOutcome.validity() == Validity.INVALID) {
      byDetector.put(BugDetector.HISTORY, historyDetection(clientOutcome, endNanos));
    }
    Outcome fullOutcome = observations.outcome(/* checksNodes= */ true);
    List<String> exitMessages = observations.result().servers().exitMessages();
    if (!exitMessages.isEmpty()) {
      byDetector.put(
          BugDetector.NODE,
          new Detection(
              cluster.firstDeath().orElse(endNanos),
              exitMessages.getFirst(),
              /* details= */ "",
              fullOutcome.findingsOf(RunCheck.NODES)));
    }
    observations
        .livenessFailure()
        .ifPresent(reason ->
            byDetector.put(
                BugDetector.LIVENESS,
                new Detection(
                    endNanos,
                    reason,
                    /* details= */ "",
                    fullOutcome.findingsOf(RunCheck.LIVENESS))));
    observations
        .violatedInvariant()
        .ifPresent(violation ->
            byDetector.put(
                BugDetector.INVARIANT,
                new Detection(
                    violation.nanos(),
                    violation.property(),
                    violation.what(),
                    fullOutcome.findingsOf(RunCheck.INVARIANTS))));
    return byDetector;
  }

  private static Detection historyDetection(Outcome clientOutcome, long endNanos) {
    List<Finding> violations =
        clientOutcome.findings().stream()
            .filter(Finding::isViolation)
            .sorted(Comparator.comparing(Finding::kind))
            .toList();
    RunCheck firstCheck =
        violations.stream().map(Finding::check).sorted().findFirst().orElse(RunCheck.HISTORY);
    String title =
        firstCheck == RunCheck.HISTORY
            ? "the history violates its model"
            : "the check of " + firstCheck.label() + " fails";
    return new Detection(endNanos, title, /* details= */ "", violations);
  }

  private static Optional<String> doubt(Verdict verdict) {
    return verdict.validity() == Validity.UNKNOWN
        ? Optional.of(
            verdict.reasons().stream().findFirst().orElse("The history could not be checked."))
        : Optional.empty();
  }
}

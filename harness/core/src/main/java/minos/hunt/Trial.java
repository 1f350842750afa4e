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

/** One simulated run of a hunt, which returns what the detectors found and stores nothing. */
public record Trial(Test test, Workload workload, SystemUnderTest system) {
  /**
   * A bug that a detector found, and the simulated time at which it did.
   *
   * @param title names the failure briefly, such as the invariant
   * @param details empty if the title says all
   * @param findings the most telling first; none if the run broke off
   */
  public record Detection(long nanos, String title, String details, List<Finding> findings) {
    public Detection(long nanos, String title) {
      this(nanos, title, "", List.of());
    }

    public String what() {
      return details.isEmpty() ? title : title + ": " + details;
    }
  }

  /**
   * The result of a trial.
   *
   * @param detections what each detector found; empty if nothing is wrong
   * @param doubt why the run is not valid, although nothing was found
   * @param flawDeviations how often the nodes' flaw took effect; empty if there is none, or if that
   *     is unknown
   * @param virtualNanos from the start of the load to the end of the final reads
   * @param processorNanos CPU time of the trial
   */
  public record Result(
      Map<BugDetector, Detection> detections,
      Optional<String> doubt,
      OptionalLong flawDeviations,
      long virtualNanos,
      long processorNanos) {
    public boolean caught() {
      return !detections.isEmpty();
    }

    /**
     * The first detector that found something; of several at the same time, the first one in the
     * order of {@link BugDetector}.
     */
    BugDetector first() {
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
   * @param detectors the detectors to use
   * @param isOver whether to abandon the trial; checked after each simulated second
   * @return empty if it was abandoned
   */
  public Optional<Result> run(Set<BugDetector> detectors, BooleanSupplier isOver)
      throws ClusterFailed {
    try {
      return Optional.of(outcome(detectors, isOver));
    } catch (RunAbortedException e) {
      return Optional.empty();
    }
  }

  private static void requireTime(BooleanSupplier isOver) {
    if (isOver.getAsBoolean()) {
      throw new RunAbortedException();
    }
  }

  private Result outcome(Set<BugDetector> detectors, BooleanSupplier isOver) throws ClusterFailed {
    long begun = CpuTime.nanos();
    RunnableTest run = new RunnableTest(test, workload, system);
    Time time = run.newTime();
    SystemUnderTest.Setup setup =
        run.setup(test.name(), false, detectors.contains(BugDetector.INVARIANT));
    List<Op> history = new ArrayList<>();
    try (Cluster cluster = system.start(setup, time)) {
      RunObservations observed =
          new Runner(run.plan(cluster), cluster, time, history::add, status -> requireTime(isOver))
              .run(run, finalCheck(detectors));
      History whole = new History(history);
      Verdict ofHistory = new TimedCheck(Limits.DEFAULT).check(whole, run.checker()).verdict();
      Outcome ofClients =
          observed
              .outcome(false)
              .withHistory(
                  ofHistory,
                  ofHistory.validity() == Validity.INVALID ? whole.operations() : List.of());
      requireTime(isOver);
      Map<BugDetector, Detection> seen = detections(ofClients, observed, cluster);
      seen.keySet().retainAll(detectors);
      Optional<String> doubt = seen.isEmpty() ? doubt(ofClients.verdict()) : Optional.empty();
      return new Result(
          seen, doubt, cluster.flawDeviations(), time.nanos(), CpuTime.nanos() - begun);
    } catch (UnexpectedReplyException e) {
      String what = String.valueOf(e.getMessage());
      boolean counts = detectors.contains(BugDetector.HISTORY);
      return new Result(
          counts ? Map.of(BugDetector.HISTORY, new Detection(time.nanos(), what)) : Map.of(),
          counts ? Optional.empty() : Optional.of(what),
          test.deployment().flaws().isEmpty() ? OptionalLong.empty() : OptionalLong.of(1),
          time.nanos(),
          CpuTime.nanos() - begun);
    }
  }

  private FinalCheck finalCheck(Set<BugDetector> detectors) {
    if (detectors.contains(BugDetector.LIVENESS)) {
      return FinalCheck.LIVENESS;
    }
    // Without a promise of recovery, unanswered requests cannot make the run fail.
    return test.faults().recovery().isPresent() ? FinalCheck.REQUESTS : FinalCheck.NONE;
  }

  private static Map<BugDetector, Detection> detections(
      Outcome ofClients, RunObservations observed, Cluster cluster) {
    long ended = observed.endNanos();
    Map<BugDetector, Detection> seen = new EnumMap<>(BugDetector.class);
    if (ofClients.validity() == Validity.INVALID) {
      String title =
          ofClients.findings().stream()
              .filter(Finding::isViolation)
              .map(Finding::check)
              .min(Comparator.naturalOrder())
              .filter(check -> check != RunCheck.HISTORY)
              .map(check -> "the check of " + check.label() + " fails")
              .orElse("the history violates its model");
      List<Finding> violations =
          ofClients.findings().stream()
              .filter(Finding::isViolation)
              .sorted(Comparator.comparing(Finding::kind))
              .toList();
      seen.put(BugDetector.HISTORY, new Detection(ended, title, "", violations));
    }
    Outcome ofNodes = observed.outcome(true);
    List<String> deaths = observed.result().servers().deaths();
    if (!deaths.isEmpty()) {
      seen.put(
          BugDetector.NODE,
          new Detection(
              cluster.firstDeath().orElse(ended),
              deaths.getFirst(),
              "",
              ofNodes.foundBy(RunCheck.NODES)));
    }
    observed
        .livenessFailure()
        .ifPresent(why ->
            seen.put(
                BugDetector.LIVENESS,
                new Detection(ended, why, "", ofNodes.foundBy(RunCheck.LIVENESS))));
    observed
        .brokenInvariant()
        .ifPresent(it ->
            seen.put(
                BugDetector.INVARIANT,
                new Detection(
                    it.nanos(), it.property(), it.what(), ofNodes.foundBy(RunCheck.INVARIANTS))));
    return seen;
  }

  private static Optional<String> doubt(Verdict verdict) {
    return verdict.validity() == Validity.UNKNOWN
        ? Optional.of(
            verdict.reasons().stream().findFirst().orElse("The history could not be checked."))
        : Optional.empty();
  }
}

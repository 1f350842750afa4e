package minos.shrink;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.ClusterFailed;
import minos.cluster.SystemUnderTest;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.hunt.BugDetector;
import minos.hunt.Trial;
import minos.outcome.Finding;
import minos.run.Test;
import minos.run.Workload;

/**
 * Checks whether a reduced schedule (a run's operations and faults) fails in the same way as the
 * recorded run.
 *
 * @param baseTest supplies all settings that a schedule lacks
 * @param detector the check that must report the failure
 * @param bug empty if the recorded run failed without a clear finding
 * @param otherFailures collects the smallest schedule for each other finding, keyed by title
 * @param shouldAbort whether to abandon a run, which then counts as passing
 */
public record FailureReproducer(
    Test baseTest,
    Workload workload,
    SystemUnderTest system,
    BugDetector detector,
    Optional<WantedBug> bug,
    Map<String, OtherFailure> otherFailures,
    BooleanSupplier shouldAbort)
    implements Predicate<RunSchedule> {
  /**
   * A schedule that fails, and how it fails.
   *
   * @param summary a sentence on the recorded run's failure
   */
  public record Reproduction(RunSchedule schedule, FailureReproducer reproducer, String summary) {}

  /** A schedule that fails with a finding other than the target. */
  public record OtherFailure(RunSchedule schedule, BugDetector detector) {}

  /**
   * Replays a recorded run.
   *
   * @param shouldAbort whether to abandon the run; checked after each simulated second
   * @return empty if the run does not fail, or was abandoned
   */
  public static Optional<Reproduction> reproduce(
      Test test,
      History history,
      List<FaultScript.Entry> faults,
      Workload workload,
      SystemUnderTest system,
      BooleanSupplier shouldAbort) {
    RunSchedule withRetries =
        RecordedSchedules.extract(test, history, faults, /* retriesFinalReads= */ true);
    // Check liveness last: it kills nodes, which could affect the other detectors.
    Set<BugDetector> safetyDetectors = EnumSet.complementOf(EnumSet.of(BugDetector.LIVENESS));
    Map<BugDetector, List<Finding>> safetyDetections =
        runDetectors(withRetries, test, workload, system, safetyDetectors, shouldAbort);
    Map<BugDetector, List<Finding>> detected =
        safetyDetections.isEmpty()
            ? runDetectors(
                withRetries, test, workload, system, EnumSet.of(BugDetector.LIVENESS), shouldAbort)
            : safetyDetections;
    // HISTORY comes first, since a failure that clients see has priority.
    return Stream.concat(Stream.of(BugDetector.HISTORY), Stream.of(BugDetector.values()))
        .filter(detected::containsKey)
        .findFirst()
        .map(detector -> {
          List<Finding> detection = Objects.requireNonNull(detected.get(detector));
          FailureReproducer reproducer =
              new FailureReproducer(
                  test,
                  workload,
                  system,
                  detector,
                  // Only a description accepts findings, and no described store is simulated.
                  distinguishableFindings(detection, withRetries)
                      .findFirst()
                      .map(it -> new WantedBug(it, /* belongsElsewhere= */ other -> false)),
                  /* otherFailures= */ new ConcurrentSkipListMap<>(),
                  shouldAbort);
          RunSchedule withoutRetries =
              RecordedSchedules.extract(test, history, faults, /* retriesFinalReads= */ false);
          return new Reproduction(
              reproducer.test(withoutRetries) ? withoutRetries : withRetries,
              reproducer,
              detection.getFirst().summary());
        });
  }

  /** A copy that abandons no run, and keeps its other failures to itself. */
  public FailureReproducer withoutDeadline() {
    return new FailureReproducer(
        baseTest, workload, system, detector, bug, new ConcurrentSkipListMap<>(), () -> false);
  }

  private static Map<BugDetector, List<Finding>> runDetectors(
      RunSchedule schedule,
      Test baseTest,
      Workload workload,
      SystemUnderTest system,
      Set<BugDetector> detectors,
      BooleanSupplier shouldAbort) {
    try {
      Map<BugDetector, List<Finding>> found = new EnumMap<>(BugDetector.class);
      new Trial(schedule.toTest(baseTest), workload, system)
          .run(detectors, shouldAbort)
          .ifPresent(
              result -> result.detectors().forEach(it -> found.put(it, result.findingsOf(it))));
      return Collections.unmodifiableMap(found);
    } catch (ClusterFailed | RuntimeException e) {
      // An aborted run proves nothing: a reduced schedule may make calls that no real client would.
      return Map.of();
    }
  }

  @Override
  public boolean test(RunSchedule schedule) {
    // Also check the history and watch for crashed nodes, to collect other failures. These two
    // detectors only observe, and do not change the run.
    Set<BugDetector> detectors = EnumSet.of(detector, BugDetector.HISTORY, BugDetector.NODE);
    Map<BugDetector, List<Finding>> detected =
        runDetectors(schedule, baseTest, workload, system, detectors, shouldAbort);
    List<Finding> sameDetection = detected.get(detector);
    if (sameDetection != null
        && hasTargetFinding(distinguishableFindings(sameDetection, schedule).toList())) {
      return true;
    }
    detected.forEach((otherDetector, detection) ->
        distinguishableFindings(detection, schedule)
            .findFirst()
            .ifPresent(other -> keepIfSmaller(other, new OtherFailure(schedule, otherDetector))));
    return false;
  }

  /** Omits ambiguous findings: without a final read, a stale read looks like a lost write. */
  private static Stream<Finding> distinguishableFindings(
      List<Finding> findings, RunSchedule schedule) {
    return findings.stream().filter(schedule::canDistinguish);
  }

  /** Without a target finding, only a failure without any finding counts as the same failure. */
  private boolean hasTargetFinding(List<Finding> findings) {
    return bug.map(it -> findings.stream().anyMatch(it::isShownBy)).orElse(findings.isEmpty());
  }

  private void keepIfSmaller(Finding other, OtherFailure failure) {
    otherFailures.merge(
        other.title(),
        failure,
        BinaryOperator.minBy(Comparator.comparing(OtherFailure::schedule, RunSchedule.BY_SIZE)));
  }
}

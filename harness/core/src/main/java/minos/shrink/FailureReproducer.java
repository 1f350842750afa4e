package minos.shrink;

import java.util.Comparator;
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
 * Runs the reduced schedules that shrinking tries, and checks whether they fail in the same way as
 * the recorded run.
 *
 * @param pattern the run's test, for all settings that are not in a schedule
 * @param detector what must detect the failure
 * @param wanted the finding that a run must have; empty if the recorded run has failed without a
 *     clear one
 * @param others receives the smallest schedule with each other finding, by the title of that
 * @param isOver whether to abandon a run, which then counts as one that does not fail
 */
public record FailureReproducer(
    Test pattern,
    Workload workload,
    SystemUnderTest system,
    BugDetector detector,
    Optional<Finding> wanted,
    Map<String, OtherFailure> others,
    BooleanSupplier isOver)
    implements Predicate<RunSchedule> {
  /**
   * A schedule that fails, and how it fails.
   *
   * @param title names what was detected in the recorded run
   */
  public record Reproduction(RunSchedule schedule, FailureReproducer failing, String title) {}

  /** A schedule that has another finding instead of the wanted one. */
  public record OtherFailure(RunSchedule schedule, BugDetector detector) {}

  /**
   * Repeats a recorded run by its schedule.
   *
   * @param isOver whether to abandon the run; checked after each simulated second
   * @return empty if the run does not fail, or was abandoned
   */
  public static Optional<Reproduction> reproduce(
      Test test,
      History history,
      List<FaultScript.Entry> faults,
      Workload workload,
      SystemUnderTest system,
      BooleanSupplier isOver) {
    RunSchedule asking = RunSchedule.of(test, history, faults, true);
    // Liveness comes last: its check kills nodes, which the other detectors must not depend on.
    Set<BugDetector> during = EnumSet.complementOf(EnumSet.of(BugDetector.LIVENESS));
    Map<BugDetector, Trial.Detection> early =
        detections(asking, test, workload, system, during, isOver);
    Map<BugDetector, Trial.Detection> seen =
        early.isEmpty()
            ? detections(asking, test, workload, system, EnumSet.of(BugDetector.LIVENESS), isOver)
            : early;
    // A failure that clients see has priority.
    return Stream.concat(Stream.of(BugDetector.HISTORY), Stream.of(BugDetector.values()))
        .filter(seen::containsKey)
        .findFirst()
        .map(detector -> {
          Trial.Detection detection = Objects.requireNonNull(seen.get(detector));
          FailureReproducer failing =
              new FailureReproducer(
                  test,
                  workload,
                  system,
                  detector,
                  findings(detection, asking).findFirst(),
                  new ConcurrentSkipListMap<>(),
                  isOver);
          RunSchedule plain = RunSchedule.of(test, history, faults, false);
          return new Reproduction(failing.test(plain) ? plain : asking, failing, detection.title());
        });
  }

  private static Map<BugDetector, Trial.Detection> detections(
      RunSchedule schedule,
      Test pattern,
      Workload workload,
      SystemUnderTest system,
      Set<BugDetector> asked,
      BooleanSupplier isOver) {
    try {
      return new Trial(schedule.toTest(pattern), workload, system)
          .run(asked, isOver)
          .map(Trial.Result::detections)
          .orElse(Map.of());
    } catch (ClusterFailed | RuntimeException e) {
      // An aborted run shows nothing: a reduced schedule may do what no client does.
      return Map.of();
    }
  }

  @Override
  public boolean test(RunSchedule schedule) {
    // These two only look, so they do not change the run.
    Set<BugDetector> asked = EnumSet.of(detector, BugDetector.HISTORY, BugDetector.NODE);
    Map<BugDetector, Trial.Detection> seen =
        detections(schedule, pattern, workload, system, asked, isOver);
    Trial.Detection same = seen.get(detector);
    if (same != null && hasWanted(findings(same, schedule).toList())) {
      return true;
    }
    seen.forEach((by, detection) ->
        findings(detection, schedule)
            .findFirst()
            .ifPresent(other -> keep(other, new OtherFailure(schedule, by))));
    return false;
  }

  private static Stream<Finding> findings(Trial.Detection detection, RunSchedule schedule) {
    return detection.findings().stream().filter(schedule::canShow);
  }

  private boolean hasWanted(List<Finding> found) {
    return wanted.map(it -> found.stream().anyMatch(it::matches)).orElse(found.isEmpty());
  }

  private void keep(Finding other, OtherFailure failure) {
    others.merge(
        other.title(),
        failure,
        BinaryOperator.minBy(Comparator.comparing(OtherFailure::schedule, RunSchedule.BY_SIZE)));
  }
}

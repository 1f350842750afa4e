package minos.hunt;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import minos.run.Test;
import minos.run.series.ConfidenceInterval;

/**
 * How often and how fast a hunt caught one flaw (a planted bug). A trial is one simulated run.
 *
 * @param flaw its id, or {@link Hunt#NO_FLAW}
 * @param caught the number of catches: trials in which a detector found a bug
 * @param doubts trials with an unknown verdict, grouped by reason, most frequent first
 * @param trialsWithFlawTriggered trials in which the flaw took effect; empty if unknown
 * @param catchesByDetector catches per detector; several may fire in one trial
 * @param firstCatchesByDetector how often each detector fired first
 * @param medianCost median cost of a catch; empty without catches
 * @param conditions results per set of conditions (workload and faults), in trial order
 * @param examples the first 100 trials that caught the flaw
 */
public record FlawResult(
    String flaw,
    long caught,
    long trials,
    List<Doubt> doubts,
    OptionalLong trialsWithFlawTriggered,
    Map<BugDetector, Long> catchesByDetector,
    Map<BugDetector, Long> firstCatchesByDetector,
    Optional<Cost> medianCost,
    List<ConditionsResult> conditions,
    List<Example> examples) {

  /** The number of trials with verdict unknown. */
  public long unknownTrials() {
    return doubts.stream().mapToLong(Doubt::trials).sum();
  }

  /** A number of trials whose verdict was unknown for similar reasons, and the first such trial. */
  public record Doubt(long trials, Test firstTest, String reason) {}

  /** The first trial that caught the flaw. */
  public Optional<Example> firstExample() {
    return examples.stream().findFirst();
  }

  /** The trials and the time spent between one catch and the next. */
  public record Cost(long trials, long virtualNanos, long processorNanos) {
    static final Cost NONE = new Cost(0, 0, 0);

    Cost plus(Trial.Result outcome) {
      return new Cost(
          trials + 1,
          virtualNanos + outcome.virtualNanos(),
          processorNanos + outcome.processorNanos());
    }
  }

  /** Catches and trials under one set of conditions. */
  public record ConditionsResult(TrialConditions conditions, long caught, long trials) {}

  /**
   * A trial that caught the flaw.
   *
   * @param detectors all detectors that caught the flaw
   * @param firstDetector the detector that caught it first
   * @param report the first detector's report
   */
  public record Example(
      TrialConditions conditions,
      Test test,
      Set<BugDetector> detectors,
      BugDetector firstDetector,
      String report) {}

  public ConfidenceInterval catchProbability() {
    return ConfidenceInterval.of(caught, trials);
  }

  /** Whether this is the control group: the trials without a flaw. */
  public boolean isControl() {
    return flaw.equals(Hunt.NO_FLAW);
  }
}

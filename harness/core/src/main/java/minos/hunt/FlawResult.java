package minos.hunt;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import minos.run.Test;

/**
 * How often, how fast and by which detectors one flaw was caught in a hunt.
 *
 * @param flaw id; {@link Hunt#NO_FLAW} for the store without a flaw
 * @param doubts trials with verdict unknown, by their reason; the most frequent first
 * @param reached trials in which the flaw took effect, so that it could be caught; empty if unknown
 * @param byDetector catches by each detector; several may catch the same trial
 * @param firstBy how often each detector was the first
 * @param median median cost of a catch; empty if there was none
 * @param conditions results under each set of conditions, in the order of the trials
 * @param examples the first hundred trials that caught the flaw
 */
public record FlawResult(
    String flaw,
    long caught,
    long trials,
    List<Doubt> doubts,
    OptionalLong reached,
    Map<BugDetector, Long> byDetector,
    Map<BugDetector, Long> firstBy,
    Optional<Cost> median,
    List<ConditionsResult> conditions,
    List<Example> examples) {

  /** The number of trials with verdict unknown. */
  public long unknownTrials() {
    return doubts.stream().mapToLong(Doubt::trials).sum();
  }

  /** A group of trials with similar reasons for an unknown verdict, and its first trial. */
  public record Doubt(long trials, Test first, String reason) {}

  /** The first trial that caught the flaw. */
  public Optional<Example> firstExample() {
    return examples.stream().findFirst();
  }

  /** The cost from one catch to the next. */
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
   * @param what the first detector's report
   */
  public record Example(
      TrialConditions conditions,
      Test test,
      Set<BugDetector> detectors,
      BugDetector firstDetector,
      String what) {}

  public ConfidenceInterval catchProbability() {
    return ConfidenceInterval.of(caught, trials);
  }

  public boolean isControl() {
    return flaw.equals(Hunt.NO_FLAW);
  }
}

package minos.hunt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import minos.hunt.FlawResult.ConditionsResult;
import minos.hunt.FlawResult.Cost;
import minos.run.Test;

/**
 * Collects the trials (simulated runs) of one flaw (planted bug). A catch is a trial that found a
 * bug.
 */
final class FlawResultBuilder {
  private static final int EXAMPLES_MAX = 100;

  /**
   * Words that vary between similar reasons for an unknown verdict, such as {@code kill-leader},
   * {@code n2} or {@code 4.5}.
   */
  private static final Pattern VARIABLE_WORDS = Pattern.compile("\\S*[\\d-]\\S* ?");

  private final String flaw;
  private final Map<TrialConditions, ConditionsResult> byConditions = new LinkedHashMap<>();
  private final Map<BugDetector, Long> catchesByDetector = new EnumMap<>(BugDetector.class);
  private final Map<BugDetector, Long> firstCatchesByDetector = new EnumMap<>(BugDetector.class);
  private final List<Cost> costPerCatch = new ArrayList<>();
  private Cost costSinceCatch = Cost.NONE;
  private long trials;
  private final Map<String, FlawResult.Doubt> doubtsByReason = new LinkedHashMap<>();

  /** Counts trials in which the flaw changed a node's behavior; empty if that is unknown. */
  private OptionalLong triggeredTrials = OptionalLong.empty();

  private final List<FlawResult.Example> examples = new ArrayList<>();

  FlawResultBuilder(String flaw) {
    this.flaw = flaw;
  }

  void add(TrialConditions conditions, Test test, Trial.Result result) {
    trials++;
    boolean isCatch = !result.detectors().isEmpty();
    costSinceCatch = costSinceCatch.plus(result);
    byConditions.merge(
        conditions,
        new ConditionsResult(conditions, isCatch ? 1 : 0, /* trials= */ 1),
        (sum, added) ->
            new ConditionsResult(conditions, sum.caught() + added.caught(), sum.trials() + 1));
    result.doubt().ifPresent(reason -> addDoubt(test, reason));
    if (result.flawDeviations().isPresent()) {
      boolean wasTriggered = result.flawDeviations().getAsLong() > 0;
      triggeredTrials = OptionalLong.of(triggeredTrials.orElse(0) + (wasTriggered ? 1 : 0));
    }
    if (isCatch) {
      addCatch(conditions, test, result);
    }
  }

  private void addDoubt(Test test, String reason) {
    String generalReason = VARIABLE_WORDS.matcher(reason).replaceAll("");
    doubtsByReason.merge(
        generalReason,
        new FlawResult.Doubt(/* trials= */ 1, test, reason),
        (sum, added) -> new FlawResult.Doubt(sum.trials() + 1, sum.firstTest(), sum.reason()));
  }

  private void addCatch(TrialConditions conditions, Test test, Trial.Result result) {
    BugDetector first = result.detectors().getFirst();
    result.detectors().forEach(detector -> catchesByDetector.merge(detector, 1L, Long::sum));
    firstCatchesByDetector.merge(first, 1L, Long::sum);
    costPerCatch.add(costSinceCatch);
    costSinceCatch = Cost.NONE;
    if (examples.size() < EXAMPLES_MAX) {
      Set<BugDetector> detectors = Set.copyOf(result.detectors());
      String report = result.findingsOf(first).getFirst().summary();
      examples.add(new FlawResult.Example(conditions, test, detectors, first, report));
    }
  }

  String flaw() {
    return flaw;
  }

  long trials() {
    return trials;
  }

  long catchCount() {
    return costPerCatch.size();
  }

  long caughtBy(BugDetector detector) {
    return catchesByDetector.getOrDefault(detector, 0L);
  }

  FlawResult result() {
    return new FlawResult(
        flaw,
        catchCount(),
        trials,
        doubtsByReason.values().stream()
            .sorted(Comparator.comparingLong(FlawResult.Doubt::trials).reversed())
            .toList(),
        triggeredTrials,
        Collections.unmodifiableMap(new EnumMap<>(catchesByDetector)),
        Collections.unmodifiableMap(new EnumMap<>(firstCatchesByDetector)),
        costPerCatch.isEmpty()
            ? Optional.empty()
            : Optional.of(
                new Cost(
                    median(Cost::trials),
                    median(Cost::virtualNanos),
                    median(Cost::processorNanos))),
        List.copyOf(byConditions.values()),
        List.copyOf(examples));
  }

  private long median(ToLongFunction<Cost> measure) {
    return costPerCatch.stream().mapToLong(measure).sorted().toArray()[costPerCatch.size() / 2];
  }
}

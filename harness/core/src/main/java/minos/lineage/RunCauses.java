package minos.lineage;

import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import minos.check.Counterexample;
import minos.outcome.Cause;

/** Chooses among the causes of a run's contradictions. Later ones are often consequences. */
public final class RunCauses {
  /** Each explanation reads all sightings, so only some contradictions get one. */
  private static final int NEAR_FIRST_MAX = 5;

  private final RunFacts run;
  private final Sight sight;
  private final IdentityHashMap<Counterexample, Cause> causes = new IdentityHashMap<>();

  public RunCauses(RunFacts run, Sight sight) {
    this.run = run;
    this.sight = sight;
  }

  /** The cause of the first contradiction, in the history or in ballast. */
  public Optional<Cause> ofFirst(List<Counterexample> inHistory, List<Counterexample> inBallast) {
    List<Counterexample> all =
        inTimeOrder(Stream.concat(inHistory.stream(), inBallast.stream()).toList());
    if (all.isEmpty()) {
      return Optional.empty();
    }
    Cause first = firstWithWrite(all);
    // Reports show the smallest contradiction, so its write is the better example.
    List<Counterexample> shown = inHistory.isEmpty() ? inBallast : inHistory;
    Cause ofSmallest =
        explain(Collections.min(shown, Comparator.comparingInt(it -> it.core().size())));
    return Optional.of(
        ofSmallest.kind() == first.kind()
            ? ofSmallest
            : first.withRemark("the smallest contradiction is another one"));
  }

  /** If the first contradiction names no write to follow, a later one with the same anomaly may. */
  private Cause firstWithWrite(List<Counterexample> all) {
    String anomaly = all.getFirst().certificate().anomalyName();
    return all.stream()
        .filter(it -> it.certificate().anomalyName().equals(anomaly))
        .limit(NEAR_FIRST_MAX)
        .map(this::explain)
        .filter(it -> it.kind() != Cause.Kind.UNEXPLAINED || !it.subject().isEmpty())
        .findFirst()
        .orElseGet(() -> explain(all.getFirst()));
  }

  private Cause explain(Counterexample counterexample) {
    return causes.computeIfAbsent(counterexample, it -> LineageFinder.causeOf(it, run, sight));
  }

  private static List<Counterexample> inTimeOrder(List<Counterexample> counterexamples) {
    return counterexamples.stream().sorted(Comparator.comparingLong(RunCauses::nanosOf)).toList();
  }

  private static long nanosOf(Counterexample counterexample) {
    return MissingWrite.end(counterexample.refused());
  }
}

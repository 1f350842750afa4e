package minos.suite.finding;

import java.util.List;
import java.util.Optional;
import minos.fault.FaultGroups;
import minos.results.Scenario;

/**
 * A finding as one run has shown it.
 *
 * @param why a sentence, which may quote a server
 * @param faults the groups of the faults before it, or of those that shrinking has left
 * @param isMinimal whether it did not show with fewer or weaker groups
 */
public record Sighting(
    Symptom symptom,
    String why,
    List<String> faults,
    boolean isMinimal,
    Optional<Scenario> scenario) {

  public FindingKey key() {
    return new FindingKey(
        symptom, isMinimal && symptom.needsTrigger() ? Optional.of(faults) : Optional.empty());
  }

  /** Its groups of faults, and the weaker ones that they include. */
  public List<String> possibleCauses() {
    return faults.stream()
        .flatMap(group -> FaultGroups.withWeaker(group).stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Whether a finding with a known trigger can be the cause. */
  public boolean fits(FindingKey key) {
    return key.symptom().equals(symptom)
        && key.trigger().filter(possibleCauses()::containsAll).isPresent();
  }

  /** How often its scenario failed when it was shrunk. */
  public FailureRate scenarioRate() {
    return scenario.map(it -> new FailureRate(it.failed(), it.runs())).orElse(FailureRate.NONE);
  }

  public Sighting with(Optional<Scenario> other) {
    return new Sighting(symptom, why, faults, isMinimal, other);
  }
}

package minos.suite.finding;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.fault.FaultGroups;
import minos.results.Scenario;

/**
 * A finding as one run has shown it.
 *
 * @param why a sentence, which may quote a server
 * @param faults the groups of the faults before it, or of those that shrinking has left
 * @param isMinimal whether it did not show with fewer or weaker groups
 * @param alsoAfter other groups, each of which made its scenario fail when it was shrunk
 */
public record Occurrence(
    Symptom symptom,
    String why,
    List<String> faults,
    boolean isMinimal,
    List<String> alsoAfter,
    Optional<Scenario> scenario) {

  /** Creates one that was not shrunk. */
  public Occurrence(Symptom symptom, String why, List<String> faults) {
    this(symptom, why, faults, false, List.of(), Optional.empty());
  }

  /** Each set of groups that is known to show it. */
  public List<List<String>> triggers() {
    return Stream.concat(key().trigger().stream(), alsoAfter.stream().map(List::of)).toList();
  }

  /** Such as {@code missing write after network faults, or kill}. */
  public String inWords() {
    return key().inWords()
        + alsoAfter.stream()
            .map(it -> ", or " + FaultGroups.inWords(it))
            .collect(Collectors.joining());
  }

  public Occurrence withoutOtherTriggers(Predicate<String> unwanted) {
    return new Occurrence(
        symptom,
        why,
        faults,
        isMinimal,
        alsoAfter.stream().filter(unwanted.negate()).toList(),
        scenario);
  }

  public Occurrence withWhy(String other) {
    return new Occurrence(symptom, other, faults, isMinimal, alsoAfter, scenario);
  }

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

  /** How often its scenario failed when it was shrunk. */
  public FailureRate scenarioRate() {
    return scenario.map(it -> new FailureRate(it.failed(), it.runs())).orElse(FailureRate.NONE);
  }

  public Occurrence with(Optional<Scenario> other) {
    return new Occurrence(symptom, why, faults, isMinimal, alsoAfter, other);
  }
}

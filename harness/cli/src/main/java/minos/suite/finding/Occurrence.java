package minos.suite.finding;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.fault.FaultGroups;
import minos.outcome.Finding;
import minos.outcome.stack.Signature;
import minos.results.Scenario;

/**
 * A finding as it occurred in one run.
 *
 * @param explanation a sentence, which may quote a server
 * @param faultGroups the fault groups (such as kills or network faults) injected before the
 *     failure; shrinking reduces them
 * @param isMinimal whether all runs with fewer or weaker groups passed
 * @param alternativeFaultGroups groups that each reproduce the failure alone; only version 0.5.0
 *     has looked for them
 * @param scenario a fault script that replays the failure, once shrinking has made one
 * @param symptomClass of a contradiction: what its history shows, whatever the cause
 */
public record Occurrence(
    @JsonUnwrapped Symptom symptom,
    @JsonProperty("why") String explanation,
    @JsonProperty("faults") List<String> faultGroups,
    @JsonProperty("minimal") boolean isMinimal,
    @JsonProperty("alsoAfter") @JsonInclude(NON_EMPTY) List<String> alternativeFaultGroups,
    Optional<Scenario> scenario,
    @JsonProperty("formerSignature") Optional<Signature> symptomClass) {

  /** Creates an occurrence that has not been shrunk. */
  public Occurrence(
      Symptom symptom,
      String explanation,
      List<String> faultGroups,
      Optional<Signature> symptomClass) {
    this(
        symptom,
        explanation,
        faultGroups,
        /* isMinimal= */ false,
        /* alternativeFaultGroups= */ List.of(),
        /* scenario= */ Optional.empty(),
        symptomClass);
  }

  public static Occurrence of(
      Finding finding, String store, String workload, List<String> faultGroups) {
    return new Occurrence(
        Symptom.of(finding, store, workload),
        finding.summary() + finding.applicableCause().map(it -> "\n" + it.sentence()).orElse(""),
        faultGroups,
        Optional.of(finding.symptomClass(workload))
            .filter(any -> finding.kind() == Finding.Kind.CONTRADICTION));
  }

  /** All sets of fault groups that are known to reproduce the finding. */
  public List<List<String>> triggers() {
    return Stream.concat(
            Stream.of(faultGroups).filter(any -> isMinimal),
            alternativeFaultGroups.stream().map(List::of))
        .toList();
  }

  /** Describes the occurrence: {@code a former leader answered, after network faults}. */
  public String describe() {
    if (!isMinimal || !symptom.isBroad()) {
      return symptom.describe();
    }
    String trigger =
        faultGroups.stream().map(FaultGroups::displayName).collect(Collectors.joining(" + "));
    return symptom.describe() + (trigger.isEmpty() ? ", without a fault" : ", after " + trigger);
  }

  public Occurrence withExplanation(String newExplanation) {
    return new Occurrence(
        symptom,
        newExplanation,
        faultGroups,
        isMinimal,
        alternativeFaultGroups,
        scenario,
        symptomClass);
  }

  public Occurrence withSymptom(Symptom other) {
    return new Occurrence(
        other, explanation, faultGroups, isMinimal, alternativeFaultGroups, scenario, symptomClass);
  }

  /** What identifies it: its symptom, into which version 0.5.0 has hashed the trigger. */
  public Symptom key() {
    return isMinimal && symptom.needsFaultsToIdentify()
        ? new Symptom(
            symptom.store(),
            symptom.kind(),
            new Signature(symptom.fingerprint(), faultGroups),
            /* needsFaultsToIdentify= */ true)
        : symptom;
  }

  /**
   * The fault groups plus the weaker groups they imply; for example, a power loss implies a kill.
   */
  public List<String> possibleCauses() {
    return faultGroups.stream()
        .flatMap(group -> FaultGroups.selfAndWeaker(group).stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** How often the scenario failed during shrinking. */
  public FailureRate scenarioFailureRate() {
    return scenario.map(FailureRate::of).orElse(FailureRate.NONE);
  }

  public Occurrence withScenario(Optional<Scenario> newScenario) {
    return new Occurrence(
        symptom,
        explanation,
        faultGroups,
        isMinimal,
        alternativeFaultGroups,
        newScenario,
        symptomClass);
  }
}

package minos.suite.finding;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import minos.fault.FaultGroups;
import minos.outcome.stack.Signature;

/**
 * The identity of a finding: its symptom, and the faults that trigger it.
 *
 * @param trigger the weakest {@linkplain minos.fault.FaultGroups fault groups} that reproduce the
 *     finding, sorted. The Optional is empty before shrinking, or if the symptom alone identifies
 *     the bug. A present but empty list means that no fault is needed
 */
public record FindingKey(Symptom symptom, Optional<List<String>> trigger) {

  /** Whether this key will change once shrinking has found the trigger. */
  public boolean isProvisional() {
    return symptom.needsFaultsToIdentify() && trigger.isEmpty();
  }

  /** The fingerprint of the finding. For a crash, it equals the fingerprint that the run prints. */
  public String fingerprint() {
    return trigger
        .map(groups -> new Signature(symptom.signature().fingerprint(), groups))
        .orElse(symptom.signature())
        .fingerprint();
  }

  /** A fingerprint that includes the store, to resolve a collision with another store's finding. */
  public String fingerprintWithStore() {
    return new Signature(fingerprint(), List.of(symptom.store())).fingerprint();
  }

  /** Describes the finding: {@code missing write after power-loss}. */
  public String describe() {
    if (trigger.isEmpty()) {
      return symptom.describe() + (isProvisional() ? ", trigger unknown" : "");
    }
    if (trigger.get().isEmpty()) {
      return symptom.describe() + " without a fault";
    }
    return symptom.describe()
        + " after "
        + trigger.get().stream().map(FaultGroups::displayName).collect(Collectors.joining(" + "));
  }
}

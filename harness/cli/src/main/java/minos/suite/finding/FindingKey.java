package minos.suite.finding;

import java.util.List;
import java.util.Optional;
import minos.outcome.stack.Signature;

/**
 * The identity of a finding: its symptom.
 *
 * @param trigger only for a finding that version 0.5.0 has shrunk: the weakest {@linkplain
 *     minos.fault.FaultGroups fault groups} that reproduce it, sorted
 */
public record FindingKey(Symptom symptom, Optional<List<String>> trigger) {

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
}

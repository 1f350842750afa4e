package minos.suite.finding;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import minos.fault.FaultGroups;
import minos.outcome.stack.Signature;

/**
 * The identity of a finding.
 *
 * @param trigger the weakest {@linkplain minos.fault.FaultGroups groups of faults} that show it,
 *     sorted; empty if the symptom needs none, or until shrinking has found them
 */
public record FindingKey(Symptom symptom, Optional<List<String>> trigger) {

  /** Whether shrinking will give it another identity. */
  public boolean isProvisional() {
    return symptom.needsTrigger() && trigger.isEmpty();
  }

  /** That of a crash is the one that its run prints. */
  public String fingerprint() {
    return trigger
        .map(groups -> new Signature(symptom.signature().fingerprint(), groups))
        .orElse(symptom.signature())
        .fingerprint();
  }

  /** The fingerprint if another store has the same finding, and had it first. */
  public String fingerprintWithStore() {
    return new Signature(fingerprint(), List.of(symptom.store())).fingerprint();
  }

  /** Such as {@code missing write after power-loss}. */
  public String inWords() {
    return symptom.inWords()
        + trigger
            .map(groups ->
                groups.isEmpty()
                    ? " without a fault"
                    : " after "
                        + groups.stream()
                            .map(FaultGroups::inWords)
                            .collect(Collectors.joining(" + ")))
            .orElse(isProvisional() ? ", trigger unknown" : "");
  }
}

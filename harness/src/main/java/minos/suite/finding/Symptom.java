package minos.suite.finding;

import java.util.List;
import minos.check.aggregate.CheckFindings;
import minos.outcome.Finding;
import minos.outcome.stack.Signature;

/**
 * How a bug shows in a store, whatever the seed and the workload.
 *
 * @param needsTrigger whether many bugs look like this, so that only their faults tell them apart;
 *     not so for a crash with a stack trace
 */
public record Symptom(String store, Finding.Kind kind, Signature signature, boolean needsTrigger) {

  public static Symptom of(Finding finding, String store, String workload) {
    Signature signature = finding.symptomClass();
    if (signature.reason().equals(CheckFindings.UNNAMED)) {
      signature = new Signature(CheckFindings.UNNAMED + " in " + workload, List.of());
    }
    boolean needsTrigger = finding.kind() == Finding.Kind.CONTRADICTION || !finding.isIdentified();
    return new Symptom(store, finding.kind(), signature, needsTrigger);
  }

  public String inWords() {
    return needsTrigger ? signature.inWords() : kind.words() + ": " + signature.inWords();
  }
}

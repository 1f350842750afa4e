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

  /**
   * Equality, except that a thread may happen to wait beside those of a deadlock: a hang in {@code
   * a, b} is also one in {@code a, b, put}. A single function in common may be such a bystander
   * itself.
   */
  public boolean isLike(Symptom other) {
    List<String> mine = signature.frames();
    List<String> theirs = other.signature.frames();
    return equals(other)
        || (kind == Finding.Kind.HANG
            && other.kind == kind
            && store.equals(other.store)
            && Math.min(mine.size(), theirs.size()) >= 2
            && (mine.containsAll(theirs) || theirs.containsAll(mine)));
  }

  public String inWords() {
    return needsTrigger ? signature.inWords() : kind.words() + ": " + signature.inWords();
  }
}

package minos.outcome;

import java.util.List;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;

/** A reason not to trust a pass; it makes the verdict of the run unknown. */
public record Doubt(RunCheck check, Rank rank, Reason reason) {
  /** Whether a doubt is a cause or a consequence; doubts are printed in this order. */
  public enum Rank {
    /** The problem kept the run from testing anything, as when no write succeeds. */
    CAUSE,
    /** Neither a cause nor a consequence of other doubts. */
    INDEPENDENT,
    /** A test step was skipped or had no effect; a {@link #CAUSE}, crash or hang may explain it. */
    CONSEQUENCE,
    /** The doubt may explain other doubts, but not a violation. */
    HINT
  }

  public static List<Doubt> of(RunCheck check, Rank rank, List<String> sentences) {
    return Reasons.fromSentences(sentences).stream()
        .map(reason -> new Doubt(check, rank, reason))
        .toList();
  }
}

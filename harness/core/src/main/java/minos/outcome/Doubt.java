package minos.outcome;

import java.util.List;
import minos.check.proof.Reason;
import minos.check.proof.Reasons;

/** A reason why a pass would mean less; it makes the run unknown. */
public record Doubt(RunCheck check, Rank rank, Reason reason) {
  /** Its place among causes and consequences; doubts are printed in this order. */
  public enum Rank {
    /** It kept the run from testing, as when no write succeeds. */
    CAUSE,
    INDEPENDENT,
    /** Something had no turn or no effect, which any cause, a crash or a hang explains. */
    CONSEQUENCE,
    /** It may explain other doubts, but no violation. */
    HINT
  }

  public static List<Doubt> of(RunCheck check, Rank rank, List<String> sentences) {
    return Reasons.in(sentences).stream().map(reason -> new Doubt(check, rank, reason)).toList();
  }
}

package minos.suite.finding;

import java.util.Locale;
import minos.hunt.ConfidenceInterval;

/** How many of some runs have shown a finding. */
public record FailureRate(int failed, int runs) {
  public static final FailureRate NONE = new FailureRate(0, 0);

  public FailureRate {
    if (failed < 0 || failed > runs) {
      throw new IllegalArgumentException("'failed' must be from 0 to 'runs'");
    }
  }

  public FailureRate plus(FailureRate more) {
    return new FailureRate(failed + more.failed, runs + more.runs);
  }

  /** So many runs in a row pass with at most this chance while the bug is there. */
  public long passesToRuleOut(double doubt) {
    return ConfidenceInterval.of(failed, runs).missesToRuleOut(doubt);
  }

  public String inWords() {
    return String.format(Locale.ROOT, "%,d of %,d %s", failed, runs, runs == 1 ? "run" : "runs");
  }
}

package minos.suite.finding;

import java.util.Locale;
import minos.hunt.ConfidenceInterval;

/** The number of runs that had a finding, out of a total. */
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

  /**
   * Returns how many runs in a row must pass to rule the bug out. While the bug exists, such a
   * streak has at most the given probability.
   */
  public long passesToRuleOut(double errorProbability) {
    return ConfidenceInterval.of(failed, runs).missesToRuleOut(errorProbability);
  }

  public String describe() {
    return String.format(Locale.ROOT, "%,d of %,d %s", failed, runs, runs == 1 ? "run" : "runs");
  }
}

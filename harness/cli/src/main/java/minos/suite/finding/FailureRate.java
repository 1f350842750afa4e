package minos.suite.finding;

import java.util.Locale;
import minos.hunt.ConfidenceInterval;

/** How many runs failed with a finding, out of how many. */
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
   * The number of consecutive passes that rule the bug out. If the bug still exists, that many
   * passes have a probability of at most {@code errorProbability}.
   */
  public long passesToRuleOut(double errorProbability) {
    return ConfidenceInterval.of(failed, runs).missesToRuleOut(errorProbability);
  }

  /**
   * Whether this rate is higher beyond chance. Each finding is compared every night, so the
   * confidence intervals must be well apart.
   */
  public boolean exceeds(FailureRate other) {
    return odds(ConfidenceInterval.of(failed, runs).low())
        > 2 * odds(ConfidenceInterval.of(other.failed, other.runs).high());
  }

  private static double odds(double probability) {
    return probability / (1 - probability);
  }

  public String describe() {
    return String.format(Locale.ROOT, "%,d of %,d %s", failed, runs, runs == 1 ? "run" : "runs");
  }
}

package minos.suite.finding;

import java.util.Locale;
import minos.results.Scenario;
import minos.run.series.ConfidenceInterval;

/** How many runs failed with a finding, out of how many. */
public record FailureRate(int failed, int runs) {
  public static final FailureRate NONE = new FailureRate(0, 0);

  public FailureRate {
    if (failed < 0 || failed > runs) {
      throw new IllegalArgumentException("'failed' must be from 0 to 'runs'");
    }
  }

  static FailureRate of(Scenario scenario) {
    return new FailureRate(scenario.failedRuns(), scenario.runs());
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

  public int passed() {
    return runs - failed;
  }

  /**
   * Whether this rate is higher beyond chance, and has at least twice the odds: long nights would
   * otherwise show every slight drift.
   *
   * @param risk the highest probability of a yes for two samples of the same rate
   */
  public boolean exceeds(FailureRate other, double risk) {
    boolean isFarHigher = (long) failed * other.passed() > 2L * other.failed * passed();
    return isFarHigher && chanceOfSoManyFailures(other) <= risk;
  }

  /**
   * Fisher's exact test, one-sided. Approximations are too eager for the few failures of a gate.
   */
  private double chanceOfSoManyFailures(FailureRate other) {
    double more = weightOfMoreFailures(other);
    return (1 + more) / (1 + more + other.weightOfMoreFailures(this));
  }

  /**
   * How likely it is that more of all failures fall into these runs, relative to the split that was
   * seen.
   */
  private double weightOfMoreFailures(FailureRate other) {
    double weight = 1;
    double sum = 0;
    for (int moved = 0; moved < Math.min(passed(), other.failed); moved++) {
      weight *= (passed() - moved) / (failed + moved + 1.0);
      weight *= (other.failed - moved) / (other.passed() + moved + 1.0);
      sum += weight;
    }
    return sum;
  }

  public String describe() {
    return String.format(Locale.ROOT, "%,d of %,d %s", failed, runs, runs == 1 ? "run" : "runs");
  }
}

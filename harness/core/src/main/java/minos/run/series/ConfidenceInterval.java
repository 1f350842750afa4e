package minos.run.series;

/**
 * The 95% Wilson score interval for k successes in n trials; valid even for small n or k = 0. See
 * E. B. Wilson: Probable inference, the law of succession, and statistical inference, 1927.
 *
 * @param low the lower bound of the success rate, from 0 to 1
 * @param high the upper bound, from 0 to 1
 */
public record ConfidenceInterval(double low, double high) {
  private static final double Z_95 = 1.959964;

  /** Computes the interval; without trials, it is from 0 to 1. */
  public static ConfidenceInterval of(long successes, long trials) {
    if (successes < 0 || successes > trials) {
      throw new IllegalArgumentException(successes + " of " + trials + " trials");
    }
    if (trials == 0) {
      return new ConfidenceInterval(0, 1);
    }
    double proportion = (double) successes / trials;
    double zSquared = Z_95 * Z_95;
    double centre = proportion + zSquared / (2 * trials);
    double halfWidth =
        Z_95
            * Math.sqrt(
                proportion * (1 - proportion) / trials + zSquared / (4.0 * trials * trials));
    double scale = 1 + zSquared / trials;
    return new ConfidenceInterval(
        successes == 0 ? 0 : (centre - halfWidth) / scale,
        successes == trials ? 1 : (centre + halfWidth) / scale);
  }

  /**
   * How many unsuccessful trials in a row show that the success rate is below this interval: the
   * smallest n with {@code (1 - low)^n <= significance}. {@link Long#MAX_VALUE} if {@code low} is
   * 0.
   */
  public long missesToRuleOut(double significance) {
    return low == 0 ? Long.MAX_VALUE : (long) Math.ceil(Math.log(significance) / Math.log(1 - low));
  }
}

package minos.hunt;

/**
 * The 95 % confidence interval of a probability after k successes in n trials. It is the score
 * interval (E. B. Wilson: Probable inference, the law of succession, and statistical inference,
 * 1927), which also holds for few trials and for no success.
 *
 * @param low 0 to 1
 * @param high 0 to 1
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
    double share = (double) successes / trials;
    double z2 = Z_95 * Z_95;
    double centre = share + z2 / (2 * trials);
    double half = Z_95 * Math.sqrt(share * (1 - share) / trials + z2 / (4.0 * trials * trials));
    double scale = 1 + z2 / trials;
    return new ConfidenceInterval(
        successes == 0 ? 0 : (centre - half) / scale,
        successes == trials ? 1 : (centre + half) / scale);
  }

  /**
   * How many trials without a success leave at most this chance that the probability is still in
   * the interval; {@link Long#MAX_VALUE} if the interval begins at 0.
   */
  public long missesToRuleOut(double doubt) {
    return low == 0 ? Long.MAX_VALUE : (long) Math.ceil(Math.log(doubt) / Math.log(1 - low));
  }
}

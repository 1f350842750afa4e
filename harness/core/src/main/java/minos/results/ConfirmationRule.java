package minos.results;

import minos.run.series.ConfidenceInterval;

/**
 * Decides when the passes of a scenario confirm a fix, from how often it has failed before.
 *
 * @param rounds the rounds of those runs, up to their failure; fewer than the runs if only whole
 *     runs count
 */
public record ConfirmationRule(int failedRuns, int runs, int rounds) {
  /** The accepted probability of wrongly confirming a fix. */
  public static final double FALSE_CONFIRMATION_RISK = 0.01;

  /** A replay gives up after so many passes. */
  public static final int PASSES_MAX = 100;

  private static final int PASSES_COUNTED_MAX = 10_000;

  /**
   * Some bugs show only in a new cluster, so the rounds of fewer runs do not count. A scenario that
   * has failed less often than this needs more runs in proportion.
   */
  private static final int CLUSTERS_MIN = 4;

  /** Some rounds miss, and one more run for them would cost more than these spare ones. */
  private static final double SPARE_ROUNDS_FACTOR = 1.25;

  /** The chance that these runs would pass if the bug were still there. */
  public double chanceOfPassing(PassedReplays passed) {
    double byRuns = chanceOfPassing(runs, passed.runs());
    return countsRounds() && passed.runs() >= clustersNeeded()
        ? Math.min(byRuns, chanceOfPassing(rounds, passed.rounds()))
        : byRuns;
  }

  /**
   * By the lower bound of the rate. After one or two failures that bound is too high, so this also
   * asks how likely all failures fell among the earlier trials by luck (Fisher's exact test).
   */
  private double chanceOfPassing(int trialsBefore, int passes) {
    double byLuck = 1;
    for (int failure = 0; failure < failedRuns; failure++) {
      byLuck *= (double) (trialsBefore - failure) / (trialsBefore + passes - failure);
    }
    double lowRate = ConfidenceInterval.of(failedRuns, trialsBefore).low();
    return Math.max(byLuck, Math.pow(1 - lowRate, passes));
  }

  public boolean isConfirmedBy(PassedReplays passed) {
    return chanceOfPassing(passed) <= FALSE_CONFIRMATION_RISK;
  }

  /**
   * How many runs must pass in all to confirm a fix, if they have as many rounds as those so far.
   * {@link Long#MAX_VALUE} if the scenario has never failed.
   */
  public long passesNeeded(PassedReplays soFar) {
    for (int passes = 1; failedRuns > 0 && passes < PASSES_COUNTED_MAX; passes++) {
      int passedRounds = passes * soFar.rounds() / Math.max(1, soFar.runs());
      if (isConfirmedBy(new PassedReplays(passes, passedRounds))) {
        return passes;
      }
    }
    return failedRuns > 0 ? PASSES_COUNTED_MAX : Long.MAX_VALUE;
  }

  /** Whether as many passes as a replay tries would confirm a fix. */
  public boolean canConfirm() {
    int usualRounds = runs == 0 ? 1 : Math.max(1, rounds / runs);
    return passesNeeded(PassedReplays.ofRun(usualRounds)) <= PASSES_MAX;
  }

  boolean countsRounds() {
    return failedRuns > 0 && rounds >= runs;
  }

  /** The rounds that each run needs, so that the fewest clusters confirm a fix. */
  int roundsPerCluster() {
    long inAll = forShortRuns().passesNeeded(PassedReplays.ofRun(1));
    return (int) Math.ceil(SPARE_ROUNDS_FACTOR * inAll / clustersNeeded());
  }

  /** A run that is shorter than the measured ones proves no more than its rounds. */
  ConfirmationRule forShortRuns() {
    return new ConfirmationRule(failedRuns, /* runs= */ rounds, rounds);
  }

  private int clustersNeeded() {
    return Math.max(CLUSTERS_MIN, Math.ceilDiv(CLUSTERS_MIN * CLUSTERS_MIN, failedRuns));
  }
}

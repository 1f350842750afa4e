package minos.suite;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import minos.time.Durations;

/**
 * Merges cases into fewer, longer runs if the store is slow to start. Example: with 30 s of
 * overhead (setup and final checks) per run, one 120 s run replaces four 30 s runs that differ only
 * in seed.
 *
 * @param required the must-run cases, which are never replaced
 */
public record LongerRuns(RequiredCases required, DurationForecast forecast) {
  /** The skip reason for a case that was merged into a longer run. */
  public static final String REPLACED_REASON =
      "merged into a longer run, since setup and final checks are slow";

  /** The target ratio of load time to overhead. */
  private static final int LOAD_PER_OVERHEAD = 8;

  /** Below this overhead, more seeds are better than longer runs. */
  private static final Duration OVERHEAD_MIN = Duration.ofSeconds(12);

  /** Limits the cases per run, since longer runs are harder to shrink. */
  private static final int CASES_PER_RUN_MAX = 4;

  /** How many other cases the run of this case should replace. */
  public int countOfCasesToReplace(SuiteCase testCase) {
    Duration overhead = forecast.minOverhead(testCase);
    if (!canExtend(testCase) || overhead.compareTo(OVERHEAD_MIN) < 0) {
      return 0;
    }
    long targetLoadNanos = LOAD_PER_OVERHEAD * overhead.toNanos();
    int casesPerRun =
        Math.clamp(Math.ceilDiv(targetLoadNanos, testCase.time().toNanos()), 1, CASES_PER_RUN_MAX);
    return casesPerRun - 1;
  }

  /**
   * The remaining budget needed to start this case. A case that can be extended gets an optimistic
   * estimate, and risks being cut off. The usual, cautious estimate is based on the slowest recent
   * run (for example the first run of the suite), and could leave much of the budget unused.
   */
  public Duration timeNeeded(SuiteCase testCase) {
    Duration overhead = forecast.minOverhead(testCase);
    Duration cautious = forecast.estimate(testCase);
    if (!canExtend(testCase) || overhead.isZero()) {
      return cautious;
    }
    Duration overheadWithMargin = overhead.multipliedBy(3).dividedBy(2);
    Duration optimistic = testCase.time().plus(overheadWithMargin);
    return optimistic.compareTo(cautious) < 0 ? optimistic : cautious;
  }

  public boolean canReplace(SuiteCase testCase, SuiteCase other) {
    return other.expectation() == testCase.expectation()
        && withoutSeed(other).equals(withoutSeed(testCase))
        && !required.matches(other);
  }

  /** A copy whose duration is multiplied by 1 + replacedCases. */
  public static SuiteCase extended(SuiteCase testCase, int replacedCases) {
    return replacedCases == 0
        ? testCase
        : testCase.with(
            SuiteCase.TIME, Durations.label(testCase.time().multipliedBy(1L + replacedCases)));
  }

  private boolean canExtend(SuiteCase testCase) {
    boolean maySkipCases = required.minFraction() < 1;
    return maySkipCases
        && !testCase.isSimulated()
        && testCase.expectation() == SuiteCase.Expectation.VALID
        && testCase.replay().isEmpty()
        && testCase.option("fault-schedule").equals("dense");
  }

  private static Map<String, String> withoutSeed(SuiteCase testCase) {
    Map<String, String> options = new HashMap<>(testCase.options());
    options.remove(SuiteCase.SEED);
    return options;
  }
}

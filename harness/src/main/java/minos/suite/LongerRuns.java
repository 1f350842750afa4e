package minos.suite;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import minos.time.Durations;

/**
 * Gives a slow store fewer, longer runs. If starting and ending a run takes 30 s, one run of 120 s
 * replaces four of 30 s that differ only in their seeds.
 *
 * @param required the must-run cases; if all must run, none is replaced
 */
public record LongerRuns(RequiredCases required, DurationForecast forecast) {
  /** The reason in the report of a case whose time another run has used. */
  public static final String REPLACED =
      "the store starts slowly, so a longer run with another seed took its place";

  /** The target ratio of load time to overhead. */
  private static final int LOAD_PER_OVERHEAD = 8;

  /** A store with less overhead is not slow, and gains more from further seeds. */
  private static final Duration SLOW_OVERHEAD = Duration.ofSeconds(12);

  /** Limits the cases per run: longer runs shrink worse. */
  private static final int CASES_MAX = 4;

  /** How many other cases the run of this case should replace. */
  public int casesToReplace(SuiteCase testCase) {
    Duration overhead = forecast.overhead(testCase);
    return canExtend(testCase) && overhead.compareTo(SLOW_OVERHEAD) >= 0
        ? Math.clamp(
                Math.ceilDiv(LOAD_PER_OVERHEAD * overhead.toNanos(), time(testCase).toNanos()),
                1,
                CASES_MAX)
            - 1
        : 0;
  }

  /**
   * The time that must be left in the budget to start this case. One unusually long run, such as
   * the first, must not keep a slow store from using the rest of its budget: a case that the suite
   * can do without may risk being cut off.
   */
  public Duration timeNeeded(SuiteCase testCase) {
    Duration overhead = forecast.overhead(testCase);
    Duration cautious = forecast.estimate(testCase);
    if (!canExtend(testCase) || overhead.isZero()) {
      return cautious;
    }
    Duration likely = time(testCase).plus(overhead.multipliedBy(3).dividedBy(2));
    return likely.compareTo(cautious) < 0 ? likely : cautious;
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
            SuiteCase.TIME, Durations.label(time(testCase).multipliedBy(1L + replacedCases)));
  }

  private boolean canExtend(SuiteCase testCase) {
    return required.share() < 1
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

  private static Duration time(SuiteCase testCase) {
    return Durations.parse(testCase.option(SuiteCase.TIME));
  }
}

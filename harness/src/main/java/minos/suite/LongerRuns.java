package minos.suite;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import minos.time.Durations;

/**
 * Gives a slow store fewer, longer runs. If starting and ending a run takes 30 s, one run of 120 s
 * replaces four of 30 s that differ only in their seeds.
 *
 * @param required a suite in which every case must run keeps its cases as they are
 */
public record LongerRuns(RequiredCases required, DurationForecast forecast) {
  /** The load should last this many times as long as the rest of a run. */
  private static final int LOAD_PER_OVERHEAD = 8;

  /** A store with less overhead is not slow, and gains more from further seeds. */
  private static final Duration SLOW_OVERHEAD = Duration.ofSeconds(12);

  /** A longer run is harder to shrink. */
  private static final int CASES_MAX = 4;

  /** How many other cases the run of this case should replace. */
  public int casesToReplace(SuiteCase one) {
    Duration overhead = forecast.overhead(one);
    boolean mayChange =
        required.share() < 1
            && !one.isSimulated()
            && one.expectation() == SuiteCase.Expectation.VALID
            && one.replay().isEmpty()
            && one.option("fault-schedule").equals("dense");
    return mayChange && overhead.compareTo(SLOW_OVERHEAD) >= 0
        ? Math.clamp(
                Math.ceilDiv(LOAD_PER_OVERHEAD * overhead.toNanos(), time(one).toNanos()),
                1,
                CASES_MAX)
            - 1
        : 0;
  }

  public boolean canReplace(SuiteCase one, SuiteCase other) {
    return other.expectation() == one.expectation()
        && withoutSeed(other).equals(withoutSeed(one))
        && !required.matches(other);
  }

  /** A copy of a case that also lasts for the time of some others. */
  public static SuiteCase extended(SuiteCase one, int replacedCases) {
    return replacedCases == 0
        ? one
        : one.with(SuiteCase.TIME, Durations.label(time(one).multipliedBy(1L + replacedCases)));
  }

  private static Map<String, String> withoutSeed(SuiteCase one) {
    Map<String, String> options = new HashMap<>(one.options());
    options.remove(SuiteCase.SEED);
    return options;
  }

  private static Duration time(SuiteCase one) {
    return Durations.parse(one.option(SuiteCase.TIME));
  }
}

package minos.suite;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * Predicts the wall time of a case, including its check, from earlier cases. Overestimates, since
 * every started case must finish within the budget. Not thread-safe.
 */
public final class DurationForecast {
  private static final int SAMPLES_MAX = 12;

  /** Initial estimate for container startup, teardown and checking. */
  private static final double INITIAL_OVERHEAD_SECONDS = 45;

  /** Initial estimate of real seconds per simulated second. */
  private static final double INITIAL_SIMULATED_FACTOR = 0.2;

  private static final double SIMULATED_MIN_SECONDS = 1;

  /**
   * Recent samples per world: {@code wall - configured} seconds for real runs, {@code wall /
   * configured} for simulated runs. The configured time is the case's {@code --time}.
   */
  private final Map<String, Deque<Double>> samplesByWorld = new HashMap<>();

  /** The expected duration of a case, including its check; errs on the long side. */
  public Duration estimate(SuiteCase testCase) {
    double configured = configuredSeconds(testCase);
    double seconds =
        testCase.isSimulated()
            ? Math.max(
                SIMULATED_MIN_SECONDS, configured * worstSample(testCase, INITIAL_SIMULATED_FACTOR))
            : configured + worstSample(testCase, INITIAL_OVERHEAD_SECONDS);
    return Duration.ofNanos((long) (seconds * 1e9));
  }

  /** Records the duration of a finished case, for later forecasts. */
  public void recordDuration(SuiteCase testCase, Duration wallTime) {
    double seconds = wallTime.toNanos() / 1e9;
    double sample =
        testCase.isSimulated()
            ? seconds / configuredSeconds(testCase)
            : Math.max(0, seconds - configuredSeconds(testCase));
    Deque<Double> samples =
        samplesByWorld.computeIfAbsent(
            testCase.option(SuiteCase.WORLD), world -> new ArrayDeque<>());
    samples.addLast(sample);
    if (samples.size() > SAMPLES_MAX) {
      samples.removeFirst();
    }
  }

  /**
   * The minimum of (wall time - configured time) over recent real-time runs; zero before the first
   * run.
   */
  public Duration minOverhead(SuiteCase testCase) {
    Deque<Double> samples =
        samplesByWorld.getOrDefault(testCase.option(SuiteCase.WORLD), new ArrayDeque<>());
    return Duration.ofMillis(
        (long) (1_000 * samples.stream().mapToDouble(Double::doubleValue).min().orElse(0)));
  }

  private double worstSample(SuiteCase testCase, double initialEstimate) {
    Deque<Double> samples =
        samplesByWorld.getOrDefault(testCase.option(SuiteCase.WORLD), new ArrayDeque<>());
    return samples.stream().mapToDouble(Double::doubleValue).max().orElse(initialEstimate);
  }

  private static double configuredSeconds(SuiteCase testCase) {
    return testCase.time().toNanos() / 1e9;
  }
}

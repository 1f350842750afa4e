package minos.suite;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import minos.time.Durations;

/**
 * Predicts the real time of a case, including its check, from earlier cases. Rather overestimates,
 * since every started case must finish within the budget. Not thread-safe.
 */
public final class DurationForecast {
  private static final int REMEMBERED = 12;

  /** First estimate for starting and removing containers and for the check. */
  private static final double REAL_OVERHEAD_SECONDS = 45;

  /** First estimate of real seconds per simulated second. */
  private static final double SIMULATED_FACTOR = 0.2;

  private static final double SIMULATED_LEAST_SECONDS = 1;

  /**
   * For each world, by how much the last cases exceeded their configured time; for the simulation,
   * their real time per simulated time.
   */
  private final Map<String, Deque<Double>> seen = new HashMap<>();

  /** The expected duration of a case, including its check; rather too long than too short. */
  public Duration of(SuiteCase one) {
    double time = seconds(one);
    double seconds =
        one.isSimulated()
            ? Math.max(SIMULATED_LEAST_SECONDS, time * worst(one, SIMULATED_FACTOR))
            : time + worst(one, REAL_OVERHEAD_SECONDS);
    return Duration.ofNanos((long) (seconds * 1e9));
  }

  /** Records the duration of a finished case, for later forecasts. */
  public void took(SuiteCase one, Duration wall) {
    double seconds = wall.toNanos() / 1e9;
    double excess =
        one.isSimulated() ? seconds / seconds(one) : Math.max(0, seconds - seconds(one));
    Deque<Double> last =
        seen.computeIfAbsent(one.option(SuiteCase.WORLD), world -> new ArrayDeque<>());
    last.addLast(excess);
    if (last.size() > REMEMBERED) {
      last.removeFirst();
    }
  }

  /**
   * The least time that a recent run in real time took beyond its configured time; zero before the
   * first run.
   */
  public Duration overhead(SuiteCase one) {
    Deque<Double> last = seen.getOrDefault(one.option(SuiteCase.WORLD), new ArrayDeque<>());
    return Duration.ofMillis(
        (long) (1_000 * last.stream().mapToDouble(Double::doubleValue).min().orElse(0)));
  }

  private double worst(SuiteCase one, double otherwise) {
    Deque<Double> last = seen.getOrDefault(one.option(SuiteCase.WORLD), new ArrayDeque<>());
    return last.stream().mapToDouble(Double::doubleValue).max().orElse(otherwise);
  }

  private static double seconds(SuiteCase one) {
    return Durations.parse(one.option(SuiteCase.TIME)).toNanos() / 1e9;
  }
}

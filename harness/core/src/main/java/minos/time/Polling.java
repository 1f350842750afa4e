package minos.time;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Waits in real time by polling a condition. */
public final class Polling {
  private static final long PAUSE_MIN_MILLIS = 2;
  private static final long PAUSE_MAX_MILLIS = 50;

  /** The longest pause between requests, since a server may log each of them. */
  private static final long REQUEST_PAUSE_MAX_MILLIS = 500;

  private Polling() {}

  /** The condition to wait for. */
  public interface Condition<E extends Exception> {
    boolean holds() throws E;
  }

  /**
   * Polls at growing intervals until the condition holds or the limit has passed.
   *
   * @return whether the condition holds
   * @throws E if the condition throws it
   * @throws IllegalStateException if the thread is interrupted; the interrupt flag stays set
   */
  public static <E extends Exception> boolean until(Duration limit, Condition<E> condition)
      throws E {
    return until(limit, condition, PAUSE_MAX_MILLIS);
  }

  /**
   * Like {@link #until(Duration, Condition)}, but backs off to two polls per second. Use it if each
   * poll sends a request, to avoid flooding a starting server's log.
   */
  public static <E extends Exception> boolean untilWithLongPauses(
      Duration limit, Condition<E> condition) throws E {
    return until(limit, condition, REQUEST_PAUSE_MAX_MILLIS);
  }

  /** The source of a value that is polled. */
  public interface Probe<T, E extends Exception> {
    T get() throws E;
  }

  /** Polls until a result is good or the limit has passed, and returns the last one. */
  public static <T, E extends Exception> T lastResult(
      Duration limit, Probe<T, E> probe, Predicate<T> isGood) throws E {
    List<T> results = new ArrayList<>();
    until(
        limit,
        () -> {
          results.add(probe.get());
          return isGood.test(results.getLast());
        });
    return results.getLast();
  }

  private static <E extends Exception> boolean until(
      Duration limit, Condition<E> condition, long pauseMaxMillis) throws E {
    long deadlineNanos = System.nanoTime() + limit.toNanos();
    long pauseMillis = PAUSE_MIN_MILLIS;
    while (!condition.holds()) {
      if (System.nanoTime() - deadlineNanos >= 0) {
        return false;
      }
      pause(Duration.ofMillis(pauseMillis));
      pauseMillis = Math.min(pauseMaxMillis, pauseMillis * 2);
    }
    return true;
  }

  public static void pause(Duration time) {
    try {
      Thread.sleep(time.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting", e);
    }
  }
}

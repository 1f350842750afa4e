package minos.check;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The limits for one check, and the clock that times it. Exceeding a limit gives an unknown
 * verdict.
 *
 * @param nanoClock a monotonic clock in nanoseconds; the only clock that checkers read
 */
public record Budget(Limits limits, LongSupplier nanoClock) {

  /** Creates a budget with the default memory limit. */
  public Budget(Duration time, LongSupplier nanoClock) {
    this(new Limits(time, Limits.DEFAULT.memoryBytes()), nanoClock);
  }

  /** The time limit for the whole check. */
  public Duration time() {
    return limits.time();
  }

  /** Starts a timer; the result returns true once the time limit has elapsed. */
  public BooleanSupplier startTimer() {
    long startNanos = nanoClock.getAsLong();
    return () -> nanoClock.getAsLong() - startNanos >= time().toNanos();
  }
}

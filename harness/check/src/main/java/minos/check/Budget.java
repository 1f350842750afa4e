package minos.check;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The limits of one check, and the clock that measures its time; whatever exceeds a limit is
 * unknown.
 *
 * @param nanoClock a monotonic clock in nanoseconds; checkers read no other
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

  /** Returns a test of whether the time limit has passed since this call. */
  public BooleanSupplier startTimer() {
    long begun = nanoClock.getAsLong();
    return () -> nanoClock.getAsLong() - begun >= time().toNanos();
  }
}

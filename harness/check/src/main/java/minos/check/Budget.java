package minos.check;

import java.time.Duration;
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
}

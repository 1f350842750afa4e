package minos.run.loop;

import java.util.Locale;
import java.util.Optional;
import minos.cluster.capability.ServerHealth;

/**
 * Counts the regular wake-ups of a run, and finds out from their delays whether it got the
 * processor.
 */
final class Ticks {
  private static final long PERIOD_NANOS = 100_000_000;
  private static final int PER_SECOND = 10;

  /** Servers that are held up as long miss their heartbeats. */
  private static final long HELD_UP_NANOS = 100_000_000;

  private long count;
  private long dueNanos = Long.MAX_VALUE;
  private long longestDelayNanos;

  /** Counts a tick that has come now, and returns whether it is the first of a second. */
  boolean beginsSecond(long nanos) {
    longestDelayNanos = Math.max(longestDelayNanos, nanos - dueNanos);
    return count++ % PER_SECOND == 0;
  }

  /** Returns the time until the next tick. */
  long awaitNext(long nanos) {
    dueNanos = nanos + PERIOD_NANOS;
    return PERIOD_NANOS;
  }

  /**
   * The evidence that the machine was overloaded; empty if there is none. A high load alone is
   * none: a store with many threads has one while all of them run in time.
   */
  Optional<String> overload(ServerHealth servers) {
    return longestDelayNanos < HELD_UP_NANOS
        ? Optional.empty()
        : servers
            .overload()
            .map(load ->
                String.format(
                    Locale.ROOT,
                    "%s, and Minos itself was held up for %.1f s",
                    load,
                    longestDelayNanos / 1e9));
  }
}

package minos.run.loop;

import java.util.Optional;
import minos.cluster.capability.ServerHealth;
import minos.run.RunResult;

/**
 * Counts the periodic wake-ups of a run, measures its throughput, and detects CPU starvation from
 * their delays.
 */
final class Ticks {
  private static final long PERIOD_NANOS = 100_000_000;
  private static final int TICKS_PER_SECOND = 10;

  /** Servers that stall for this long miss their heartbeats. */
  private static final long STALL_NANOS = 100_000_000;

  private long count;
  private long nextTickDueNanos = Long.MAX_VALUE;
  private long longestDelayNanos;
  private long completedBeforeThisSecond;
  private long completedInLastSecond;

  /** Counts a tick, and returns whether it is the first tick of a second. */
  boolean countTickAndCheckNewSecond(long nanos) {
    longestDelayNanos = Math.max(longestDelayNanos, nanos - nextTickDueNanos);
    boolean beginsSecond = count % TICKS_PER_SECOND == 0;
    count++;
    return beginsSecond;
  }

  void beginSecond(long completedOps) {
    completedInLastSecond = completedOps - completedBeforeThisSecond;
    completedBeforeThisSecond = completedOps;
  }

  long completedInLastSecond() {
    return completedInLastSecond;
  }

  /** Records when the next tick is due, and returns the delay until then. */
  long planNextTick(long nanos) {
    nextTickDueNanos = nanos + PERIOD_NANOS;
    return PERIOD_NANOS;
  }

  /**
   * Evidence that the machine was overloaded, if any. A high load average is not enough, since a
   * healthy store with many threads causes that too.
   */
  Optional<RunResult.Overload> overloadEvidence(ServerHealth servers) {
    if (longestDelayNanos < STALL_NANOS) {
      return Optional.empty();
    }
    return servers.overload().map(load -> new RunResult.Overload(load, longestDelayNanos));
  }
}

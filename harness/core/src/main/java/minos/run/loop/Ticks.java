package minos.run.loop;

import java.util.Locale;
import java.util.Optional;
import minos.cluster.Cluster;
import minos.fault.schedule.StoreView;
import minos.run.RunResult;

/** Counts the periodic wake-ups of a run, and detects CPU starvation from their delays. */
final class Ticks {
  private static final long PERIOD_NANOS = 100_000_000;
  private static final int TICKS_PER_SECOND = 10;

  /** Servers that stall for this long miss their heartbeats. */
  private static final long STALL_NANOS = 100_000_000;

  /** One stall of 0.1 s costs an election. To explain a hang of 30 s, it must last 1 s. */
  private static final int HANG_TO_STALL_RATIO = 30;

  private long count;
  private long dueNanos = Long.MAX_VALUE;
  private long longestDelayNanos;

  /** Counts a tick, and returns whether it is the first tick of a second. */
  boolean tickBeginsSecond(long nanos) {
    longestDelayNanos = Math.max(longestDelayNanos, nanos - dueNanos);
    boolean beginsSecond = count % TICKS_PER_SECOND == 0;
    count++;
    return beginsSecond;
  }

  /** Records when the next tick is due, and returns the delay until then. */
  long delayUntilNext(long nanos) {
    dueNanos = nanos + PERIOD_NANOS;
    return PERIOD_NANOS;
  }

  /**
   * Evidence that the machine was overloaded, if any. A high load average is not enough, since a
   * healthy store with many threads causes that too.
   */
  Optional<String> overloadEvidence(Cluster cluster, RunResult.Recovery recovery) {
    // A slow store has little time to spare, so any stall may explain its late recovery.
    boolean isFastStore = cluster.takeover().toNanos() < StoreView.SLOW_FAILOVER_NANOS;
    long hangNanos = isFastStore && recovery.areRequestsFailing() ? recovery.limitNanos() : 0;
    if (longestDelayNanos < Math.max(STALL_NANOS, hangNanos / HANG_TO_STALL_RATIO)) {
      return Optional.empty();
    }
    return cluster
        .overload()
        .map(load ->
            String.format(
                Locale.ROOT,
                "%s, and Minos itself was held up for %.1f s",
                load,
                longestDelayNanos / 1e9));
  }
}

package minos.fault.schedule;

import java.time.Duration;
import java.util.List;
import minos.cluster.StoreEvent;

/**
 * How long followers are isolated. The time grows each round until catching up needs a snapshot.
 *
 * @param level the index in {@code DURATIONS}, modulo its size
 * @param roundStartNanos when the round with this lag began
 */
record FollowerLag(int level, long roundStartNanos) {

  private static final List<Duration> DURATIONS =
      List.of(Duration.ofMillis(500), Duration.ofSeconds(2), Duration.ofSeconds(8));

  FollowerLag next(StoreView view, long nowNanos) {
    boolean causedSnapshot = view.hasSeen(StoreEvent.Kind.SNAPSHOT_INSTALL, roundStartNanos);
    return new FollowerLag(causedSnapshot ? level : level + 1, nowNanos);
  }

  long durationNanos() {
    return DURATIONS.get(level % DURATIONS.size()).toNanos();
  }
}

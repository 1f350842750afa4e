package minos.app.bench;

import static minos.time.RealTime.systemNanos;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import minos.time.Attempt;
import minos.time.Polling;

/** Observes on its own thread whether any server is taking a snapshot. */
final class SnapshotWatch implements AutoCloseable {
  /** Whether a snapshot is in progress at one moment. */
  enum Phase {
    QUIET,
    SNAPSHOT,

    /** The moment after a snapshot, when its last fsync may still be running. */
    UNKNOWN
  }

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final long UNKNOWN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final RaftServers servers;

  private volatile Phase currentPhase = Phase.UNKNOWN;
  private final AtomicLong quietNanos = new AtomicLong();
  private final AtomicLong busyNanos = new AtomicLong();
  private volatile boolean closed;

  SnapshotWatch(RaftServers servers) {
    this.servers = servers;
    Thread.ofPlatform().daemon().name("snapshot-watch").start(this::watch);
  }

  Phase currentPhase() {
    return currentPhase;
  }

  /**
   * Whether the observed time with a snapshot in progress, and the time without one, have each
   * reached this duration.
   */
  boolean hasSeenBothFor(Duration time) {
    return Math.min(quietNanos.get(), busyNanos.get()) >= time.toNanos();
  }

  private void watch() {
    long before = systemNanos();
    long lastBusy = before - UNKNOWN_NANOS;
    while (!closed) {
      Polling.pause(POLL_INTERVAL);
      Attempt<Boolean> answer = Attempt.at(servers::isTakingSnapshot);
      long time = systemNanos();
      if (answer instanceof Attempt.Succeeded<Boolean>(Boolean isBusy) && isBusy) {
        lastBusy = time;
        busyNanos.addAndGet(time - before);
        currentPhase = Phase.SNAPSHOT;
      } else if (answer instanceof Attempt.Failed || time - lastBusy < UNKNOWN_NANOS) {
        currentPhase = Phase.UNKNOWN;
      } else {
        quietNanos.addAndGet(time - before);
        currentPhase = Phase.QUIET;
      }
      before = time;
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}

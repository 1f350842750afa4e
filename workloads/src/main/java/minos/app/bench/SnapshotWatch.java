package minos.app.bench;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Observes on its own thread whether any server is taking a snapshot. */
final class SnapshotWatch implements AutoCloseable {
  /** Whether a snapshot is in progress at one moment. */
  enum Moment {
    QUIET,
    SNAPSHOT,

    /** The moment after a snapshot, when its last fsync may still be running. */
    UNKNOWN
  }

  private static final long STEP_MILLIS = 50;
  private static final long UNKNOWN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final RaftServers servers;
  private final LongSupplier clock;

  private volatile Moment now = Moment.UNKNOWN;
  private final AtomicLong quietNanos = new AtomicLong();
  private final AtomicLong busyNanos = new AtomicLong();
  private final CountDownLatch closed = new CountDownLatch(1);

  SnapshotWatch(RaftServers servers, LongSupplier clock) {
    this.servers = servers;
    this.clock = clock;
  }

  void start() {
    Thread.ofPlatform().daemon().name("snapshot-watch").start(this::watch);
  }

  Moment now() {
    return now;
  }

  /** The total time without a snapshot. */
  long quietNanos() {
    return quietNanos.get();
  }

  /** The total time with a snapshot in progress. */
  long busyNanos() {
    return busyNanos.get();
  }

  private void watch() {
    long lastBusy = clock.getAsLong() - UNKNOWN_NANOS;
    long before = clock.getAsLong();
    try {
      while (!closed.await(STEP_MILLIS, TimeUnit.MILLISECONDS)) {
        Optional<Boolean> busy = ask();
        long time = clock.getAsLong();
        if (busy.isEmpty()) {
          now = Moment.UNKNOWN;
        } else if (busy.get()) {
          lastBusy = time;
          busyNanos.addAndGet(time - before);
          now = Moment.SNAPSHOT;
        } else if (time - lastBusy < UNKNOWN_NANOS) {
          now = Moment.UNKNOWN;
        } else {
          quietNanos.addAndGet(time - before);
          now = Moment.QUIET;
        }
        before = time;
      }
    } catch (InterruptedException e) {
      now = Moment.UNKNOWN;
    }
  }

  /** Whether a server is taking a snapshot; empty if one does not answer. */
  private Optional<Boolean> ask() {
    try {
      return Optional.of(servers.isTakingSnapshot());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}

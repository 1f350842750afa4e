package minos.node;

import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import minos.node.replica.QueuedSnapshotOperations;
import minos.node.storage.SnapshotStore;

/**
 * Runs snapshot operations on a dedicated thread, so that they block neither the event loop nor the
 * log's fsyncs. The thread sleeps after each slow operation, leaving most disk time to the log.
 */
final class SnapshotThread {
  /** A pause lasts this many times as long as the operation before it. */
  private static final int PAUSE_FACTOR = 3;

  private static final long PAUSE_THRESHOLD_NANOS = 1_000_000;
  private static final long MAX_PAUSE_NANOS = 100_000_000;

  private final SnapshotStore store;
  private final LongSupplier clock;
  private final LongConsumer sleep;
  private final Consumer<Throwable> onFailure;
  private final Thread thread;
  private final BlockingQueue<QueuedSnapshotOperations.Step> queue = new LinkedBlockingQueue<>();
  private boolean stopping;

  /**
   * Creates the thread without starting it.
   *
   * @param clock a monotonic clock, in nanoseconds
   * @param sleep sleeps for at most the given nanoseconds
   * @param onFailure receives the first failure, after which the thread ends
   */
  SnapshotThread(
      String name,
      SnapshotStore store,
      LongSupplier clock,
      LongConsumer sleep,
      Consumer<Throwable> onFailure) {
    this.store = store;
    this.clock = clock;
    this.sleep = sleep;
    this.onFailure = onFailure;
    this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  void add(QueuedSnapshotOperations.Step step) {
    queue.add(step);
  }

  /** Blocks until all queued operations have run and the store is closed. */
  void close() throws InterruptedException {
    queue.add(() -> stopping = true);
    thread.join();
  }

  private void run() {
    try (store) {
      while (!stopping) {
        QueuedSnapshotOperations.Step step = queue.take();
        long startNanos = clock.getAsLong();
        step.run();
        pauseAfter(clock.getAsLong() - startNanos);
      }
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  private void pauseAfter(long elapsedNanos) {
    if (elapsedNanos >= PAUSE_THRESHOLD_NANOS && !stopping) {
      sleep.accept(Math.min(PAUSE_FACTOR * elapsedNanos, MAX_PAUSE_NANOS));
    }
  }
}

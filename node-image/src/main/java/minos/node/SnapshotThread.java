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
 * Carries out snapshot operations on a thread of their own, so that neither the loop nor the log's
 * fsyncs wait for them. After a long operation it pauses for a multiple of that time, so that most
 * of the disk's time is left for the log.
 */
final class SnapshotThread {
  /** The length of a pause, as a multiple of the duration of the operation before it. */
  private static final int PAUSE_FACTOR = 3;

  private static final long PAUSE_THRESHOLD_NANOS = 1_000_000;
  private static final long MAX_PAUSE_NANOS = 100_000_000;

  private final SnapshotStore store;
  private final LongSupplier clock;
  private final LongConsumer sleep;
  private final Consumer<Throwable> onFailure;
  private final Thread thread;
  private final BlockingQueue<QueuedSnapshotOperations.Step> waiting = new LinkedBlockingQueue<>();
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
    waiting.add(step);
  }

  /** Carries out all waiting operations, closes the store, and waits for that. */
  void close() throws InterruptedException {
    waiting.add(() -> stopping = true);
    thread.join();
  }

  private void run() {
    try (store) {
      while (!stopping) {
        QueuedSnapshotOperations.Step step = waiting.take();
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

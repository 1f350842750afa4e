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
  private static final int REST = 3;

  private static final long WORTH_A_REST_NANOS = 1_000_000;
  private static final long MAX_REST_NANOS = 100_000_000;

  private final SnapshotStore store;
  private final LongSupplier clock;
  private final LongConsumer sleep;
  private final Consumer<Throwable> failed;
  private final Thread thread;
  private final BlockingQueue<QueuedSnapshotOperations.Step> waiting = new LinkedBlockingQueue<>();
  private boolean stopping;

  /**
   * @param clock monotonic, in nanoseconds
   * @param sleep sleeps for at most so many nanoseconds
   * @param failed takes the first failure, after which the thread ends
   */
  SnapshotThread(
      String name,
      SnapshotStore store,
      LongSupplier clock,
      LongConsumer sleep,
      Consumer<Throwable> failed) {
    this.store = store;
    this.clock = clock;
    this.sleep = sleep;
    this.failed = failed;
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
        long begun = clock.getAsLong();
        step.run();
        rest(clock.getAsLong() - begun);
      }
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      failed.accept(e);
    }
  }

  private void rest(long afterNanos) {
    if (afterNanos >= WORTH_A_REST_NANOS && !stopping) {
      sleep.accept(Math.min(REST * afterNanos, MAX_REST_NANOS));
    }
  }
}

package minos.node;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import minos.node.storage.DurableLog;

/**
 * Preallocates the next log segment in the background, off the disk thread. Retries twice a second
 * while the disk is full.
 */
final class SegmentPreallocator {
  private static final long RETRY_MILLIS = 500;

  /** Pause between allocation steps, so that fsyncs of the log are not delayed. */
  private static final long PAUSE_NANOS = 2_000_000;

  private final DurableLog log;
  private final Runnable onSpaceChanged;
  private final Consumer<Throwable> onFailure;

  /** Starts with one permit, so that the thread checks at once whether a segment is needed. */
  private final Semaphore wakeUps = new Semaphore(1);

  private final Thread thread;
  private volatile boolean stopping;

  /**
   * Creates the thread without starting it.
   *
   * @param onSpaceChanged runs when disk space runs out or becomes available
   * @param onFailure receives the first failure, after which the thread ends
   */
  SegmentPreallocator(
      String name, DurableLog log, Runnable onSpaceChanged, Consumer<Throwable> onFailure) {
    this.log = log;
    this.onSpaceChanged = onSpaceChanged;
    this.onFailure = onFailure;
    this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Wakes the thread up to check whether a segment is needed. */
  void wake() {
    wakeUps.release();
  }

  void close() throws InterruptedException {
    stopping = true;
    wake();
    thread.join();
  }

  private void run() {
    boolean hasSpace = true;
    try {
      while (!stopping) {
        if (hasSpace) {
          wakeUps.acquire();
        } else {
          // Retry after a wake-up or after the timeout, whichever comes first.
          boolean ignored = wakeUps.tryAcquire(RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
        wakeUps.drainPermits();
        Optional<String> allocationError =
            stopping ? Optional.empty() : log.preallocate(this::pause);
        boolean hadSpace = hasSpace;
        hasSpace = allocationError.isEmpty();
        if (hasSpace != hadSpace) {
          onSpaceChanged.run();
        }
      }
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  private void pause() {
    if (!stopping) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }
}

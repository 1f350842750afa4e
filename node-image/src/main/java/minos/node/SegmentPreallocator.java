package minos.node;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import minos.node.storage.DurableLog;

/**
 * Allocates the log's next segment ahead of time, on a thread of its own, so that the disk thread
 * does not have to. If there is no space, it tries again twice a second.
 */
final class SegmentPreallocator {
  private static final long RETRY_MILLIS = 500;

  /** Pause between pieces of the work, so that fsyncs of the log are not delayed. */
  private static final long PAUSE_NANOS = 2_000_000;

  private final DurableLog log;
  private final Runnable changed;
  private final Consumer<Throwable> failed;
  private final Semaphore wanted = new Semaphore(1);
  private final Thread thread;
  private volatile boolean stopping;

  /**
   * @param changed runs when disk space runs out or becomes available
   * @param failed takes the first failure, after which the thread ends
   */
  SegmentPreallocator(String name, DurableLog log, Runnable changed, Consumer<Throwable> failed) {
    this.log = log;
    this.changed = changed;
    this.failed = failed;
    this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Wakes the thread up to check whether a segment is needed. */
  void wake() {
    wanted.release();
  }

  void close() throws InterruptedException {
    stopping = true;
    wake();
    thread.join();
  }

  private void run() {
    boolean room = true;
    try {
      while (!stopping) {
        if (room) {
          wanted.acquire();
        } else {
          boolean ignored = wanted.tryAcquire(RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
        wanted.drainPermits();
        Optional<String> refused = stopping ? Optional.empty() : log.prepare(this::pause);
        if (refused.isEmpty() != room) {
          room = refused.isEmpty();
          changed.run();
        }
      }
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      failed.accept(e);
    }
  }

  private void pause() {
    if (!stopping) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }
}

package minos.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import minos.node.replica.QueuedSnapshotOperations.Step;
import minos.node.storage.DurableLog;
import minos.raft.DiskSpace;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;

/**
 * Writes the log on a dedicated thread, with group commit: all queued writes form one batch with
 * one fsync. Meanwhile the next batch accumulates, so a slow disk gets larger batches.
 */
final class DiskThread {

  /** The estimated size of a write, and of each entry, without any payload. */
  private static final int OVERHEAD_BYTES = 64;

  private final DurableLog log;
  private final LongConsumer onPersisted;
  private final Consumer<Throwable> onFailure;
  private final SegmentPreallocator preallocator;
  private final Thread thread;

  /** Unbounded, but the event loop rejects requests while {@link #backlogBytes} is high. */
  private final BlockingQueue<Step> queue = new LinkedBlockingQueue<>();

  private volatile DiskSpace space = DiskSpace.ENOUGH;
  private long lastDurableWriteNumber;
  private boolean stopped;
  private final List<Effect.Write> batch = new ArrayList<>();

  private final AtomicLong backlogBytes = new AtomicLong();

  /**
   * Creates the thread without starting it.
   *
   * @param onPersisted receives the sequence number of the last durable write, on this thread
   * @param onFailure receives the first failure, after which the thread ends
   */
  DiskThread(String name, DurableLog log, LongConsumer onPersisted, Consumer<Throwable> onFailure) {
    this.log = log;
    this.onPersisted = onPersisted;
    this.onFailure = onFailure;
    this.preallocator = new SegmentPreallocator(name + "-spare");
    this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
  }

  void start() {
    thread.start();
    preallocator.start();
  }

  void write(Effect.Write write) {
    backlogBytes.addAndGet(estimateBytes(write));
    queue.add(() -> batch.add(write));
  }

  /** Removes the log up to this entry, after all earlier writes. */
  void compact(EntryId upTo) {
    queue.add(() -> {
      commitBatch();
      log.compact(upTo);
    });
  }

  /** Removes the whole log, after all earlier writes. New entries follow the given entry. */
  void resetLog(EntryId base) {
    queue.add(() -> {
      commitBatch();
      log.reset(base);
    });
  }

  /** The number of bytes that are not durable yet. */
  long backlogBytes() {
    return backlogBytes.get();
  }

  /** How much disk space is left for the log. */
  DiskSpace space() {
    return space;
  }

  private void refreshSpace() {
    DiskSpace currentSpace = log.space();
    if (currentSpace != space) {
      space = currentSpace;
      onPersisted.accept(lastDurableWriteNumber); // wakes the event loop, which reads space()
    }
  }

  /** Drops the queued writes, because the server is being killed. */
  void dropQueued() {
    queue.clear();
  }

  /** Makes the queued writes durable, and then closes the log. */
  void close() throws InterruptedException {
    preallocator.close();
    queue.add(() -> stopped = true);
    thread.join();
  }

  private void run() {
    try (log) {
      List<Step> steps = new ArrayList<>();

      while (!stopped) {
        steps.add(queue.take());
        queue.drainTo(steps);
        for (Step step : steps) {
          step.run();
        }
        commitBatch();
        steps.clear();
        refreshSpace();
      }
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  private void commitBatch() throws IOException {
    if (batch.isEmpty()) {
      return;
    }
    batch.forEach(log::stage);
    log.commit();
    if (log.needsSpareSegment()) {
      preallocator.wake();
    }
    lastDurableWriteNumber = batch.getLast().number();
    onPersisted.accept(lastDurableWriteNumber);
    batch.forEach(write -> backlogBytes.addAndGet(-estimateBytes(write)));
    batch.clear();
  }

  private static long estimateBytes(Effect.Write write) {
    long bytes = OVERHEAD_BYTES;
    for (Entry entry : write.append()) {
      bytes += OVERHEAD_BYTES + entry.payload().size();
    }
    return bytes;
  }

  /**
   * Preallocates the next log segment in the background, off the disk thread. Retries twice a
   * second while the disk is full.
   */
  private final class SegmentPreallocator {
    private static final long RETRY_MILLIS = 500;

    /** Pause between allocation steps, so that fsyncs of the log are not delayed. */
    private static final long PAUSE_NANOS = 2_000_000;

    /** Starts with one permit, so that the thread checks at once whether a segment is needed. */
    private final Semaphore wakeUps = new Semaphore(1);

    private final Thread thread;
    private volatile boolean stopping;

    SegmentPreallocator(String name) {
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
            queue.add(DiskThread.this::refreshSpace);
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
}

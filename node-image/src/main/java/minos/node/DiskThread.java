package minos.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import minos.node.replica.QueuedSnapshotOperations.Step;
import minos.node.storage.DurableLog;
import minos.raft.DiskSpace;
import minos.raft.Effect;
import minos.raft.Entry;
import minos.raft.EntryId;

/**
 * Writes the log on a thread of its own: takes all waiting writes as one batch, and makes them
 * durable with one fsync. Meanwhile the next batch gathers, so a slow disk gets larger batches.
 */
final class DiskThread {

  private final DurableLog log;
  private final LongConsumer onPersisted;
  private final Consumer<Throwable> onFailure;
  private final SegmentPreallocator preallocator;
  private final Thread thread;

  /**
   * The waiting steps; their size is limited, since the loop accepts no requests while {@link
   * #backlogBytes} is high.
   */
  private final BlockingQueue<Step> waiting = new LinkedBlockingQueue<>();

  private volatile DiskSpace space = DiskSpace.ENOUGH;
  private long lastDurableWrite;
  private boolean stopped;
  private final List<Effect.Write> batch = new ArrayList<>();

  private final AtomicLong backlog = new AtomicLong();

  /**
   * Creates the thread without starting it.
   *
   * @param onPersisted receives the number of the last durable write, on this thread
   * @param onFailure receives the first failure, after which the thread ends
   */
  DiskThread(String name, DurableLog log, LongConsumer onPersisted, Consumer<Throwable> onFailure) {
    this.log = log;
    this.onPersisted = onPersisted;
    this.onFailure = onFailure;
    this.preallocator =
        new SegmentPreallocator(
            name + "-spare", log, () -> waiting.add(this::checkSpace), onFailure);
    this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
  }

  void start() {
    thread.start();
    preallocator.start();
  }

  void write(Effect.Write write) {
    backlog.addAndGet(bytes(write));
    waiting.add(() -> batch.add(write));
  }

  /** Removes the log up to this entry, after all earlier writes. */
  void compact(EntryId upTo) {
    waiting.add(() -> {
      commit();
      log.compact(upTo);
    });
  }

  /** Removes the whole log, after all earlier writes; it continues after this entry. */
  void resetLog(EntryId at) {
    waiting.add(() -> {
      commit();
      log.reset(at);
    });
  }

  /** The number of bytes that are not durable yet. */
  long backlogBytes() {
    return backlog.get();
  }

  /** How much disk space is left for the log. */
  DiskSpace space() {
    return space;
  }

  private void checkSpace() {
    DiskSpace currentSpace = log.space();
    if (currentSpace != space) {
      space = currentSpace;
      onPersisted.accept(lastDurableWrite); // so that the loop checks the space
    }
  }

  /** Discards the waiting writes, because the server is being killed. */
  void dropWaiting() {
    waiting.clear();
  }

  /** Makes the waiting writes durable, and then closes the log. */
  void close() throws InterruptedException {
    preallocator.close();
    waiting.add(() -> stopped = true);
    thread.join();
  }

  private void run() {
    try (log) {
      List<Step> steps = new ArrayList<>();

      while (!stopped) {
        steps.add(waiting.take());
        waiting.drainTo(steps);
        for (Step step : steps) {
          step.run();
        }
        commit();
        steps.clear();
        checkSpace();
      }
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  private void commit() throws IOException {
    if (batch.isEmpty()) {
      return;
    }
    batch.forEach(log::stage);
    log.commit();
    if (log.wantsSpare()) {
      preallocator.wake();
    }
    lastDurableWrite = batch.getLast().number();
    onPersisted.accept(lastDurableWrite);
    batch.forEach(write -> backlog.addAndGet(-bytes(write)));
    batch.clear();
  }

  private static long bytes(Effect.Write write) {
    long bytes = 64;
    for (Entry entry : write.append()) {
      bytes += 64 + entry.payload().size();
    }
    return bytes;
  }
}

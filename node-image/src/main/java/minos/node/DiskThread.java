package minos.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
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
  /** A step of the disk thread, which carries out all steps in order. */
  private sealed interface Step {
    record Write(Effect.Write write) implements Step {}

    record Compact(EntryId upTo) implements Step {}

    record Reset(EntryId at) implements Step {}

    /** A request to check the disk space again. */
    record Look() implements Step {}

    record Stop() implements Step {}
  }

  private final DurableLog log;
  private final LongConsumer persisted;
  private final Consumer<Throwable> failed;
  private final SegmentPreallocator preallocator;
  private final Thread thread;

  /**
   * The waiting steps; their size is limited, since the loop accepts no requests while {@link
   * #backlogBytes} is high.
   */
  private final BlockingQueue<Step> waiting = new LinkedBlockingQueue<>();

  private volatile DiskSpace space = DiskSpace.ENOUGH;
  private long last;

  private final AtomicLong backlog = new AtomicLong();

  /**
   * @param persisted takes the number of the last durable write, on this thread
   * @param failed takes the first failure, after which the thread ends
   */
  DiskThread(String name, DurableLog log, LongConsumer persisted, Consumer<Throwable> failed) {
    this.log = log;
    this.persisted = persisted;
    this.failed = failed;
    this.preallocator =
        new SegmentPreallocator(name + "-spare", log, () -> waiting.add(new Step.Look()), failed);
    this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
  }

  void start() {
    thread.start();
    preallocator.start();
  }

  void write(Effect.Write write) {
    backlog.addAndGet(bytes(write));
    waiting.add(new Step.Write(write));
  }

  /** Removes the log up to this entry, after all earlier writes. */
  void compact(EntryId upTo) {
    waiting.add(new Step.Compact(upTo));
  }

  /** Removes the whole log, after all earlier writes; it continues after this entry. */
  void resetLog(EntryId at) {
    waiting.add(new Step.Reset(at));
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
    DiskSpace now = log.space();
    if (now != space) {
      space = now;
      persisted.accept(last); // so that the loop checks the space
    }
  }

  /** Discards the waiting writes, because the server is being killed. */
  void dropWaiting() {
    waiting.clear();
  }

  /** Makes the waiting writes durable, and then closes the log. */
  void close() throws InterruptedException {
    preallocator.close();
    waiting.add(new Step.Stop());
    thread.join();
  }

  private void run() {
    try (log) {
      List<Step> steps = new ArrayList<>();
      List<Effect.Write> batch = new ArrayList<>();
      boolean stopped = false;
      while (!stopped) {
        steps.add(waiting.take());
        waiting.drainTo(steps);
        for (Step step : steps) {
          stopped |= carryOut(step, batch);
        }
        commit(batch);
        steps.clear();
        checkSpace();
      }
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      failed.accept(e);
    }
  }

  /** Carries out a step, or adds its write to the batch; returns whether this was the last step. */
  private boolean carryOut(Step step, List<Effect.Write> batch) throws IOException {
    switch (step) {
      case Step.Write(Effect.Write write) -> batch.add(write);
      case Step.Compact(EntryId upTo) -> {
        commit(batch);
        log.compact(upTo);
      }
      case Step.Reset(EntryId at) -> {
        commit(batch);
        log.reset(at);
      }
      case Step.Look() -> {}
      case Step.Stop() -> {
        return true;
      }
    }
    return false;
  }

  private void commit(List<Effect.Write> batch) throws IOException {
    if (batch.isEmpty()) {
      return;
    }
    batch.forEach(log::stage);
    log.commit();
    if (log.wantsSpare()) {
      preallocator.wake();
    }
    last = batch.getLast().number();
    persisted.accept(last);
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

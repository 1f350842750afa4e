package minos.time;

import java.util.concurrent.Callable;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The machine's monotonic clock, and an event loop that waits on it. */
public final class RealTime implements Time {
  private final long startNanos = System.nanoTime();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition taskAdded = lock.newCondition();

  /** Guarded by the lock. */
  private final TimerQueue timers = new TimerQueue();

  /**
   * Whether the loop is waiting, and so must be woken if a new task is due before all others.
   * Guarded by the lock.
   */
  private boolean asleep;

  @Override
  public long nanos() {
    return System.nanoTime() - startNanos;
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    lock.lock();
    try {
      // Read the clock under the lock, or two zero-delay tasks could be reordered.
      TimerQueue.Entry entry = timers.add(nanos(), delayNanos, task);
      if (asleep && timers.first() == entry) {
        asleep = false;
        taskAdded.signal();
      }
      return () -> cancel(entry);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public <T> void offload(Callable<T> work, Consumer<Attempt<T>> done) {
    BlockingWork.start(() -> {
      Attempt<T> attempt = Attempt.at(work);
      after(0, () -> done.accept(attempt));
    });
  }

  @Override
  public void runUntil(BooleanSupplier done) {
    try {
      while (!done.getAsBoolean()) {
        awaitNextTask().run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the run's loop was interrupted", e);
    }
  }

  /** Waits until a task is due and removes it from the queue. */
  private Runnable awaitNextTask() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      while (true) {
        TimerQueue.@Nullable Entry entry = timers.first();
        long waitNanos = entry == null ? Long.MAX_VALUE : entry.dueNanos - nanos();
        if (entry != null && waitNanos <= 0) {
          timers.removeFirst();
          return entry.task;
        }
        asleep = true;
        long unused = taskAdded.awaitNanos(waitNanos);
        asleep = false;
      }
    } finally {
      lock.unlock();
    }
  }

  private void cancel(TimerQueue.Entry entry) {
    lock.lock();
    try {
      timers.cancel(entry);
    } finally {
      lock.unlock();
    }
  }

  /** Returns {@link System#nanoTime}, which is comparable across the whole process. */
  public static long systemNanos() {
    return System.nanoTime();
  }
}

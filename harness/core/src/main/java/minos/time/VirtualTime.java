package minos.time;

import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Simulated time, which advances at once to the time of the next task. Single-threaded and
 * deterministic: the same tasks in the same order give the same run.
 */
public final class VirtualTime implements Time {
  private final TimerQueue timers = new TimerQueue();
  private long now;

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public Timer after(long delayNanos, Runnable task) {
    TimerQueue.Entry entry = timers.add(now, delayNanos, task);
    return () -> timers.cancel(entry);
  }

  @Override
  public <T> void offload(Callable<T> work, Consumer<Attempt<T>> done) {
    Attempt<T> attempt = Attempt.at(work);
    after(0, () -> done.accept(attempt));
  }

  @Override
  public void runUntil(BooleanSupplier done) {
    while (!done.getAsBoolean()) {
      TimerQueue.Entry entry = timers.first();
      if (entry == null) {
        throw new IllegalStateException(
            "virtual time cannot advance from " + now + " ns: no task is due");
      }
      timers.removeFirst();
      now = entry.dueNanos;
      entry.task.run();
    }
  }
}

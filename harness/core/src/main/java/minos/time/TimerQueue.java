package minos.time;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Tasks ordered by due time and then by insertion. Not thread-safe.
 *
 * <p>Most timers are timeouts that are cancelled long before they are due. The queue purges
 * cancelled timers once they exceed half its size, so they do not pile up in a busy run.
 */
final class TimerQueue {
  private static final int PURGE_THRESHOLD = 1024;

  private final PriorityQueue<Entry> queue = new PriorityQueue<>();
  private long nextSequence;
  private int cancelledCount;

  /**
   * Adds a task.
   *
   * @param now the current time in nanoseconds
   * @param delayNanos the delay from now; a negative delay counts as 0, an overflow as never
   */
  Entry add(long now, long delayNanos, Runnable task) {
    long delay = Math.max(0, delayNanos);
    long dueNanos = delay > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + delay;
    Entry entry = new Entry(dueNanos, nextSequence++, task);
    queue.add(entry);
    return entry;
  }

  /** The next task that is not cancelled; null if there is none. */
  @Nullable Entry first() {
    Entry entry = queue.peek();
    while (entry != null && entry.cancelled) {
      queue.remove();
      cancelledCount--;
      entry = queue.peek();
    }
    return entry;
  }

  /** Removes the task that {@link #first()} returned. */
  void removeFirst() {
    queue.remove().removed = true;
  }

  void cancel(Entry entry) {
    if (entry.removed || entry.cancelled) {
      return;
    }
    entry.cancelled = true;
    cancelledCount++;
    if (cancelledCount >= PURGE_THRESHOLD && cancelledCount > queue.size() / 2) {
      queue.removeIf(each -> each.cancelled);
      cancelledCount = 0;
    }
  }

  int size() {
    return queue.size();
  }

  /** A task and its due time. */
  static final class Entry implements Comparable<Entry> {
    final long dueNanos;
    final Runnable task;
    private final long sequence;
    private boolean cancelled;
    private boolean removed;

    private Entry(long dueNanos, long sequence, Runnable task) {
      this.dueNanos = dueNanos;
      this.sequence = sequence;
      this.task = task;
    }

    @Override
    public int compareTo(Entry other) {
      return dueNanos == other.dueNanos
          ? Long.compare(sequence, other.sequence)
          : Long.compare(dueNanos, other.dueNanos);
    }
  }
}

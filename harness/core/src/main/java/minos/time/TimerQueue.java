package minos.time;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Tasks ordered by due time and then by insertion. Not thread-safe.
 *
 * <p>Most timers of a run are timeouts that are cancelled long before they are due. They are
 * removed once they are the majority; otherwise a busy run would hold seconds of dead timers.
 */
final class TimerQueue {
  private static final int SWEEP_FROM = 1024;

  private final PriorityQueue<Entry> queue = new PriorityQueue<>();
  private long given;
  private int cancelled;

  /**
   * Adds a task.
   *
   * @param now nanoseconds
   * @param delayNanos from now; a negative delay counts as 0, an overflow as never
   */
  Entry add(long now, long delayNanos, Runnable task) {
    long delay = Math.max(0, delayNanos);
    long at = delay > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + delay;
    Entry due = new Entry(at, given++, task);
    queue.add(due);
    return due;
  }

  /** The next task that is not cancelled; null if there is none. */
  @Nullable Entry first() {
    Entry due = queue.peek();
    while (due != null && due.cancelled) {
      queue.remove();
      cancelled--;
      due = queue.peek();
    }
    return due;
  }

  /** Removes the task that {@link #first()} returned. */
  void take() {
    queue.remove().taken = true;
  }

  void cancel(Entry due) {
    if (due.taken || due.cancelled) {
      return;
    }
    due.cancelled = true;
    cancelled++;
    if (cancelled >= SWEEP_FROM && cancelled > queue.size() / 2) {
      queue.removeIf(each -> each.cancelled);
      cancelled = 0;
    }
  }

  int size() {
    return queue.size();
  }

  /** A task and its due time. */
  static final class Entry implements Comparable<Entry> {
    final long at;
    final Runnable task;
    private final long order;
    private boolean cancelled;
    private boolean taken;

    private Entry(long at, long order, Runnable task) {
      this.at = at;
      this.order = order;
      this.task = task;
    }

    @Override
    public int compareTo(Entry other) {
      return at == other.at ? Long.compare(order, other.order) : Long.compare(at, other.at);
    }
  }
}

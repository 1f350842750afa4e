package minos.check.special.register;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a repeated value is there, and performs everything else between. Each task has a
 * first and a last moment.
 *
 * <p>The value is scarce: each of the tasks that bring it back does so once. So it is brought back
 * as late as possible, when a task that needs it must be done, and by the task that has the least
 * time left. A task that replaces it waits as long as possible, too. What costs nothing is done at
 * once: reads while the value is there, and writes while it is not. Whoever performs the tasks in
 * another order can exchange them step by step until they are in this one. So if this fails, no
 * order works.
 */
final class RepeatedValueSchedule {

  /**
   * A call or a chain of calls that take effect together.
   *
   * @param finds whether it needs the repeated value
   * @param leaves whether the value is there afterwards
   * @param deadline rank of the event by which it must be done; greatest if it need not be done
   */
  record Task(int number, boolean finds, boolean leaves, int deadline) {
    static final Comparator<Task> BY_DEADLINE = Comparator.comparingInt(Task::deadline);
  }

  private final BitSet begun = new BitSet();
  private final BitSet done = new BitSet();
  private int[] order = new int[64];
  private int size;
  private boolean isThere;

  /** Open tasks that need the value and leave it. */
  private final List<Task> reads = new ArrayList<>();

  /** Open tasks that do not need the value, and replace it. */
  private final List<Task> writes = new ArrayList<>();

  /** Open tasks that need the value and replace it. */
  private final PriorityQueue<Task> takes = new PriorityQueue<>(Task.BY_DEADLINE);

  /** Open tasks that bring the value back. */
  private final PriorityQueue<Task> returns = new PriorityQueue<>(Task.BY_DEADLINE);

  /**
   * @param isThere whether the repeated value is also the initial one
   */
  RepeatedValueSchedule(boolean isThere) {
    this.isThere = isThere;
  }

  /** Allows a task to be done from now on. */
  void begin(Task task) {
    begun.set(task.number());
    if (task.finds() && !task.leaves()) {
      takes.add(task);
    } else if (task.leaves() && !task.finds()) {
      returns.add(task);
    } else if (task.finds() == isThere) {
      perform(task);
    } else {
      (task.finds() ? reads : writes).add(task);
    }
  }

  /** Performs a task that must be done now, unless it is done; returns false if it cannot be. */
  boolean finish(Task task) {
    return done.get(task.number()) || (begun.get(task.number()) && doNow(task));
  }

  /** Performs a task now; returns false if the value that it needs cannot be there. */
  boolean doNow(Task task) {
    if (task.finds()) {
      if (!isThere && !bringBack()) {
        return false;
      }
    } else if (isThere) {
      useUp();
    }
    if (!done.get(task.number())) {
      perform(task);
    }
    become(task.leaves());
    return true;
  }

  private boolean bringBack() {
    Task task = next(returns);
    if (task == null) {
      return false;
    }
    perform(task);
    become(true);
    return true;
  }

  /** Performs tasks that can still make use of the value before it is replaced. */
  private void useUp() {
    Task task = next(takes);
    if (task != null) {
      perform(task);
    }
    become(false);
  }

  private void become(boolean there) {
    isThere = there;
    List<Task> free = there ? reads : writes;
    free.stream().filter(task -> !done.get(task.number())).forEach(this::perform);
    free.clear();
  }

  /** Removes and returns the open task with the least time left; null if there is none. */
  private @Nullable Task next(PriorityQueue<Task> open) {
    while (!open.isEmpty()) {
      Task task = open.remove();
      if (!done.get(task.number())) {
        return task;
      }
    }
    return null;
  }

  private void perform(Task task) {
    done.set(task.number());
    order = size == order.length ? Arrays.copyOf(order, 2 * size) : order;
    order[size++] = task.number();
  }

  /** The numbers of all tasks that were done, in order. */
  int[] order() {
    return Arrays.copyOf(order, size);
  }
}

package minos.check.special.register;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Greedily schedules tasks (calls, or {@linkplain ValueChain chains} of them) on a register on
 * which only one value is written repeatedly. Each task has an earliest moment and a deadline.
 *
 * <p>Each write of the repeated value can restore that value only once. The value is therefore
 * restored only when a task that needs it reaches its deadline, using the write with the earliest
 * deadline. Overwriting it is also delayed as long as possible. Harmless tasks run immediately:
 * reads while the value is present, and overwrites while it is absent. By an exchange argument, if
 * this schedule fails, every schedule fails.
 */
final class RepeatedValueSchedule {

  /**
   * A call, or a chain of calls that take effect together.
   *
   * @param needsRepeated whether it reads the repeated value
   * @param endsWithRepeated whether the register holds that value afterward
   * @param deadline the event position by which it must run; {@code Integer.MAX_VALUE} if optional
   */
  record Task(int number, boolean needsRepeated, boolean endsWithRepeated, int deadline) {
    static final Comparator<Task> BY_DEADLINE = Comparator.comparingInt(Task::deadline);
  }

  private final BitSet enabled = new BitSet();
  private final BitSet done = new BitSet();
  private int[] order = new int[64];
  private int orderLength;
  private boolean isValuePresent;

  /** Open (enabled, but not done) tasks that need the repeated value and keep it. */
  private final List<Task> reads = new ArrayList<>();

  /** Open tasks that do not need the value, and replace it. */
  private final List<Task> overwrites = new ArrayList<>();

  /** Open tasks that need the value and replace it. */
  private final PriorityQueue<Task> consumers = new PriorityQueue<>(Task.BY_DEADLINE);

  /** Open tasks that bring the value back. */
  private final PriorityQueue<Task> restorers = new PriorityQueue<>(Task.BY_DEADLINE);

  /**
   * Creates an empty schedule.
   *
   * @param isValuePresent whether the repeated value is also the initial one
   */
  RepeatedValueSchedule(boolean isValuePresent) {
    this.isValuePresent = isValuePresent;
  }

  /** Allows a task to be done from now on. */
  void enable(Task task) {
    enabled.set(task.number());
    if (task.needsRepeated() && !task.endsWithRepeated()) {
      consumers.add(task);
    } else if (task.endsWithRepeated() && !task.needsRepeated()) {
      restorers.add(task);
    } else if (task.needsRepeated() == isValuePresent) {
      perform(task); // Harmless: a read of the present value, or an overwrite while it is absent.
    } else {
      (task.needsRepeated() ? reads : overwrites).add(task);
    }
  }

  /** Runs a due task if it has not run yet; returns false if it cannot run. */
  boolean ensureDone(Task task) {
    return done.get(task.number()) || (enabled.get(task.number()) && tryPerformNow(task));
  }

  /** Performs a task now; returns false if the needed value cannot be restored. */
  boolean tryPerformNow(Task task) {
    if (task.needsRepeated()) {
      if (!isValuePresent && !tryRestoreValue()) {
        return false;
      }
    } else if (isValuePresent) {
      consumeValue();
    }
    if (!done.get(task.number())) {
      perform(task);
    }
    setPresentAndRunHarmless(task.endsWithRepeated());
    return true;
  }

  private boolean tryRestoreValue() {
    Task task = pollEarliest(restorers);
    if (task == null) {
      return false;
    }
    perform(task);
    setPresentAndRunHarmless(true);
    return true;
  }

  /** Lets a waiting consumer use the value before it is replaced. */
  private void consumeValue() {
    Task task = pollEarliest(consumers);
    if (task != null) {
      perform(task);
    }
    setPresentAndRunHarmless(false);
  }

  private void setPresentAndRunHarmless(boolean present) {
    isValuePresent = present;
    List<Task> harmless = present ? reads : overwrites;
    harmless.stream().filter(task -> !done.get(task.number())).forEach(this::perform);
    harmless.clear();
  }

  /** Removes and returns the open task with the earliest deadline; null if there is none. */
  private @Nullable Task pollEarliest(PriorityQueue<Task> open) {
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
    if (orderLength == order.length) {
      order = Arrays.copyOf(order, 2 * orderLength);
    }
    order[orderLength++] = task.number();
  }

  /** The numbers of all tasks that were done, in order. */
  int[] order() {
    return Arrays.copyOf(order, orderLength);
  }
}

package minos.check.special.register;

import minos.check.calls.Calls;
import minos.check.special.register.RepeatedValueSchedule.Task;
import org.jspecify.annotations.Nullable;

/**
 * The events at which the tasks of a {@link RepeatedValueSchedule} become enabled (may take effect)
 * and due (must have taken effect). An event's rank is its position among the register's events.
 *
 * <p>Each task is one call or all calls of a {@link ValueChain} (values that replace each other by
 * compare-and-set). Let L be the first return among the task's calls: the task must have started by
 * then. Let E be the last invocation: the task cannot end before then. If L &lt; E, the register
 * holds the chain's values throughout [L, E], and nothing else can take effect there. So tasks due
 * in [L, E] must precede L, tasks enabled there must follow E, and the chain counts as one event.
 * Otherwise all calls of the task are open in [E, L] and can take effect at one moment.
 */
final class RepeatedValueTimeline {
  /** The task that becomes enabled at each event. */
  private final @Nullable Task[] enabledTasks;

  /** The task that is due at each event. */
  private final @Nullable Task[] dueTasks;

  /** For each task with L &lt; E, maps L's slot to E's; 0 elsewhere. */
  private final int[] heldUntil;

  /**
   * Creates an empty timeline.
   *
   * @param lastRank the position of the last event
   */
  RepeatedValueTimeline(int lastRank) {
    // Event n has slot n + 1; slot 0 is the time before all events.
    int slotCount = lastRank + 2;
    enabledTasks = new Task[slotCount];
    dueTasks = new Task[slotCount];
    heldUntil = new int[slotCount];
  }

  /**
   * Adds a task.
   *
   * @param lastInvocation rank of the last invocation among its calls
   * @param firstReturn rank of the first return; -1 for a chain that begins with the initial value,
   *     and {@link Calls#NEVER} if no call returned
   */
  void add(Task task, int lastInvocation, int firstReturn) {
    int invocationSlot = lastInvocation + 1;
    int returnSlot = firstReturn == Calls.NEVER ? Calls.NEVER : firstReturn + 1;
    enabledTasks[Math.min(invocationSlot, returnSlot)] = task;
    if (returnSlot < invocationSlot) {
      heldUntil[returnSlot] = invocationSlot;
    } else if (returnSlot != Calls.NEVER) {
      dueTasks[returnSlot] = task;
    }
  }

  /** Performs all tasks in time; returns false if that is not possible. */
  boolean tryPerformAll(RepeatedValueSchedule schedule) {
    for (int slot = 0; slot < enabledTasks.length; slot++) {
      int end = Math.max(slot, heldUntil[slot]);
      Task task = enabledTasks[slot];
      boolean startsHeldInterval = end > slot;
      if (startsHeldInterval && task != null) {
        if (!tryFinishDueTasks(schedule, slot + 1, end) || !schedule.tryPerformNow(task)) {
          return false;
        }
        enableTasks(schedule, slot + 1, end);
        slot = end;
      } else {
        enableTasks(schedule, slot, slot);
        if (!tryFinishDueTasks(schedule, slot, slot)) {
          return false;
        }
      }
    }
    return true;
  }

  private void enableTasks(RepeatedValueSchedule schedule, int from, int to) {
    for (int slot = from; slot <= to; slot++) {
      Task task = enabledTasks[slot];
      if (task != null) {
        schedule.enable(task);
      }
    }
  }

  /**
   * Runs the tasks due in {@code [from, to]}. Returns false if a task fails, or if another [L, E]
   * interval starts in the range.
   */
  private boolean tryFinishDueTasks(RepeatedValueSchedule schedule, int from, int to) {
    for (int slot = from; slot <= to; slot++) {
      Task task = dueTasks[slot];
      if (heldUntil[slot] > 0 || (task != null && !schedule.ensureDone(task))) {
        return false;
      }
    }
    return true;
  }
}

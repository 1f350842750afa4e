package minos.check.special.register;

import minos.check.calls.Calls;
import minos.check.special.register.RepeatedValueSchedule.Task;
import org.jspecify.annotations.Nullable;

/**
 * The events at which the tasks of a {@link RepeatedValueSchedule} can begin and must be done.
 *
 * <p>Each task is one call or a whole chain. Let L be the first return among its calls, and E the
 * last invocation. If L is before E, the object certainly holds the chain's values from L to E, and
 * nothing else can happen in between. So what must be done by an event in this time must be done
 * before L, what begins in it can be done only after E, and the chain counts as a single event. All
 * calls of any other task are open from E to L and can take effect together at one moment.
 */
final class RepeatedValueTimeline {
  /** For each event, the task that can be done from then on. */
  private final @Nullable Task[] enabledTasks;

  /** For each event, the task that must be done by then. */
  private final @Nullable Task[] dueTasks;

  /** For each event L of a task whose L is before its E, the event E; otherwise 0. */
  private final int[] heldUntil;

  /**
   * Creates an empty timeline.
   *
   * @param last the rank of the last event
   */
  RepeatedValueTimeline(int last) {
    enabledTasks = new Task[last + 2];
    dueTasks = new Task[last + 2];
    heldUntil = new int[last + 2];
  }

  /**
   * Adds a task.
   *
   * @param lastInvocation rank of the last invocation among its calls
   * @param firstReturn rank of the first return; -1 for a chain that begins with the initial value
   */
  void add(Task task, int lastInvocation, int firstReturn) {
    int begin = lastInvocation + 1;
    int end = firstReturn == Calls.NEVER ? firstReturn : firstReturn + 1;
    enabledTasks[Math.min(begin, end)] = task;
    if (end < begin) {
      heldUntil[end] = begin;
    } else if (end != Calls.NEVER) {
      dueTasks[end] = task;
    }
  }

  /** Performs all tasks in time; returns false if that is not possible. */
  boolean perform(RepeatedValueSchedule schedule) {
    for (int at = 0; at < enabledTasks.length; at++) {
      int end = Math.max(at, heldUntil[at]);
      Task task = enabledTasks[at];
      if (end > at && task != null) {
        if (!finish(schedule, at + 1, end) || !schedule.doNow(task)) {
          return false;
        }
        begin(schedule, at + 1, end);
        at = end;
      } else {
        begin(schedule, at, at);
        if (!finish(schedule, at, at)) {
          return false;
        }
      }
    }
    return true;
  }

  private void begin(RepeatedValueSchedule schedule, int from, int to) {
    for (int at = from; at <= to; at++) {
      Task task = enabledTasks[at];
      if (task != null) {
        schedule.begin(task);
      }
    }
  }

  /**
   * Performs the tasks that are due in a range of events. Returns false if one cannot be done, or
   * if another task's interval from L to E begins there.
   */
  private boolean finish(RepeatedValueSchedule schedule, int from, int to) {
    for (int at = from; at <= to; at++) {
      Task task = dueTasks[at];
      if (heldUntil[at] > 0 || (task != null && !schedule.finish(task))) {
        return false;
      }
    }
    return true;
  }
}

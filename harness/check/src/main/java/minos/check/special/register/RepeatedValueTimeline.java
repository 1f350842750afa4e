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
  private final @Nullable Task[] begins;

  /** For each event, the task that must be done by then. */
  private final @Nullable Task[] ends;

  /** For each event L of a task that is certainly there for some time, its event E; otherwise 0. */
  private final int[] until;

  /**
   * @param last the rank of the last event
   */
  RepeatedValueTimeline(int last) {
    begins = new Task[last + 2];
    ends = new Task[last + 2];
    until = new int[last + 2];
  }

  /**
   * Adds a task.
   *
   * @param lastBegin rank of the last invocation among its calls
   * @param firstReturn rank of the first return; -1 for a chain that begins with the initial value
   */
  void add(Task task, int lastBegin, int firstReturn) {
    int begin = lastBegin + 1;
    int end = firstReturn == Calls.NEVER ? firstReturn : firstReturn + 1;
    begins[Math.min(begin, end)] = task;
    if (end < begin) {
      until[end] = begin;
    } else if (end != Calls.NEVER) {
      ends[end] = task;
    }
  }

  /** Performs all tasks in time; returns false if that is not possible. */
  boolean perform(RepeatedValueSchedule schedule) {
    for (int at = 0; at < begins.length; at++) {
      int end = Math.max(at, until[at]);
      Task task = begins[at];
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
      Task task = begins[at];
      if (task != null) {
        schedule.begin(task);
      }
    }
  }

  /** Returns false if a task cannot be done in time, or is certainly there at the same time. */
  private boolean finish(RepeatedValueSchedule schedule, int from, int to) {
    for (int at = from; at <= to; at++) {
      Task task = ends[at];
      if (until[at] > 0 || (task != null && !schedule.finish(task))) {
        return false;
      }
    }
    return true;
  }
}

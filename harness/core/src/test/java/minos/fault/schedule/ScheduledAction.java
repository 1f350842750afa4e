package minos.fault.schedule;

import java.util.ArrayList;
import java.util.List;
import minos.fault.schedule.FaultSchedule.Next;

/** An action that a schedule began, with its time, as tests see it. */
record ScheduledAction(long nanos, FaultAction action) {
  boolean injects() {
    return action instanceof FaultAction.Inject;
  }

  /** All actions that the schedule begins before a time, if each is complete at once. */
  static List<ScheduledAction> of(FaultSchedule schedule, long endNanos) {
    return of(schedule, endNanos, 0);
  }

  /**
   * @param takesNanos how long it takes until an action is complete
   */
  static List<ScheduledAction> of(FaultSchedule schedule, long endNanos, long takesNanos) {
    List<ScheduledAction> begun = new ArrayList<>();
    FaultSchedule rest = schedule;
    long now = 0;
    while (now < endNanos) {
      switch (rest.next(now)) {
        case Next.Begin(
                FaultAction action,
                boolean awaited,
                boolean mayWait,
                FaultSchedule after) -> {
          begun.add(new ScheduledAction(now, action));
          now += takesNanos;
          rest = after;
        }
        case Next.WaitForTime(long until, FaultSchedule after) -> {
          now = until;
          rest = after;
        }
        case Next.WaitForEvent(var event, long until, FaultSchedule after) -> {
          now = until;
          rest = after;
        }
        case Next.Done done -> {
          return begun;
        }
      }
    }
    return begun;
  }
}

package minos.fault.schedule;

import minos.cluster.StoreEvent;
import minos.fault.Fault;

/**
 * Says when faults are injected and healed. Returns the next {@link FaultAction} without side
 * effects: the same time gives the same action.
 */
public interface FaultSchedule {
  /** A schedule without faults. */
  FaultSchedule NONE = nanos -> new Next.Done();

  /**
   * Returns the action to perform at this time.
   *
   * @param nanos since the run began
   */
  Next next(long nanos);

  /**
   * Whether a selected fault has not been injected yet, for example because the machine is busy.
   * The run is then extended for a while.
   */
  default boolean hasPendingFaults() {
    return false;
  }

  /** Whether this schedule needs {@link #withView} before each {@link #next}. */
  default boolean reactsToStore() {
    return false;
  }

  /** A copy with the latest view of the store. */
  default FaultSchedule withView(StoreView view) {
    return this;
  }

  /** The result of {@link #next}. */
  sealed interface Next {
    /**
     * Begins an action now.
     *
     * @param waitsForCompletion whether the next action waits for its completion
     * @param deferrable whether the action may be delayed until clients have observed earlier
     *     faults. False within a round, a planned series of faults whose timing matters
     * @param remaining the schedule after this action
     */
    record Begin(
        FaultAction action, boolean waitsForCompletion, boolean deferrable, FaultSchedule remaining)
        implements Next {}

    /** Waits until a time, then continues with the remaining schedule. */
    record WaitForTime(long untilNanos, FaultSchedule remaining) implements Next {}

    /** Waits for an event or a deadline, then continues with the remaining schedule. */
    record WaitForEvent(StoreEvent.Kind event, long untilNanos, FaultSchedule remaining)
        implements Next {}

    /** Ends the schedule. */
    record Done() implements Next {}
  }

  /**
   * An action and its time.
   *
   * @param waitsForCompletion whether the next step always waits for this action to complete. If
   *     false, the next step waits only if both affect the same nodes or links
   */
  record Step(long nanos, FaultAction action, boolean waitsForCompletion) {
    static Step inject(long nanos, Fault fault) {
      return new Step(nanos, new FaultAction.Inject(fault), /* waitsForCompletion= */ true);
    }

    static Step heal(long nanos, Fault.Family family) {
      return new Step(nanos, new FaultAction.Heal(family), /* waitsForCompletion= */ true);
    }
  }

  /** The next step's offset from its scripted time, caused by early or late trigger events. */
  default long shiftNanos() {
    return 0;
  }
}

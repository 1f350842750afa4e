package minos.fault.schedule;

import minos.cluster.StoreEvent;
import minos.fault.Fault;

/**
 * Returns the next {@link FaultAction} for a given time, without side effects: the same time gives
 * the same action.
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
   * Whether a selected fault is still to be injected. Faults can take longer than planned, for
   * example on a busy machine; the run is then extended for a while.
   */
  default boolean hasPendingFaults() {
    return false;
  }

  /** Whether it reacts to the store, and so needs {@link #withView} before each {@link #next}. */
  default boolean isReactive() {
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
     * @param awaited whether the next action waits for its completion
     * @param deferrable whether it may be deferred until clients have observed earlier faults;
     *     false mid-round, where timing matters
     * @param rest the remaining schedule
     */
    record Begin(FaultAction action, boolean awaited, boolean deferrable, FaultSchedule rest)
        implements Next {}

    /** Waits until a time, and then asks the schedule {@code rest}. */
    record Wait(long untilNanos, FaultSchedule rest) implements Next {}

    /** Waits for an event, at most until a time, and then asks the schedule {@code rest}. */
    record Await(StoreEvent.Kind event, long untilNanos, FaultSchedule rest) implements Next {}

    /** Ends the schedule. */
    record Done() implements Next {}
  }

  /**
   * An action and its time.
   *
   * @param awaited whether the next step waits until this one has completed; otherwise both run at
   *     the same time, unless their footprints overlap
   */
  record Step(long nanos, FaultAction action, boolean awaited) {
    static Step inject(long nanos, Fault fault) {
      return new Step(nanos, new FaultAction.Inject(fault), true);
    }

    static Step heal(long nanos, Fault.Family family) {
      return new Step(nanos, new FaultAction.Heal(family), true);
    }
  }

  /** The next step's offset from its scripted time, caused by early or late events. */
  default long shiftNanos() {
    return 0;
  }
}

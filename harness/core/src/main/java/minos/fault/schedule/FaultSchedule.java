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
   * Whether a selected fault has not had its turn yet. Faults can take longer than planned, for
   * example on a busy machine, so a run goes on for a while if it would end before.
   */
  default boolean hasFaultsToCome() {
    return false;
  }

  /** Whether it reacts to the store, and so needs {@link #seeing} before each {@link #next}. */
  default boolean isReactive() {
    return false;
  }

  /** The same schedule with the latest knowledge of the store. */
  default FaultSchedule seeing(StoreView view) {
    return this;
  }

  /** The result of {@link #next}. */
  sealed interface Next {
    /**
     * Begins an action now.
     *
     * @param awaited whether the next action waits until this one has completed
     * @param mayWait whether it may be put off until clients have seen what happened before; not in
     *     the middle of a round, whose times are what it tests
     * @param rest the schedule after it
     */
    record Begin(FaultAction action, boolean awaited, boolean mayWait, FaultSchedule rest)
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

  /** How much later than in its script the next step comes, since events came at other times. */
  default long shiftNanos() {
    return 0;
  }
}

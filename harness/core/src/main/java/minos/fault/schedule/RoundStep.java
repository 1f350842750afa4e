package minos.fault.schedule;

import java.util.function.BiFunction;
import minos.cluster.StoreEvent;
import minos.fault.Fault;

/** A step of a round: an action, or a wait for a time or an event. */
sealed interface RoundStep {
  /** What a wait is for, which decides its timeout. */
  enum Purpose {
    /** The first change in a new cluster. */
    START,
    /** The moment for the next fault. */
    TRIGGER,
    /**
     * The moment for the next fault after the leader was taken away, so that the wait measures an
     * election.
     */
    ELECTION,
    /** The store has a majority, while other nodes are still away. */
    MAJORITY,
    /** The store has all its nodes back, and gets the time that it may need. */
    RECOVERY
  }

  record Await(StoreEvent.Kind event, Purpose purpose) implements RoundStep {}

  /**
   * Waits until the armed fault has struck, or until the election or catch-up that it aims at is
   * probably over.
   */
  record AwaitArmedFault() implements RoundStep {}

  /**
   * Waits for this many election times, and at least until the latest fault is this many
   * nanoseconds old.
   */
  record Pause(double elections, long ageNanos) implements RoundStep {}

  /**
   * Like a {@link Pause}, but only lets clients and nodes work, for which a store with slow
   * elections needs no more time.
   */
  record Work(double elections) implements RoundStep {}

  record Sleep(long nanos) implements RoundStep {}

  /**
   * Waits for a time of the run. The time that actions take does not count, so the steps keep their
   * distances.
   */
  record Until(long nanos) implements RoundStep {}

  /**
   * Injects a fault whose nodes are chosen when the step is reached.
   *
   * @param fault also gets the election time in nanoseconds
   * @param awaited whether the next step waits until the fault has taken effect
   */
  record Inject(BiFunction<StoreView, Long, Fault> fault, boolean awaited) implements RoundStep {}

  /** Performs an action that is known in advance; see {@link FaultSchedule.Next.Begin}. */
  record Perform(FaultAction action, boolean awaited, boolean mayWait) implements RoundStep {}
}

package minos.fault.schedule;

import java.util.function.BiFunction;
import minos.cluster.StoreEvent;
import minos.fault.Fault;

/** A step of a {@link DenseRound}. */
sealed interface DenseStep {
  /** What a wait is for, which decides how long it may take. */
  enum Purpose {
    /** The moment for the next fault. */
    TRIGGER,
    /** The same after the leader was taken away, so that the wait measures an election. */
    ELECTION,
    /** The store has all its nodes back, and gets the time that it may need. */
    RECOVERY
  }

  record Await(StoreEvent.Kind event, Purpose purpose) implements DenseStep {}

  /**
   * Waits for this many election times, and at least until the latest fault is this many
   * nanoseconds old.
   */
  record Pause(double elections, long ageNanos) implements DenseStep {}

  /**
   * @param fault chooses its nodes when its time has come, and gets the election time in
   *     nanoseconds
   * @param awaited whether the next step waits until the fault has taken effect
   */
  record Inject(BiFunction<StoreView, Long, Fault> fault, boolean awaited) implements DenseStep {}

  record Sleep(long nanos) implements DenseStep {}

  record Heal(FaultAction.Heal action) implements DenseStep {}
}

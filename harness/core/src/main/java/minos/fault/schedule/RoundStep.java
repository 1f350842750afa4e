package minos.fault.schedule;

import java.util.function.BiFunction;
import java.util.function.Predicate;
import minos.cluster.StoreEvent;
import minos.fault.Fault;

/**
 * A step in a round of faults: an action, or a wait for a time or an event. The election time is
 * how long the store takes to elect a leader.
 */
sealed interface RoundStep {
  /** What a wait is for, which decides its timeout. */
  enum Purpose {
    /** The first write in a new cluster. */
    START,
    /** The moment for the next fault. */
    TRIGGER,
    /** An answer that a fault could turn into a contradiction. */
    WEAK_MOMENT,
    /** The end of a write that is under way, which may also be a refusal or a timeout. */
    ANY_ANSWER,

    /** Like TRIGGER, but after isolating the leader, so the wait measures an election. */
    ELECTION,
    /** Progress by the majority despite the active faults. */
    MAJORITY,
    /** The store's recovery once all nodes are back. */
    RECOVERY
  }

  record Await(StoreEvent.Kind event, Purpose purpose) implements RoundStep {}

  /** Waits for an event whose limits a script has set; times are since the run began. */
  record AwaitBetween(
      StoreEvent.Kind event, long sinceNanos, long deadlineNanos, Predicate<StoreView> hasCome)
      implements RoundStep {}

  /**
   * Waits until the armed fault (one that awaits a system call in the background) fires, or until
   * the election or catch-up is probably over.
   */
  record AwaitArmedFault() implements RoundStep {}

  /**
   * Waits for a multiple of the election time, and until the latest fault reaches a minimum age.
   */
  record WaitElectionTimes(double electionTimes, long minFaultAgeNanos) implements RoundStep {}

  /** Lets the load run. Like {@link WaitElectionTimes}, but shortens a measured election time. */
  record RunLoad(double electionTimes) implements RoundStep {}

  record Sleep(long nanos) implements RoundStep {}

  /**
   * Waits until this time since the start. Time spent in actions does not count, so the gaps
   * between steps are preserved.
   */
  record WaitUntil(long nanos) implements RoundStep {}

  /**
   * Injects a fault whose nodes are chosen when the step is reached.
   *
   * @param faultFactory builds the fault from the store's current state and the election time in
   *     nanoseconds
   * @param awaited whether the next step waits until the fault takes effect
   */
  record Inject(BiFunction<StoreView, Long, Fault> faultFactory, boolean awaited)
      implements RoundStep {}

  /**
   * Performs an action that is known in advance.
   *
   * @param awaited whether the next step waits until the action completes
   * @param deferrable whether it may be delayed until clients have observed earlier faults
   */
  record Perform(FaultAction action, boolean awaited, boolean deferrable) implements RoundStep {
    /** An awaited action within a round, whose timing matters. */
    Perform(FaultAction action) {
      this(action, /* awaited= */ true, /* deferrable= */ false);
    }
  }
}

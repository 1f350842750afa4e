package minos.fault.schedule;

import minos.cluster.StoreEvent;

/**
 * Decides how long a step of a {@link RoundSchedule} waits for an event in the store, such as an
 * election or a successful write. With slow elections, waiting for impossible events would waste
 * most of the run.
 *
 * @param startNanos when the step began
 */
record StoreWaits(StoreView view, ElectionTime electionTime, long startNanos) {
  /** Give up on an event after this many election durations: it probably cannot come. */
  private static final int ELECTIONS_TO_WAIT = 4;

  /** A new cluster's first write may take much longer than a failover. */
  private static final long STARTUP_TIMEOUT_NANOS = 20_000_000_000L;

  /** Short, since no event can occur while the only server is down. */
  private static final long SINGLE_SERVER_TIMEOUT_NANOS = 200_000_000;

  private static final long SLOW_RECOVERY_NANOS = 200_000_000;
  private static final long LOAD_UNIT_NANOS_MAX = 400_000_000;

  /** The time unit of {@link RoundStep.RunLoad}. Clients need less time than an election. */
  long runLoadUnitNanos() {
    return electionTime.fixedNanos().orElse(Math.min(electionNanos() / 3, LOAD_UNIT_NANOS_MAX));
  }

  /** The duration of one election. An estimated duration is capped; a fixed one is not. */
  private long loadUnitNanos() {
    return electionTime.fixedNanos().orElse(Math.min(electionNanos(), LOAD_UNIT_NANOS_MAX));
  }

  long deadline(RoundStep.Await await) {
    long deadline = startNanos + timeoutNanos(await);
    return await.event() == StoreEvent.Kind.WRITE
        ? Math.max(deadline, view.recoveryDeadline(startNanos))
        : deadline;
  }

  private long timeoutNanos(RoundStep.Await await) {
    return switch (await.purpose()) {
      case START -> Math.max(2 * view.failoverNanos(), STARTUP_TIMEOUT_NANOS);
      case MAJORITY, ANY_ANSWER -> view.failoverNanos();
      case WEAK_MOMENT -> 2 * loadUnitNanos();

      case RECOVERY -> 2 * view.failoverNanos();
      case TRIGGER, ELECTION -> eventTimeoutNanos(await.event());
    };
  }

  private long eventTimeoutNanos(StoreEvent.Kind event) {
    if (view.roles().nodeCount() == 1) {
      return SINGLE_SERVER_TIMEOUT_NANOS;
    }
    // A store that still acknowledges writes has a leader, and needs no election.
    boolean isEventLikely =
        view.hasMajority()
            && (event == StoreEvent.Kind.WRITE || !view.hasSuccessfulWriteSince(startNanos));
    long unitNanos = isEventLikely ? electionNanos() : loadUnitNanos();
    long failoverWithMarginNanos = view.failoverNanos() * 3 / 2;
    return Math.min(ELECTIONS_TO_WAIT * unitNanos, failoverWithMarginNanos);
  }

  /** Until when to wait for an armed fault, which fires at a later system call of its node. */
  long armedFaultDeadline() {
    // A fault has no value (what it hit) until it has fired.
    boolean hasUnfiredFault =
        view.activeFaults().stream()
            .anyMatch(fault -> fault.fault().isArmed() && fault.value() == null);
    if (!hasUnfiredFault) {
      return startNanos;
    }
    // A slow store may take as long to reconnect to a node as to elect a leader.
    long catchUpNanos =
        view.hasSlowFailover()
            ? Math.max(2 * loadUnitNanos(), electionNanos())
            : 2 * loadUnitNanos();
    return startNanos
        + (view.hasSuccessfulWriteSince(startNanos)
            ? catchUpNanos
            : eventTimeoutNanos(StoreEvent.Kind.WRITE));
  }

  /**
   * Whether the only server of a store, which recovered at the instant {@code nanos}, was slow to
   * do so. The schedule then leaves it up for as long as the recovery took. Otherwise the server
   * would mostly be down, with few writes to lose.
   */
  boolean isSlowSingleServerRecovery(RoundStep.Await await, long nanos) {
    return await.purpose() == RoundStep.Purpose.RECOVERY
        && view.roles().nodeCount() == 1
        && nanos - startNanos > SLOW_RECOVERY_NANOS;
  }

  private long electionNanos() {
    return electionTime.estimateNanos(view.failoverNanos());
  }
}

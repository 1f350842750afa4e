package minos.fault.schedule;

import minos.cluster.StoreEvent;

/**
 * Decides how long a step waits for the store. Waits for events that cannot come would take most of
 * the time of a store with slow elections.
 *
 * @param startNanos when the step began
 */
record StoreWaits(StoreView view, ElectionTime election, long startNanos) {
  /** An event that has not come after this many election times probably cannot come. */
  private static final int ELECTIONS_TO_WAIT = 4;

  /** A new cluster may need much longer for its first change than for a takeover. */
  private static final long START_NANOS = 20_000_000_000L;

  /** While a single server is away, no event comes. */
  private static final long SINGLE_SERVER_NANOS = 200_000_000;

  private static final long WORK_NANOS_MAX = 400_000_000;

  /** The unit of {@link RoundStep.Work}. */
  long workNanos() {
    return election.fixed().orElse(Math.min(electionNanos(), WORK_NANOS_MAX));
  }

  long deadline(RoundStep.Await await) {
    return startNanos
        + switch (await.purpose()) {
          case START -> Math.max(2 * view.takeoverNanos(), START_NANOS);
          case MAJORITY -> view.takeoverNanos();
          case RECOVERY -> 2 * view.takeoverNanos();
          case TRIGGER, ELECTION -> eventTimeout(await.event());
        };
  }

  private long eventTimeout(StoreEvent.Kind event) {
    if (view.roles().nodeCount() == 1) {
      return SINGLE_SERVER_NANOS;
    }
    // A store that still acknowledges writes has a leader, and needs no election.
    boolean isLikely =
        view.hasMajority() && (event == StoreEvent.Kind.WRITE || !view.hasServed(startNanos));
    return Math.min(
        ELECTIONS_TO_WAIT * (isLikely ? electionNanos() : workNanos()),
        view.takeoverNanos() * 3 / 2);
  }

  /** See {@link RoundStep.AwaitArmedFault}. */
  long armedFaultDeadline() {
    boolean isArmed =
        view.active().stream().anyMatch(fault -> fault.fault().isArmed() && fault.value() == null);
    if (!isArmed) {
      return startNanos;
    }
    return startNanos
        + (view.hasServed(startNanos) ? 2 * workNanos() : eventTimeout(StoreEvent.Kind.WRITE));
  }

  /**
   * A single server that is slow to recover may then serve for as long. Otherwise it would be down
   * nearly all the time, and have only a few writes to lose.
   */
  boolean isSlowRecovery(RoundStep.Await await, long nanos) {
    return await.purpose() == RoundStep.Purpose.RECOVERY
        && view.roles().nodeCount() == 1
        && nanos - startNanos > SINGLE_SERVER_NANOS;
  }

  private long electionNanos() {
    return election.nanos(view.takeoverNanos());
  }
}

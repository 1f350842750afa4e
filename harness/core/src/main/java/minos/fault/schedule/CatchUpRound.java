package minos.fault.schedule;

import static minos.fault.BuiltInFaultType.PARTITION_REJECT;
import static minos.fault.BuiltInFaultType.STALL_AT_CALL;

import java.util.List;
import minos.cluster.CallPoint;
import minos.cluster.StoreEvent.Kind;
import minos.fault.schedule.RoundStep.Purpose;

/**
 * Draws a round of faults that interrupts the catch-up of one follower again and again, by
 * resetting its connections. An interruption needs neither a restart nor an election, which take
 * most of a slow store's time, and the other nodes serve clients throughout.
 */
record CatchUpRound(DenseTargets targets, RoundBuilder steps) {

  private static final int INTERRUPTIONS_MIN = 4;
  private static final int INTERRUPTIONS_MAX = 10;

  /** How long a system call is stalled at most; it is released once its node is cut off. */
  private static final long STALL_MAX_MILLIS = 1_000;

  /**
   * A stall hits one of the follower's first system calls on files, up to this number, since
   * catching up from the log makes only a few.
   */
  private static final int SYSCALL_NUMBER_MAX = 6;

  /** The share of interruptions during a system call. The others come at random times. */
  private static final int AT_SYSCALL_PERCENT = 65;

  private static final int MAKE_LEADER_PERCENT = 50;

  /** The round needs connection resets: to TCP, briefly dropping packets is only a delay. */
  boolean isPossible() {
    return targets.followers().size() > 1 && steps.has(PARTITION_REJECT::equals);
  }

  List<RoundStep> draw() {
    RoundStep heal = cutOffFollower();
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    if (targets.view().hasBallast() && steps.nextSeed().flip()) {
      steps.sleepUntilLogIsTrimmed();
    }
    long interruptions = steps.nextSeed().between(INTERRUPTIONS_MIN, INTERRUPTIONS_MAX + 1);
    for (int i = 0; i < interruptions; i++) {
      boolean isAtSyscall =
          steps.has(STALL_AT_CALL::equals) && steps.percentChance(AT_SYSCALL_PERCENT);
      heal = isAtSyscall ? interruptAtSyscall(heal) : interruptAtRandomTime(heal);
      steps.await(Kind.WRITE, Purpose.MAJORITY);
    }
    steps.add(heal);
    if (steps.percentChance(MAKE_LEADER_PERCENT)) {
      // Check recovery first: the election below could hide that the store is stuck.
      steps.awaitRecovery();
      // As the leader, the follower shows clients whatever it got wrong.
      new SuccessionRound(targets, steps).promoteFirstFollower();
    }
    return steps.finish();
  }

  /**
   * Lets the follower return, and cuts it off while it hangs in a system call on one of its files.
   * Returns the step that heals the new partition.
   */
  private RoundStep interruptAtSyscall(RoundStep heal) {
    int callNumber = 1 + steps.nextSeed().below(SYSCALL_NUMBER_MAX);
    // The stall is "armed": it waits until the catch-up makes the system call with this number.
    CallPoint stall =
        new CallPoint(
            CallPoint.NUMBERED_KIND_PREFIX + callNumber,
            /* isAfterCall= */ false,
            STALL_MAX_MILLIS,
            CallPoint.Action.GO_ON,
            CallPoint.Timing.ARMED);
    RoundStep endStall = steps.injectAtSyscall(STALL_AT_CALL, follower(), stall);
    steps.add(heal);
    steps.add(new RoundStep.AwaitArmedFault());
    RoundStep nextHeal = cutOffFollower();
    steps.add(endStall);
    return nextHeal;
  }

  private RoundStep interruptAtRandomTime(RoundStep heal) {
    steps.add(heal);
    steps.runLoadForAtMostElectionTimes(3);
    return cutOffFollower();
  }

  private RoundStep cutOffFollower() {
    return steps.inject(PARTITION_REJECT::equals, List.of(follower()));
  }

  private String follower() {
    return targets.followers().getFirst();
  }
}

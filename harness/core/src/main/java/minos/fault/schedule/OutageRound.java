package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.ISOLATION;
import static minos.fault.schedule.DenseFaults.KILL;
import static minos.fault.schedule.DenseFaults.PARTITION;

import java.util.List;
import java.util.function.Predicate;
import minos.cluster.CallPoint;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;

/**
 * Draws a round of faults in which one node is cut off and returns, while a node that takes part in
 * the election or catch-up crashes or stalls at a system call. Such a fault is <em>armed</em> if it
 * awaits its system call while the round goes on.
 *
 * <p>Unlike a {@link SuccessionRound}, which forces a chosen follower to lead, this round keeps a
 * majority where it can: losing the majority resets a store's election and replication state, which
 * hides bugs in that state.
 */
record OutageRound(DenseTargets targets, RoundBuilder steps) {
  /** Some correct servers exit if their disk hangs for much longer. */
  private static final long STALL_NANOS_MAX = 12_000_000_000L;

  /**
   * How long a node of a slow store (one with long failovers) gets to retry a failed disk write. A
   * buggy node may continue as if the write had succeeded.
   */
  private static final long RETRY_NANOS = 2_000_000_000L;

  /**
   * Most faults hit one of the first calls of a catch-up. It then begins anew, so the next fault
   * may reach a later call without another election, which costs a slow store much more.
   */
  private static final int REPEATED_CATCH_UPS = 3;

  static final Predicate<FaultType> CRASH_AT_CALL =
      type -> type == BuiltInFaultType.CRASH_AT_CALL || type == BuiltInFaultType.POWER_LOSS_AT_CALL;

  /**
   * Whether this round can be drawn. An armed crash may never fire, so another kind of round must
   * have tested each type of crash at a system call first.
   */
  boolean isPossible() {
    return targets.followers().size() > 1
        && steps.has(PARTITION)
        && steps.has(CRASH_AT_CALL)
        && !steps.hasUntested(CRASH_AT_CALL);
  }

  List<RoundStep> draw() {
    boolean canStallSecondNode =
        keepsMajorityWithoutTwoNodes() && steps.has(BuiltInFaultType.STALL_AT_CALL::equals);
    int leaderCrashPercent = keepsMajorityWithoutTwoNodes() ? 20 : 75;
    if (steps.percentChance(leaderCrashPercent)) {
      crashReturningLeader();
    } else if (!canStallSecondNode || steps.percentChance(20)) {
      crashVoter();
    } else if (steps.has(KILL) && steps.nextSeed().flip()) {
      killInStalledElection();
    } else {
      stallLeaderOfAbsentFollower();
    }
    return steps.finish();
  }

  private boolean keepsMajorityWithoutTwoNodes() {
    return targets.minoritySize() > 1;
  }

  /**
   * Crashes a partitioned leader as it returns, when it has to discard the writes that it logged in
   * isolation.
   */
  private void crashReturningLeader() {
    RoundStep heal = steps.inject(PARTITION, List.of(targets.leader()));
    steps.awaitElection();
    if (targets.view().hasSlowFailover()) {
      returnThroughFaults(heal);
    } else {
      steps.add(rejoinWithSyscallFault(List.of(heal), targets.leader(), steps.draw(CRASH_AT_CALL)));
    }
  }

  /** The former leader has a new term to store, and may need a snapshot. */
  private void returnThroughFaults(RoundStep heal) {
    if (steps.nextSeed().flip()) {
      steps.sleepUntilLogIsTrimmed();
    }
    Predicate<FaultType> error = BuiltInFaultType.ERROR_AT_CALL::equals;
    boolean getsError = steps.has(error) && steps.nextSeed().flip();
    FaultType first = steps.draw(getsError ? error : CRASH_AT_CALL);
    RoundStep restart = rejoinWithSyscallFault(List.of(heal), targets.leader(), first);
    // A node gets past an error, and so has caught up before its restart.
    for (int i = 0; i < REPEATED_CATCH_UPS && !getsError; i++) {
      restart = strikeNextCatchUp(restart, targets.leader(), steps.draw(CRASH_AT_CALL));
    }
    steps.add(restart);
  }

  private void crashVoter() {
    RoundStep heal = steps.inject(ISOLATION, List.of(targets.leader()));
    RoundStep restart =
        steps.injectAtSyscall(
            steps.draw(CRASH_AT_CALL), targets.followers().getFirst(), CallPoint.Timing.ARMED);
    steps.add(new RoundStep.AwaitArmedFault());
    if (keepsMajorityWithoutTwoNodes()) {
      steps.await(Kind.WRITE, Purpose.TRIGGER);
    }
    steps.add(restart);
    steps.add(heal);
  }

  /**
   * An election takes only milliseconds, so this stalls one voter to prolong it, and then kills
   * another voter.
   */
  private void killInStalledElection() {
    RoundStep heal = steps.inject(ISOLATION, List.of(targets.leader()));
    RoundStep endStall =
        steps.stallAtSyscall(targets.followers().getFirst(), stallNanos(), CallPoint.Timing.ARMED);
    steps.add(new RoundStep.AwaitArmedFault());
    RoundStep restart = steps.inject(KILL, List.of(targets.followers().get(1)));
    steps.add(endStall);
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    steps.add(restart);
    steps.add(heal);
  }

  /** Half again as long as a failover, so that the stall outlasts an election. */
  private long stallNanos() {
    return Math.min(targets.view().failoverNanos() * 3 / 2, STALL_NANOS_MAX);
  }

  /**
   * Stalls the leader's disk while one follower is cut off. The other followers can commit without
   * that disk, so the returning follower needs entries that the leader has not stored.
   */
  private void stallLeaderOfAbsentFollower() {
    long catchUpNanos = stallNanos() / 3;
    RoundStep heal = steps.inject(PARTITION, List.of(targets.followers().getFirst()));
    RoundStep endStall = steps.stallAtSyscall(targets.leader(), stallNanos(), CallPoint.Timing.NOW);
    steps.add(new RoundStep.Sleep(stallNanos() - catchUpNanos));
    steps.add(heal);
    steps.add(new RoundStep.Sleep(catchUpNanos));
    steps.add(endStall);
  }

  /**
   * Adds the given heal steps, and arms a system call fault in between: after restarts and resumes,
   * since arming needs a running node, but before partitions heal. Returns the step that heals the
   * armed fault.
   */
  RoundStep rejoinWithSyscallFault(List<RoundStep> heals, String node, FaultType type) {
    heals.stream()
        .filter(heal -> !RoundBuilder.healsFamily(heal, Family.PARTITION))
        .forEach(steps::add);
    RoundStep restart = steps.injectAtSyscall(type, node, CallPoint.Timing.ARMED);
    heals.stream()
        .filter(heal -> RoundBuilder.healsFamily(heal, Family.PARTITION))
        .forEach(steps::add);
    steps.add(new RoundStep.AwaitArmedFault());
    if (type == BuiltInFaultType.ERROR_AT_CALL && targets.view().hasSlowFailover()) {
      steps.add(new RoundStep.Sleep(RETRY_NANOS));
    }
    return restart;
  }

  /** Restarts the node behind a partition, or it would catch up before the next fault is armed. */
  RoundStep strikeNextCatchUp(RoundStep restart, String node, FaultType type) {
    List<RoundStep> heals =
        steps.has(PARTITION)
            ? List.of(restart, steps.inject(PARTITION, List.of(node)))
            : List.of(restart);
    return rejoinWithSyscallFault(heals, node, type);
  }
}

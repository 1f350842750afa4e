package minos.fault.schedule;

import java.util.List;
import java.util.function.Predicate;
import minos.cluster.CallPoint;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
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
final class OutageRound {
  /** Some correct servers exit if their disk hangs for much longer. */
  private static final long STALL_NANOS_MAX = 12_000_000_000L;

  private final DenseFaults faults;
  private final DenseTargets targets;
  private final RoundBuilder steps;
  private final Predicate<FaultType> isolatesNodes;
  private final Predicate<FaultType> isPartition;
  private final Predicate<FaultType> isKill;
  private final Predicate<FaultType> isCrashAtSyscall;

  OutageRound(DenseFaults faults, DenseTargets targets, RoundBuilder steps) {
    this.faults = faults;
    this.targets = targets;
    this.steps = steps;
    this.isolatesNodes =
        DenseRound.hasDenseUse(DenseUse.CUTS_OFF_NODES).and(targets::isSelectedForMainRole);
    this.isPartition = isolatesNodes.and(FaultType::isNodePartition);
    this.isKill = isolatesNodes.and(type -> type.family() == Family.KILL);
    this.isCrashAtSyscall = type -> isCrashAtSyscall(type) && targets.isSelectedForMainRole(type);
  }

  static boolean isCrashAtSyscall(FaultType type) {
    return type == BuiltInFaultType.CRASH_AT_CALL || type == BuiltInFaultType.POWER_LOSS_AT_CALL;
  }

  /**
   * Whether this round can be drawn. An armed crash may never fire, so another kind of round must
   * have tested each type of crash at a system call first.
   */
  boolean isPossible() {
    return targets.followers().size() > 1
        && faults.hasTypeMatching(isPartition)
        && faults.hasTypeMatching(isCrashAtSyscall)
        && !faults.hasUntested(isCrashAtSyscall);
  }

  List<RoundStep> draw() {
    boolean canStallSecondNode = keepsMajorityWithoutTwoNodes() && canStall();
    int leaderCrashPercent = keepsMajorityWithoutTwoNodes() ? 20 : 75;
    if (steps.percentChance(leaderCrashPercent)) {
      crashReturningLeader();
    } else if (!canStallSecondNode || steps.percentChance(20)) {
      crashVoter();
    } else if (faults.hasTypeMatching(isKill) && steps.nextSeed().flip()) {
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
    RoundStep heal = isolate(targets.leader(), isPartition);
    steps.awaitElection();
    RoundStep restart =
        rejoinWithSyscallFault(
            List.of(heal), targets.leader(), faults.draw(isCrashAtSyscall).orElseThrow());
    steps.add(restart);
  }

  private void crashVoter() {
    RoundStep heal = isolate(targets.leader(), isolatesNodes);
    RoundStep restart =
        steps.injectAtSyscall(
            faults.draw(isCrashAtSyscall).orElseThrow(),
            targets.followers().getFirst(),
            CallPoint.Timing.ARMED);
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
    RoundStep heal = isolate(targets.leader(), isolatesNodes);
    RoundStep endStall =
        steps.stallAtSyscall(targets.followers().getFirst(), stallNanos(), CallPoint.Timing.ARMED);
    steps.add(new RoundStep.AwaitArmedFault());
    RoundStep restart = isolate(targets.followers().get(1), isKill);
    steps.add(endStall);
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    steps.add(restart);
    steps.add(heal);
  }

  /** Half again as long as a failover, so that the stall outlasts an election. */
  private long stallNanos() {
    return Math.min(targets.view().failoverNanos() * 3 / 2, STALL_NANOS_MAX);
  }

  private boolean canStall() {
    return faults.hasTypeMatching(BuiltInFaultType.STALL_AT_CALL::equals)
        && targets.isSelectedForMainRole(BuiltInFaultType.STALL_AT_CALL);
  }

  /**
   * Stalls the leader's disk while one follower is cut off. The other followers can commit without
   * that disk, so the returning follower needs entries that the leader has not stored.
   */
  private void stallLeaderOfAbsentFollower() {
    long catchUpNanos = stallNanos() / 3;
    RoundStep heal = isolate(targets.followers().getFirst(), isPartition);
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
    return restart;
  }

  /** Adds a fault of a matching type on the node, and returns the step that heals it. */
  private RoundStep isolate(String node, Predicate<FaultType> filter) {
    return steps.inject(
        faults.draw(filter).orElseThrow(), (chooser, type) -> chooser.onNodes(type, List.of(node)));
  }
}

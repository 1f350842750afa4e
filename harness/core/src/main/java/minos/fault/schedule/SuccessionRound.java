package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.AT_CALL;
import static minos.fault.schedule.DenseFaults.ISOLATION;
import static minos.fault.schedule.DenseFaults.PARTITION;
import static minos.fault.schedule.DenseFaults.PAUSE;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import minos.cluster.CallPoint;
import minos.cluster.StoreEvent.Kind;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;
import minos.fault.schedule.SuccessionPlan.Lag;
import minos.fault.schedule.SuccessionPlan.RejoinPoint;

/**
 * Draws the steps of a round of faults that decides who leads next. One follower, the successor,
 * lags and catches up. Then the old leader leaves, and the successor forms a majority with nodes
 * that lag, the voters. Only the successor can win that election, so whatever its catch-up got
 * wrong becomes the state of the store.
 *
 * <p>With five nodes, where {@code -} is isolated and {@code *} is an optional fault at a system
 * call, which hits while a node rejoins:
 *
 * <pre>
 * leader    ==================--------*===
 * follower  ==================--------====
 * successor =====----*=========*==========
 * voter     ==-----------------*==========
 * voter     =============------*==========
 * </pre>
 */
record SuccessionRound(DenseTargets targets, RoundBuilder steps) {

  /**
   * The chance that another system call fault hits the node in its next catch-up. Only slow stores
   * get this, since another round would cost them an election.
   */
  private static final int REPEAT_SYSCALL_FAULT_PERCENT = 45;

  /**
   * The chance that only partitions are considered for isolating a slow store's nodes. Restarts
   * take most of such a store's time, so kills are reserved for system calls.
   */
  private static final int PREFER_PARTITION_PERCENT = 70;

  /** A paused node does not lag: missed messages wait in its sockets. */
  private static final Predicate<FaultType> LAG = ISOLATION.and(PAUSE.negate());

  /** Whether some fault can make a follower lag, while a majority remains without it. */
  boolean isPossible() {
    return steps.has(LAG) && targets.followers().size() > 1;
  }

  List<RoundStep> draw() {
    StoreView view = targets.view();
    return follow(
        SuccessionPlan.draw(view.coverage().situations(), view.hasBallast(), steps.nextSeed()));
  }

  List<RoundStep> follow(SuccessionPlan plan) {
    List<RoundStep> voterHeals = new ArrayList<>();
    List<String> lastVoterToLeave = voters().subList(0, 1);
    if (voters().size() > 1) {
      voterHeals.add(isolate(voters().subList(1, voters().size())));
      buildUpLag(Lag.DIFF);
    }
    RoundStep successorHeal = isolate(List.of(successor()));
    buildUpLag(plan.successorLag());
    if (plan.votersLeaveFirst()) {
      voterHeals.add(isolate(lastVoterToLeave));
    }
    rejoin(
        List.of(successorHeal),
        successor(),
        plan.struckRejoins().contains(RejoinPoint.CATCH_UP),
        /* hasMajorityWithoutNode= */ !plan.votersLeaveFirst());
    if (plan.crashesInRecovery() && steps.has(OutageRound.CRASH_AT_CALL)) {
      FaultType crash = steps.draw(OutageRound.CRASH_AT_CALL);
      steps.add(steps.injectAtSyscall(crash, successor(), CallPoint.Timing.AFTER_RESTART));
    }
    if (!plan.votersLeaveFirst()) {
      steps.runLoadForAtMostElectionTimes(1);
      voterHeals.add(isolate(lastVoterToLeave));
    }
    buildUpLag(plan.voterLag());
    replaceLeader(voterHeals, plan.struckRejoins());
    return steps.finish();
  }

  /** Adds the steps that make the first of {@link DenseTargets#followers()} the leader. */
  void promoteFirstFollower() {
    RoundStep voterHeal = isolate(voters());
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    replaceLeader(List.of(voterHeal), /* struckRejoins= */ Set.of());
  }

  private void replaceLeader(List<RoundStep> voterHeals, Set<RejoinPoint> struckRejoins) {
    // The leader leaves with enough up-to-date followers that the successor needs every voter.
    List<String> leaving =
        new ArrayList<>(
            targets.followers().subList(1 + targets.minoritySize(), 2 * targets.minoritySize()));
    leaving.add(targets.leader());
    // Sometimes wait for a snapshot: right after one, the log that decides the election may be
    // empty.
    if (targets.view().hasSeen(Kind.SNAPSHOT) && steps.nextSeed().flip()) {
      steps.await(Kind.SNAPSHOT, Purpose.TRIGGER);
    }
    RoundStep leaderHeal = isolate(leaving, ISOLATION);
    String struckNode = steps.nextSeed().flip() ? successor() : steps.nextSeed().pick(voters());
    rejoin(
        voterHeals,
        struckNode,
        struckRejoins.contains(RejoinPoint.ELECTION),
        /* hasMajorityWithoutNode= */ false);
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    steps.runLoadForAtMostElectionTimes(1);
    rejoin(
        List.of(leaderHeal),
        targets.leader(),
        struckRejoins.contains(RejoinPoint.LEADER_RETURN),
        /* hasMajorityWithoutNode= */ true);
  }

  /** Lets isolated nodes fall behind: by some log entries (DIFF), or enough for a snapshot. */
  private void buildUpLag(Lag lag) {
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    if (lag == Lag.DIFF) {
      steps.sleepUpToMillis(300);
      return;
    }
    steps.sleepUntilLogIsTrimmed();
    MaintenanceRound maintenance = new MaintenanceRound(targets, steps);
    if (maintenance.hasCustomFault() && steps.nextSeed().flip()) {
      // A custom fault such as a compaction may force a snapshot.
      maintenance.runCustomFault(targets.leader());
    }
  }

  /**
   * Heals faults, and may strike the node at a system call while it rejoins.
   *
   * @param hasMajorityWithoutNode whether clients are served while the node is isolated
   */
  private void rejoin(
      List<RoundStep> heals, String node, boolean isStruck, boolean hasMajorityWithoutNode) {
    if (!isStruck || !steps.has(AT_CALL)) {
      steps.addAll(heals);
      return;
    }
    OutageRound outage = new OutageRound(targets, steps);
    RoundStep restart = outage.rejoinWithSyscallFault(heals, node, steps.draw(AT_CALL));
    steps.runLoadForAtMostElectionTimes(1);
    boolean canRepeat = hasMajorityWithoutNode && targets.view().hasSlowFailover();
    while (canRepeat && steps.percentChance(REPEAT_SYSCALL_FAULT_PERCENT)) {
      restart = outage.strikeNextCatchUp(restart, node, steps.draw(AT_CALL));
    }
    steps.add(restart);
  }

  /** Adds a fault that cuts the nodes off, and returns the step that heals it. */
  private RoundStep isolate(List<String> nodes) {
    return isolate(nodes, LAG);
  }

  private RoundStep isolate(List<String> nodes, Predicate<FaultType> filter) {
    boolean prefersPartition =
        targets.view().hasSlowFailover()
            && steps.has(PARTITION)
            && !steps.hasUntested(filter)
            && steps.percentChance(PREFER_PARTITION_PERCENT);
    return steps.inject(prefersPartition ? PARTITION : filter, nodes);
  }

  private String successor() {
    return targets.followers().getFirst();
  }

  private List<String> voters() {
    return targets.followers().subList(1, 1 + targets.minoritySize());
  }
}

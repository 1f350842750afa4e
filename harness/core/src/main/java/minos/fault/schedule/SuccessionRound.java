package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.AT_CALL;
import static minos.fault.schedule.DenseFaults.ISOLATION;
import static minos.fault.schedule.DenseFaults.KILL;
import static minos.fault.schedule.DenseFaults.PARTITION;
import static minos.fault.schedule.DenseFaults.PAUSE;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import minos.cluster.CallPoint;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BugClass;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;
import minos.fault.schedule.SuccessionPlan.ExtraFault;
import minos.fault.schedule.SuccessionPlan.Lag;
import minos.fault.schedule.SuccessionPlan.RejoinPoint;
import org.jspecify.annotations.Nullable;

/**
 * Draws the steps of a round of faults that decides who leads next. One follower, the successor,
 * lags and catches up. Then the old leader leaves, and the successor forms a majority with nodes
 * that lag, the voters. Only the successor can win that election, so whatever its catch-up got
 * wrong becomes the state of the store.
 *
 * <p>With five nodes, where {@code -} is isolated and {@code *} is an optional extra fault, which
 * hits while a node rejoins:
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
   * How long a node of a slow store (one with long failovers) gets to retry a failed disk write. A
   * buggy node may continue as if the write had succeeded.
   */
  private static final long RETRY_NANOS = 2_000_000_000L;

  /** The chance that the successor's data is damaged before the election. */
  private static final int DAMAGE_PERCENT = 20;

  /**
   * The chance that another system call fault hits the node in its next catch-up. Only slow stores
   * get this, since another round would cost them an election.
   */
  private static final int REPEAT_SYSCALL_FAULT_PERCENT = 45;

  /**
   * The chance that only partitions are considered for isolating a slow store's nodes. Restarts
   * take most of such a store's time, so kills are reserved for the extra faults.
   */
  private static final int PREFER_PARTITION_PERCENT = 70;

  /** A paused node does not lag: missed messages wait in its sockets. */
  private static final Predicate<FaultType> LAG = ISOLATION.and(PAUSE.negate());

  /** Whether some fault can make a follower lag, while a majority remains without it. */
  boolean isPossible() {
    return steps.has(LAG) && targets.followers().size() > 1;
  }

  /**
   * Draws the whole round.
   *
   * @param snapshotLagNanos how long a node stays away when the plan wants it to catch up by a
   *     snapshot
   */
  List<RoundStep> draw(SuccessionPlan plan, long snapshotLagNanos) {
    List<RoundStep> voterHeals = new ArrayList<>();
    List<String> lastVoterToLeave = voters().subList(0, 1);
    if (voters().size() > 1) {
      voterHeals.add(isolate(voters().subList(1, voters().size())));
      buildUpLag(Lag.DIFF, /* snapshotLagNanos= */ 0);
    }
    RoundStep successorHeal = isolate(List.of(successor()));
    buildUpLag(plan.successorLag(), snapshotLagNanos);
    if (plan.votersLeaveFirst()) {
      voterHeals.add(isolate(lastVoterToLeave));
    }
    rejoin(
        List.of(successorHeal),
        successor(),
        plan.extraFaults().get(RejoinPoint.CATCH_UP),
        /* hasMajorityWithoutNode= */ !plan.votersLeaveFirst());
    if (plan.crashesInRecovery() && steps.has(OutageRound.CRASH_AT_CALL)) {
      FaultType crash = steps.draw(OutageRound.CRASH_AT_CALL);
      steps.add(steps.injectAtSyscall(crash, successor(), CallPoint.Timing.AFTER_RESTART));
    }
    if (!plan.votersLeaveFirst()) {
      steps.runLoadForAtMostElectionTimes(1);
      voterHeals.add(isolate(lastVoterToLeave));
    }
    buildUpLag(plan.voterLag(), snapshotLagNanos);
    replaceLeader(voterHeals, plan.extraFaults());
    return steps.finish();
  }

  /** Adds the steps that make the first of {@link DenseTargets#followers()} the leader. */
  void promoteFirstFollower() {
    RoundStep voterHeal = isolate(voters());
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    replaceLeader(List.of(voterHeal), /* extraFaults= */ Map.of());
  }

  private void replaceLeader(List<RoundStep> voterHeals, Map<RejoinPoint, ExtraFault> extraFaults) {
    // The leader leaves with enough up-to-date followers that the successor needs every voter.
    List<String> leaving =
        new ArrayList<>(
            targets.followers().subList(1 + targets.minoritySize(), 2 * targets.minoritySize()));
    leaving.add(targets.leader());
    // Sometimes wait for a snapshot: right after one, the log that decides the election may be
    // empty.
    if (hasSnapshots() && steps.nextSeed().flip()) {
      steps.await(Kind.SNAPSHOT, Purpose.TRIGGER);
    }
    RoundStep leaderHeal = isolate(leaving, ISOLATION);
    if (steps.has(this::damagesData) && steps.percentChance(DAMAGE_PERCENT)) {
      electWithDamagedData(voterHeals);
      steps.add(leaderHeal);
      return;
    }
    String extraFaultTarget =
        steps.nextSeed().flip() ? successor() : steps.nextSeed().pick(voters());
    rejoin(
        voterHeals,
        extraFaultTarget,
        extraFaults.get(RejoinPoint.ELECTION),
        /* hasMajorityWithoutNode= */ false);
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    steps.runLoadForAtMostElectionTimes(1);
    rejoin(
        List.of(leaderHeal),
        targets.leader(),
        extraFaults.get(RejoinPoint.LEADER_RETURN),
        /* hasMajorityWithoutNode= */ true);
  }

  /**
   * Damages the successor's data before the election. A correct node may then refuse to start, so
   * no further fault is injected until its file is restored.
   */
  private void electWithDamagedData(List<RoundStep> voterHeals) {
    RoundStep restore = steps.inject(this::damagesData, List.of(successor()));
    steps.addAll(voterHeals);
    steps.awaitElection();
    steps.runLoadForAtMostElectionTimes(1);
    steps.add(restore);
  }

  /** Lets isolated nodes fall behind: by some log entries (DIFF), or enough for a snapshot. */
  private void buildUpLag(Lag lag, long snapshotLagNanos) {
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    if (lag == Lag.DIFF) {
      steps.sleepUpToMillis(300);
      return;
    }
    steps.add(new RoundStep.Sleep(snapshotLagNanos));
    if (maintenance().hasCustomFault() && steps.nextSeed().flip()) {
      // A custom fault such as a compaction may force a snapshot.
      maintenance().addCustomFault(targets.leader(), /* isInterrupted= */ false);
    }
  }

  /**
   * Heals faults, and injects the extra fault while the node rejoins. If the run has no fault type
   * for that extra fault, isolates the node again instead.
   *
   * @param hasMajorityWithoutNode whether clients are served while the node is isolated
   */
  private void rejoin(
      List<RoundStep> heals,
      String node,
      @Nullable ExtraFault extraFault,
      boolean hasMajorityWithoutNode) {
    if (extraFault == ExtraFault.AT_SYSCALL && steps.has(AT_CALL)) {
      RoundStep restart = rejoinWithSyscallFault(heals, node);
      boolean canRepeat = hasMajorityWithoutNode && targets.view().hasSlowFailover();
      while (canRepeat && steps.percentChance(REPEAT_SYSCALL_FAULT_PERCENT)) {
        restart = rejoinWithSyscallFault(List.of(restart), node);
      }
      steps.add(restart);
      return;
    }
    steps.addAll(heals);
    if (extraFault == ExtraFault.RESTART_MAJORITY && steps.has(KILL)) {
      steps.await(Kind.WRITE, Purpose.TRIGGER);
      RoundStep restart = steps.inject(KILL, DenseTargets::onConnectedNodes);
      steps.add(restart);
    } else if (extraFault == ExtraFault.ACTION && maintenance().hasCustomFault()) {
      steps.sleepUpToMillis(500);
      boolean isInterrupted = maintenance().canInterruptCustomFault() && steps.nextSeed().flip();
      maintenance().addCustomFault(node, isInterrupted);
    } else if (extraFault != null) {
      steps.sleepUpToMillis(1_000);
      RoundStep heal =
          extraFault == ExtraFault.INTERRUPT_LEADER
              ? steps.inject(LAG, DenseTargets::leader)
              : isolate(List.of(node));
      steps.sleepUpToMillis(500);
      steps.add(heal);
    }
  }

  /** Returns the step that heals the system call fault. */
  private RoundStep rejoinWithSyscallFault(List<RoundStep> heals, String node) {
    FaultType type = steps.draw(AT_CALL);
    RoundStep restart = new OutageRound(targets, steps).rejoinWithSyscallFault(heals, node, type);
    if (type == BuiltInFaultType.ERROR_AT_CALL && targets.view().hasSlowFailover()) {
      steps.add(new RoundStep.Sleep(RETRY_NANOS));
    }
    steps.runLoadForAtMostElectionTimes(1);
    return restart;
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

  private MaintenanceRound maintenance() {
    return new MaintenanceRound(targets, steps);
  }

  private boolean damagesData(FaultType type) {
    return type == BuiltInFaultType.WIPE_RESTART
        || (hasSnapshots() && BugClass.DAMAGED_SNAPSHOTS.topic().types().contains(type));
  }

  private boolean hasSnapshots() {
    return targets.view().events().containsKey(Kind.SNAPSHOT);
  }

  private String successor() {
    return targets.followers().getFirst();
  }

  private List<String> voters() {
    return targets.followers().subList(1, 1 + targets.minoritySize());
  }
}

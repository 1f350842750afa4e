package minos.fault.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import minos.cluster.CallPoint;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BugClass;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;
import minos.fault.schedule.SuccessionPlan.Lag;
import minos.fault.schedule.SuccessionPlan.Moment;
import minos.fault.schedule.SuccessionPlan.Strike;
import org.jspecify.annotations.Nullable;

/**
 * Draws the steps of a round that decides who leads next. One follower, the heir, lags and catches
 * up. Then the old leader leaves, and the heir forms a majority with nodes that lag, the voters.
 * Only the heir can win that election, so whatever its catch-up got wrong becomes the state of the
 * store.
 *
 * <p>With five nodes, where {@code -} is away and {@code *} is a moment for a strike:
 *
 * <pre>
 * leader    ==================--------*===
 * follower  ==================--------====
 * heir      =====----*=========*==========
 * voter     ==-----------------*==========
 * voter     =============------*==========
 * </pre>
 */
final class SuccessionRound {
  /** Time for a fault to be armed, which the schedule does not wait for. */
  private static final long ARMING_NANOS = 10_000_000;

  private static final int DAMAGE_PERCENT = 20;

  private final DenseFaults faults;
  private final DenseTargets targets;
  private final RoundBuilder steps;
  private final MaintenanceRound maintenance;
  private final List<String> followers;
  private final Predicate<FaultType> separates;
  private final Predicate<FaultType> causesLag;
  private final Predicate<FaultType> kills;
  private final Predicate<FaultType> strikesAtCall;
  private final Predicate<FaultType> damagesSnapshot;

  SuccessionRound(DenseFaults faults, DenseTargets targets, RoundBuilder steps) {
    this.faults = faults;
    this.targets = targets;
    this.steps = steps;
    this.maintenance = new MaintenanceRound(faults, targets, steps);
    this.followers = targets.followers();
    this.separates = DenseRound.is(DenseUse.SEPARATE).and(targets::hitsMainRole);
    // A paused node finds all that it has missed in its sockets.
    this.causesLag = separates.and(type -> type.family() != Family.PAUSE);
    this.kills = separates.and(type -> type.family() == Family.KILL);
    this.damagesSnapshot =
        type ->
            BugClass.DAMAGED_SNAPSHOTS.topic().types().contains(type) && targets.hitsMainRole(type);
    this.strikesAtCall = DenseRound.is(DenseUse.AT_CALL).and(targets::hitsMainRole);
  }

  /** The others must be a majority without the followers that fall behind. */
  boolean isPossible() {
    return faults.has(causesLag) && followers.size() > 1;
  }

  /**
   * Draws the whole round.
   *
   * @param snapshotLagNanos how long a node stays away if it should need a snapshot
   */
  List<RoundStep> draw(SuccessionPlan plan, long snapshotLagNanos) {
    List<RoundStep> voterReturns = new ArrayList<>();
    List<String> lastVoter = voters().subList(0, 1);
    if (voters().size() > 1) {
      voterReturns.add(takeAway(voters().subList(1, voters().size())));
      lag(Lag.DIFF, 0);
    }
    RoundStep heirReturn = takeAway(List.of(heir()));
    lag(plan.heirLag(), snapshotLagNanos);
    if (plan.isHeirNeeded()) {
      voterReturns.add(takeAway(lastVoter));
    }
    bringBack(List.of(heirReturn), heir(), plan.strikes().get(Moment.CATCH_UP));
    if (plan.strikesRecovery()) {
      strikeRecovery();
    }
    if (!plan.isHeirNeeded()) {
      steps.work(1);
      voterReturns.add(takeAway(lastVoter));
    }
    lag(plan.voterLag(), snapshotLagNanos);
    replaceLeader(voterReturns, plan.strikes());
    return steps.finish();
  }

  /** Adds the steps that make the first of {@link DenseTargets#followers()} the leader. */
  void promoteFirstFollower() {
    RoundStep voterReturn = takeAway(voters());
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    replaceLeader(List.of(voterReturn), Map.of());
  }

  private void replaceLeader(List<RoundStep> voterReturns, Map<Moment, Strike> strikes) {
    List<String> leaving =
        new ArrayList<>(followers.subList(1 + targets.minority(), 2 * targets.minority()));
    leaving.add(targets.leader());
    RoundStep leaderReturn = takeAway(leaving, separates);
    if (faults.has(damagesSnapshot)
        && targets.view().events().containsKey(Kind.SNAPSHOT)
        && steps.chance(DAMAGE_PERCENT)) {
      electWithDamagedSnapshot(voterReturns);
      steps.add(leaderReturn);
      return;
    }
    String struck = steps.draw().flip() ? heir() : steps.draw().pick(voters());
    bringBack(voterReturns, struck, strikes.get(Moment.ELECTION));
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    steps.work(1);
    bringBack(List.of(leaderReturn), targets.leader(), strikes.get(Moment.LEADER_RETURN));
  }

  /**
   * The node may rightly refuse to start, so nothing else is injected until its file is restored.
   */
  private void electWithDamagedSnapshot(List<RoundStep> voterReturns) {
    RoundStep restore =
        steps.inject(
            faults.draw(damagesSnapshot).orElseThrow(),
            (now, type) -> Fault.on(type, List.of(heir())));
    steps.addAll(voterReturns);
    steps.awaitElection();
    steps.work(1);
    steps.add(restore);
  }

  private void lag(Lag lag, long snapshotLagNanos) {
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    if (lag == Lag.DIFF) {
      steps.sleepBriefly(300);
      return;
    }
    steps.add(new RoundStep.Sleep(snapshotLagNanos));
    if (maintenance.hasAction() && steps.draw().flip()) {
      maintenance.act(targets.leader(), false); // it may drop the log that the node would need
    }
  }

  /**
   * Heals some faults, and strikes a node in what follows. A strike whose faults are not selected
   * becomes an interruption.
   */
  private void bringBack(List<RoundStep> heals, String node, @Nullable Strike strike) {
    if (strike == Strike.AT_CALL && faults.has(strikesAtCall)) {
      bringBackArmed(heals, node);
      return;
    }
    steps.addAll(heals);
    if (strike == Strike.RESTART_MAJORITY && faults.has(kills)) {
      steps.await(Kind.WRITE, Purpose.TRIGGER);
      steps.add(steps.inject(faults.draw(kills).orElseThrow(), DenseTargets::remaining));
    } else if (strike == Strike.ACTION && maintenance.hasAction()) {
      steps.sleepBriefly(500);
      maintenance.act(node, maintenance.canInterrupt() && steps.draw().flip());
    } else if (strike != null) {
      steps.sleepBriefly(1_000);
      RoundStep heal =
          strike == Strike.INTERRUPT_LEADER
              ? steps.inject(faults.draw(causesLag).orElseThrow(), DenseTargets::leader)
              : takeAway(List.of(node));
      steps.sleepBriefly(500);
      steps.add(heal);
    }
  }

  /**
   * Only a running node can be armed, so restarts and resumptions come before the arming, and
   * healed links after it.
   */
  private void bringBackArmed(List<RoundStep> heals, String node) {
    heals.stream().filter(heal -> !RoundBuilder.heals(heal, Family.PARTITION)).forEach(steps::add);
    RoundStep restart =
        steps.injectAtCall(faults.draw(strikesAtCall).orElseThrow(), node, CallPoint.When.ARMED);
    steps.add(new RoundStep.Sleep(ARMING_NANOS));
    heals.stream().filter(heal -> RoundBuilder.heals(heal, Family.PARTITION)).forEach(steps::add);
    steps.add(new RoundStep.AwaitArmedFault());
    steps.work(1);
    steps.add(restart);
  }

  private void strikeRecovery() {
    faults
        .draw(
            strikesAtCall.and(type ->
                type == BuiltInFaultType.CRASH_AT_CALL
                    || type == BuiltInFaultType.POWER_LOSS_AT_CALL))
        .ifPresent(
            type -> steps.add(steps.injectAtCall(type, heir(), CallPoint.When.AFTER_RESTART)));
  }

  private RoundStep takeAway(List<String> nodes) {
    return takeAway(nodes, causesLag);
  }

  private RoundStep takeAway(List<String> nodes, Predicate<FaultType> wanted) {
    return steps.inject(faults.draw(wanted).orElseThrow(), (now, type) -> now.away(type, nodes));
  }

  private String heir() {
    return followers.getFirst();
  }

  private List<String> voters() {
    return followers.subList(1, 1 + targets.minority());
  }
}

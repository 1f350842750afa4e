package minos.fault.schedule;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;

/**
 * Draws a round in which restarted voters hear from the former leader before they hear from the one
 * that they have just elected. Only the term that they stored with their vote tells them to reject
 * the former leader, since they have no log entry of the new term yet.
 *
 * <p>With three nodes, where {@code -} is partitioned, {@code E} is elected and {@code *} restarts:
 *
 * <pre>
 * former leader ===--------=========
 * new leader    ========E------=====
 * voter         ==========*=========
 * </pre>
 */
final class FormerLeaderRound {
  private final DenseFaults faults;
  private final DenseTargets targets;
  private final RoundBuilder steps;
  private final Predicate<FaultType> isPartition;
  private final Predicate<FaultType> isKill;

  FormerLeaderRound(DenseFaults faults, DenseTargets targets, RoundBuilder steps) {
    this.faults = faults;
    this.targets = targets;
    this.steps = steps;
    Predicate<FaultType> isolatesNodes =
        DenseRound.hasDenseRole(DenseUse.SEPARATE).and(targets::hitsMainRole);
    this.isPartition = isolatesNodes.and(FaultType::isNodePartition);
    this.isKill = isolatesNodes.and(type -> type.family() == Family.KILL);
  }

  /** The store must report its leader: the first write under a new one would be too late. */
  boolean isPossible() {
    return targets.view().leader().isPresent()
        && targets.followers().size() > 1
        && faults.has(isPartition)
        && faults.has(isKill);
  }

  List<RoundStep> draw() {
    // A delay keeps the new leader's first entry in flight until that leader is cut off.
    Optional<RoundStep> delayHeal =
        faults.draw(BuiltInFaultType.PACKETS_DELAY::equals).map(steps::delayAllPackets);
    RoundStep formerLeaderHeal = cutOffLeader();
    steps.awaitElection();
    RoundStep newLeaderHeal = cutOffLeader();
    steps.add(steps.inject(faults.draw(isKill).orElseThrow(), DenseTargets::onConnectedNodes));
    steps.add(formerLeaderHeal);
    delayHeal.ifPresent(steps::add);
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    steps.add(newLeaderHeal);
    return steps.finish();
  }

  private RoundStep cutOffLeader() {
    return steps.inject(
        faults.draw(isPartition).orElseThrow(),
        (chooser, type) -> chooser.onNodes(type, List.of(chooser.leader())));
  }
}

package minos.fault.schedule;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;

/**
 * Draws a short round of faults in which a deposed leader gets a chance to lead again. The diagrams
 * show three nodes over time: {@code =} is connected, {@code -} is partitioned, {@code E} is
 * elected, and {@code *} restarts.
 *
 * <p>Injecting a fault returns the step that heals it; the fault lasts until that step is added.
 */
final class FormerLeaderRound {
  private final DenseFaults faults;
  private final DenseTargets targets;
  private final RoundBuilder steps;
  private final String formerLeader;
  private final Predicate<FaultType> isPartition;
  private final Predicate<FaultType> isKill;

  FormerLeaderRound(DenseFaults faults, DenseTargets targets, RoundBuilder steps) {
    this.faults = faults;
    this.targets = targets;
    this.steps = steps;
    this.formerLeader = targets.leader();
    Predicate<FaultType> isolatesNodes =
        DenseRound.hasDenseUse(DenseUse.CUTS_OFF_NODES).and(targets::isSelectedForMainRole);
    this.isPartition = isolatesNodes.and(FaultType::isNodePartition);
    this.isKill = isolatesNodes.and(type -> type.family() == Family.KILL);
  }

  /**
   * Whether this round can run. The store must report its leader: inferring the new leader from its
   * first write would be too late, since it has to be cut off before that write.
   */
  boolean isPossible() {
    return targets.view().leader().isPresent()
        && targets.followers().size() > 1
        && faults.hasTypeMatching(isPartition)
        && faults.hasTypeMatching(isKill);
  }

  List<RoundStep> draw() {
    if (steps.nextSeed().flip()) {
      returnBeforeNewLeader();
    } else {
      reelectAfterRestart();
    }
    return steps.finish();
  }

  /**
   * The restarted voters have no log entry of the new term yet. Only the term that they stored with
   * their vote tells them to reject the former leader.
   *
   * <pre>
   * former leader ===--------=========
   * new leader    ========E------=====
   * voter         ==========*=========
   * </pre>
   */
  private void returnBeforeNewLeader() {
    // A delay keeps the new leader's first entry in flight until that leader is cut off.
    Optional<RoundStep> delayHeal =
        faults.draw(BuiltInFaultType.PACKETS_DELAY::equals).map(steps::delayAllPackets);
    RoundStep formerLeaderHeal = cutOffLeader();
    steps.awaitElection();
    RoundStep newLeaderHeal = cutOffLeader();
    RoundStep voterRestart =
        steps.inject(faults.draw(isKill).orElseThrow(), DenseTargets::onConnectedNodes);
    steps.add(voterRestart);
    steps.add(formerLeaderHeal);
    delayHeal.ifPresent(steps::add);
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    steps.add(newLeaderHeal);
  }

  /**
   * The former leader restarts with uncommitted entries, and has to discard them. It leads again at
   * once, before a snapshot can replace whatever it got wrong.
   *
   * <pre>
   * former leader ===-------*=======E====
   * new leader    ========E======------==
   * voter         ===========----========
   * </pre>
   */
  private void reelectAfterRestart() {
    RoundStep formerLeaderHeal =
        steps.inject(faults.draw(isPartition).orElseThrow(), DenseTargets::leaderInLargestMinority);
    steps.awaitElection();
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    // Let clients read that write at the former leader.
    steps.add(new RoundStep.RunLoad(/* electionTimes= */ 0.25));
    RoundStep formerLeaderRestart = inject(isKill, chooser -> List.of(formerLeader));
    steps.add(formerLeaderRestart);
    steps.add(formerLeaderHeal);
    RoundStep voterHeal =
        inject(isPartition, chooser -> minorityWithoutFormerLeader(chooser.followers()));
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    RoundStep newLeaderHeal =
        inject(isPartition, chooser -> minorityWithoutFormerLeader(leaderAndFollowers(chooser)));
    steps.add(voterHeal);
    steps.await(Kind.WRITE, Purpose.MAJORITY);
    steps.add(newLeaderHeal);
  }

  private List<String> minorityWithoutFormerLeader(List<String> candidates) {
    return candidates.stream()
        .filter(node -> !node.equals(formerLeader))
        .limit(targets.minoritySize())
        .toList();
  }

  private static List<String> leaderAndFollowers(DenseTargets chooser) {
    return Stream.concat(Stream.of(chooser.leader()), chooser.followers().stream()).toList();
  }

  private RoundStep cutOffLeader() {
    return inject(isPartition, chooser -> List.of(chooser.leader()));
  }

  /** Adds a fault whose nodes are chosen when it begins, and returns the step that heals it. */
  private RoundStep inject(
      Predicate<FaultType> filter, Function<DenseTargets, List<String>> nodes) {
    return steps.inject(
        faults.draw(filter).orElseThrow(),
        (chooser, type) -> chooser.onNodes(type, nodes.apply(chooser)));
  }
}

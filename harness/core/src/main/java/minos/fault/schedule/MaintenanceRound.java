package minos.fault.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;

/**
 * Draws a random round of faults that targets a store's file handling, with system call faults and
 * custom faults such as a compaction. If nodes have different roles, "leader" and "followers" refer
 * to the main role (the one whose leader the run tracks), and "other roles" to the rest.
 */
final class MaintenanceRound {
  private static final int EVEN_ODDS_PERCENT = 50;

  /** A single server needs no elections, so more faults fit in a round. */
  private static final int SINGLE_SERVER_FAULTS_PER_ROUND = 16;

  private static final int FAULTS_PER_ROUND = 3;

  private final DenseFaults faults;
  private final DenseTargets targets;
  private final RoundBuilder steps;

  private final Predicate<FaultType> isKill;
  private final Predicate<FaultType> isSyscallFault;
  private final Predicate<FaultType> isCustomFault;

  MaintenanceRound(DenseFaults faults, DenseTargets targets, RoundBuilder steps) {
    this.faults = faults;
    this.targets = targets;
    this.steps = steps;
    this.isKill =
        DenseRound.hasDenseUse(DenseUse.CUTS_OFF_NODES)
            .and(type -> type.family() == Family.KILL)
            .and(targets::isSelectedForMainRole);
    this.isSyscallFault =
        DenseRound.hasDenseUse(DenseUse.AT_CALL).and(targets::isSelectedForMainRole);
    // A custom fault must first run alone, to show that its command works.
    this.isCustomFault =
        type ->
            type.family() == Family.CUSTOM
                && !faults.hasUntested(type::equals)
                && targets.isSelectedForMainRole(type);
  }

  boolean hasCustomFault() {
    return faults.hasTypeMatching(isCustomFault);
  }

  /** Whether a kill or a system call fault can interrupt a custom fault. */
  boolean canInterruptCustomFault() {
    return hasCustomFault() && faults.hasTypeMatching(isKill.or(isSyscallFault));
  }

  boolean hasSyscallFaults() {
    return faults.hasTypeMatching(isSyscallFault);
  }

  /**
   * Injects several system call faults into one node, and may then make it leader.
   *
   * @param succession adds the steps that make a follower the next leader
   */
  List<RoundStep> drawSyscallFaults(SuccessionRound succession) {
    if (targets.otherRolesPercent() > 0 && steps.percentChance(targets.otherRolesPercent())) {
      return drawSyscallFaultsInOtherRoles();
    }
    boolean isSingleServer =
        targets.roles().faultTargets().size() == 1 && targets.followers().isEmpty();
    List<String> followers = targets.followers();
    boolean hitsLeader = followers.isEmpty() || steps.percentChance(EVEN_ODDS_PERCENT);
    String node = hitsLeader ? targets.leader() : followers.getFirst();
    int faultCount = isSingleServer ? SINGLE_SERVER_FAULTS_PER_ROUND : FAULTS_PER_ROUND;
    for (int i = 0; i < faultCount; i++) {
      // Without followers, mix in crashes that wait for no system call. They include power losses,
      // which also discard unsynced overwrites, and plain kills, which keep unsynced data.
      boolean usesKill =
          followers.isEmpty() && faults.hasTypeMatching(isKill) && steps.percentChance(25);
      injectAndHeal(usesKill ? isKill : isSyscallFault, node);
      steps.await(Kind.WRITE, Purpose.RECOVERY);
      steps.sleepUpToMillis(300);
    }
    if (!hitsLeader && succession.isPossible()) {
      succession.promoteFirstFollower();
    }
    return steps.finish();
  }

  private List<RoundStep> drawSyscallFaultsInOtherRoles() {
    for (int i = 0; i < FAULTS_PER_ROUND; i++) {
      RoundStep heal =
          steps.inject(faults.draw(isSyscallFault).orElseThrow(), DenseTargets::onOtherRole);
      steps.sleepUpToMillis(500);
      steps.add(heal);
      steps.await(Kind.WRITE, Purpose.RECOVERY);
    }
    return steps.finish();
  }

  /** Injects and heals a fault on one node. A stalled node may also be partitioned. */
  private void injectAndHeal(Predicate<FaultType> filter, String node) {
    FaultType type = faults.draw(filter).orElseThrow();
    RoundStep heal = steps.inject(type, (chooser, any) -> Fault.onNodes(type, List.of(node)));
    List<RoundStep> heals = new ArrayList<>(List.of(heal));
    if (type == BuiltInFaultType.STALL_AT_CALL) {
      FaultType partition = faults.draw(FaultType::isNodePartition).orElse(null);
      if (partition != null && steps.percentChance(EVEN_ODDS_PERCENT)) {
        heals.add(steps.inject(partition, (chooser, it) -> chooser.onNodes(it, List.of(node))));
      }
      steps.sleepUpToMillis(3_000);
    }
    heals.forEach(steps::add);
  }

  /** Runs a custom fault on a random node, and crashes the node during or just after it. */
  List<RoundStep> drawInterruptedCustomFault() {
    List<String> nodes = new ArrayList<>(targets.followers());
    nodes.add(targets.leader());
    addCustomFault(steps.nextSeed().pick(nodes), /* isInterrupted= */ true);
    return steps.finish();
  }

  /** Adds a custom fault, and optionally a crash during or just after it. */
  void addCustomFault(String node, boolean isInterrupted) {
    FaultType customFault = faults.draw(isCustomFault).orElseThrow();
    RoundStep customHeal =
        steps.inject(
            customFault,
            new RoundStep.Inject(
                (view, electionNanos) -> Fault.onNodes(customFault, List.of(node)),
                /* awaited= */ !isInterrupted));
    if (!isInterrupted) {
      steps.add(customHeal);
      return;
    }
    boolean usesSyscallFault =
        hasSyscallFaults() && (!faults.hasTypeMatching(isKill) || steps.percentChance(75));
    steps.sleepUpToMillis(usesSyscallFault ? 50 : 300);
    RoundStep restart =
        steps.inject(
            faults.draw(usesSyscallFault ? isSyscallFault : isKill).orElseThrow(),
            (chooser, type) -> Fault.onNodes(type, List.of(node)));
    steps.add(customHeal);
    steps.add(restart);
  }
}

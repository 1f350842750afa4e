package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.AT_CALL;
import static minos.fault.schedule.DenseFaults.KILL;
import static minos.fault.schedule.DenseFaults.PARTITION;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;

/**
 * Draws a random round of faults that targets a store's file handling, with system call faults and
 * custom faults such as a compaction. If nodes have different roles, "leader" and "followers" refer
 * to the main role (the one whose leader the run tracks), and "other roles" to the rest.
 */
record MaintenanceRound(DenseTargets targets, RoundBuilder steps) {
  private static final int EVEN_ODDS_PERCENT = 50;

  /** A single server needs no elections, so more faults fit in a round. */
  private static final int SINGLE_SERVER_FAULTS_PER_ROUND = 16;

  private static final int FAULTS_PER_ROUND = 3;

  /** A custom fault must first run alone, to show that its command works. */
  private boolean isTestedCustomFault(FaultType type) {
    return type.family() == Family.CUSTOM && !steps.hasUntested(type::equals);
  }

  boolean hasCustomFault() {
    return steps.has(this::isTestedCustomFault);
  }

  /** Whether a kill or a system call fault can interrupt a custom fault. */
  boolean canInterruptCustomFault() {
    return hasCustomFault() && steps.has(KILL.or(AT_CALL));
  }

  boolean hasSyscallFaults() {
    return steps.has(AT_CALL);
  }

  /** Injects several system call faults into one node, and may then make it leader. */
  List<RoundStep> drawSyscallFaults() {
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
      boolean usesKill = followers.isEmpty() && steps.has(KILL) && steps.percentChance(25);
      injectAndHeal(usesKill ? KILL : AT_CALL, node);
      steps.await(Kind.WRITE, Purpose.RECOVERY);
      steps.sleepUpToMillis(300);
    }
    SuccessionRound succession = new SuccessionRound(targets, steps);
    if (!hitsLeader && succession.isPossible()) {
      succession.promoteFirstFollower();
    }
    return steps.finish();
  }

  private List<RoundStep> drawSyscallFaultsInOtherRoles() {
    for (int i = 0; i < FAULTS_PER_ROUND; i++) {
      RoundStep heal = steps.inject(AT_CALL, DenseTargets::onOtherRole);
      steps.sleepUpToMillis(500);
      steps.add(heal);
      steps.await(Kind.WRITE, Purpose.RECOVERY);
    }
    return steps.finish();
  }

  /** Injects and heals a fault on one node. A stalled node may also be partitioned. */
  private void injectAndHeal(Predicate<FaultType> filter, String node) {
    FaultType type = steps.draw(filter);
    RoundStep heal = steps.inject(type, (chooser, any) -> Fault.onNodes(type, List.of(node)));
    List<RoundStep> heals = new ArrayList<>(List.of(heal));
    if (type == BuiltInFaultType.STALL_AT_CALL) {
      if (steps.has(PARTITION) && steps.percentChance(EVEN_ODDS_PERCENT)) {
        heals.add(steps.inject(PARTITION, List.of(node)));
      }
      steps.sleepUpToMillis(3_000);
    }
    heals.forEach(steps::add);
  }

  /** Runs a custom fault on a random node, and crashes the node during or just after it. */
  List<RoundStep> drawInterruptedCustomFault() {
    List<String> nodes = new ArrayList<>(targets.followers());
    nodes.add(targets.leader());
    String node = steps.nextSeed().pick(nodes);
    FaultType customFault = steps.draw(this::isTestedCustomFault);
    RoundStep customHeal =
        steps.inject(
            customFault,
            /* isAwaited= */ false,
            (view, electionNanos) -> Fault.onNodes(customFault, List.of(node)));
    boolean usesSyscallFault = hasSyscallFaults() && (!steps.has(KILL) || steps.percentChance(75));
    steps.sleepUpToMillis(usesSyscallFault ? 50 : 300);
    RoundStep restart = steps.inject(usesSyscallFault ? AT_CALL : KILL, List.of(node));
    steps.add(customHeal);
    steps.add(restart);
    return steps.finish();
  }

  void runCustomFault(String node) {
    steps.add(steps.inject(this::isTestedCustomFault, List.of(node)));
  }
}

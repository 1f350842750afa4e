package minos.fault.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;

/**
 * Draws a round that targets a store's file handling: its actions (custom faults such as a
 * compaction), and individual system calls.
 */
final class MaintenanceRound {
  private static final int EVEN_ODDS = 50;

  /** A single server needs no elections, so more faults fit in a round. */
  private static final int SINGLE_NODE_FAULTS = 16;

  private static final int FAULT_COUNT = 3;

  private final DenseFaults faults;
  private final DenseTargets targets;
  private final RoundBuilder steps;

  private final Predicate<FaultType> isKill;
  private final Predicate<FaultType> isCallFault;
  private final Predicate<FaultType> isAction;

  MaintenanceRound(DenseFaults faults, DenseTargets targets, RoundBuilder steps) {
    this.faults = faults;
    this.targets = targets;
    this.steps = steps;
    this.isKill =
        DenseRound.usedAs(DenseUse.SEPARATE)
            .and(type -> type.family() == Family.KILL)
            .and(targets::hitsMainRole);
    this.isCallFault = DenseRound.usedAs(DenseUse.AT_CALL).and(targets::hitsMainRole);
    // An action must first have run alone, to show that its command works.
    this.isAction =
        type ->
            type.family() == Family.CUSTOM
                && !faults.hasUntested(type::equals)
                && targets.hitsMainRole(type);
  }

  boolean hasAction() {
    return faults.has(isAction);
  }

  boolean canInterrupt() {
    return hasAction() && faults.has(isKill.or(isCallFault));
  }

  boolean hasCallFaults() {
    return faults.has(isCallFault);
  }

  /** Injects several system call faults into one node, and may then make it leader. */
  List<RoundStep> drawCallFaults(SuccessionRound succession) {
    if (targets.otherRolesPercent() > 0 && steps.chance(targets.otherRolesPercent())) {
      return drawCallFaultsInOtherRoles();
    }
    boolean isSingleServer =
        targets.roles().faultTargets().size() == 1 && targets.followers().isEmpty();
    List<String> followers = targets.followers();
    boolean hitsLeader = followers.isEmpty() || steps.chance(EVEN_ODDS);
    String node = hitsLeader ? targets.leader() : followers.getFirst();
    for (int left = isSingleServer ? SINGLE_NODE_FAULTS : FAULT_COUNT; left > 0; left--) {
      // Mix in plain faults: a power loss also discards overwrites, and a kill leaves unsynced
      // data.
      boolean isPlain = followers.isEmpty() && faults.has(isKill) && steps.chance(25);
      injectAndHeal(isPlain ? isKill : isCallFault, node);
      steps.await(Kind.WRITE, Purpose.RECOVERY);
      steps.sleepBriefly(300);
    }
    if (!hitsLeader && succession.isPossible()) {
      succession.promoteFirstFollower();
    }
    return steps.finish();
  }

  private List<RoundStep> drawCallFaultsInOtherRoles() {
    for (int left = FAULT_COUNT; left > 0; left--) {
      RoundStep heal =
          steps.inject(faults.draw(isCallFault).orElseThrow(), DenseTargets::otherRole);
      steps.sleepBriefly(500);
      steps.add(heal);
      steps.await(Kind.WRITE, Purpose.RECOVERY);
    }
    return steps.finish();
  }

  /**
   * Injects a fault into a node and heals it; a node whose thread is held may be cut off meanwhile.
   */
  private void injectAndHeal(Predicate<FaultType> filter, String node) {
    FaultType type = faults.draw(filter).orElseThrow();
    RoundStep heal = steps.inject(type, (chooser, any) -> Fault.onNodes(type, List.of(node)));
    if (type == BuiltInFaultType.STALL_AT_CALL) {
      Optional<RoundStep> reconnect =
          faults
              .draw(FaultType::isNodePartition)
              .filter(any -> steps.chance(EVEN_ODDS))
              .map(cut -> steps.inject(cut, (chooser, any) -> chooser.isolate(cut, List.of(node))));
      steps.sleepBriefly(3_000);
      steps.add(heal);
      reconnect.ifPresent(steps::add);
    } else {
      steps.add(heal);
    }
  }

  /** Runs an action at any node, and kills that node during it or just after it. */
  List<RoundStep> interruptedAction() {
    List<String> nodes = new ArrayList<>(targets.followers());
    nodes.add(targets.leader());
    addAction(steps.nextSeed().pick(nodes), true);
    return steps.finish();
  }

  /** Adds an action at a node, and optionally a crash during it or just after it. */
  void addAction(String node, boolean isInterrupted) {
    FaultType action = faults.draw(isAction).orElseThrow();
    RoundStep endAction =
        steps.inject(
            action,
            new RoundStep.Inject(
                (view, electionNanos) -> Fault.onNodes(action, List.of(node)), !isInterrupted));
    if (!isInterrupted) {
      steps.add(endAction);
      return;
    }
    boolean isAtCall = hasCallFaults() && (!faults.has(isKill) || steps.chance(75));
    steps.sleepBriefly(isAtCall ? 50 : 300);
    RoundStep restart =
        steps.inject(
            faults.draw(isAtCall ? isCallFault : isKill).orElseThrow(),
            (view, type) -> Fault.onNodes(type, List.of(node)));
    steps.add(endAction);
    steps.add(restart);
  }
}

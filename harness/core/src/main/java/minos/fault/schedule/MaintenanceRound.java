package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.AT_CALL;
import static minos.fault.schedule.DenseFaults.KILL;
import static minos.fault.schedule.DenseFaults.PARTITION;

import java.util.ArrayList;
import java.util.List;
import minos.cluster.NodeRole;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;

/**
 * Draws a random round of faults that targets a store's file handling, with system call faults and
 * custom faults such as a compaction. If nodes have different roles, "leader" and "followers" refer
 * to the main role (the one whose leader the run tracks), and "other roles" to the rest.
 */
record MaintenanceRound(DenseTargets targets, RoundBuilder steps) {
  private static final int EVEN_ODDS_PERCENT = 50;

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

  boolean canStall() {
    return steps.faults().hasTypeMatching(BuiltInFaultType.STALL_AT_CALL::equals);
  }

  /** Holds a thread of a node at a system call, and may cut that node off meanwhile. */
  List<RoundStep> drawStall() {
    List<String> nodes =
        targets.roles().nodes(NodeRole::isFaultTarget).stream()
            .filter(node -> targets.isSelectedFor(node, BuiltInFaultType.STALL_AT_CALL))
            .toList();
    List<String> node = List.of(steps.nextSeed().pick(nodes));
    List<RoundStep> heals = new ArrayList<>();
    heals.add(steps.inject(BuiltInFaultType.STALL_AT_CALL, (now, type) -> now.onNodes(type, node)));
    if (steps.has(PARTITION) && steps.percentChance(EVEN_ODDS_PERCENT)) {
      heals.add(steps.inject(PARTITION, node));
    }
    steps.sleepUpToMillis(3_000);
    steps.addAll(heals);
    return steps.finish();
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
    boolean usesSyscallFault = steps.has(AT_CALL) && (!steps.has(KILL) || steps.percentChance(75));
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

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
 * Draws the steps of a round that is aimed at what a store does with its files: at the actions of a
 * description, such as a compaction, and at single system calls.
 */
final class MaintenanceRound {
  private static final int HALF = 50;

  /** A single server has no elections to spend its time on. */
  private static final int STRIKES_IF_ALONE = 16;

  private static final int STRIKES = 3;

  private final DenseFaults faults;
  private final DenseTargets targets;
  private final RoundBuilder steps;

  private final Predicate<FaultType> kills;
  private final Predicate<FaultType> atCall;
  private final Predicate<FaultType> isAction;

  MaintenanceRound(DenseFaults faults, DenseTargets targets, RoundBuilder steps) {
    this.faults = faults;
    this.targets = targets;
    this.steps = steps;
    this.kills =
        DenseRound.is(DenseUse.SEPARATE)
            .and(type -> type.family() == Family.KILL)
            .and(targets::hitsMainRole);
    this.atCall = DenseRound.is(DenseUse.AT_CALL).and(targets::hitsMainRole);
    // Each must have had a quiet turn, which shows that its command works.
    this.isAction =
        type ->
            type.family() == Family.CUSTOM
                && !faults.isMissing(type::equals)
                && targets.hitsMainRole(type);
  }

  boolean hasAction() {
    return faults.has(isAction);
  }

  boolean canInterrupt() {
    return hasAction() && faults.has(kills.or(atCall));
  }

  boolean canStrikeCalls() {
    return faults.has(atCall);
  }

  /** Strikes one node at several system calls; then it may have to lead with what it has left. */
  List<RoundStep> strikesAtCalls(SuccessionRound succession) {
    List<String> followers = targets.followers();
    boolean hitsLeader = followers.isEmpty() || steps.chance(HALF);
    String node = hitsLeader ? targets.leader() : followers.getFirst();
    for (int left = followers.isEmpty() ? STRIKES_IF_ALONE : STRIKES; left > 0; left--) {
      // A plain power loss also takes what was overwritten, and a kill leaves unsynced data behind.
      boolean isPlain = followers.isEmpty() && faults.has(kills) && steps.chance(25);
      hit(isPlain ? kills : atCall, node);
      steps.await(Kind.WRITE, Purpose.RECOVERY);
      steps.sleepBriefly(300);
    }
    if (!hitsLeader && succession.isPossible()) {
      succession.promoteFirstFollower();
    }
    return steps.finish();
  }

  /**
   * Injects a fault into a node and heals it; a node whose thread is held may be cut off meanwhile.
   */
  private void hit(Predicate<FaultType> wanted, String node) {
    FaultType type = faults.draw(wanted).orElseThrow();
    RoundStep heal = steps.inject(type, (now, any) -> Fault.on(type, List.of(node)));
    if (type == BuiltInFaultType.STALL_AT_CALL) {
      Optional<RoundStep> back =
          faults
              .draw(FaultType::isBetweenNodes)
              .filter(any -> steps.chance(HALF))
              .map(cut -> steps.inject(cut, (now, any) -> now.away(cut, List.of(node))));
      steps.sleepBriefly(3_000);
      steps.add(heal);
      back.ifPresent(steps::add);
    } else {
      steps.add(heal);
    }
  }

  /** Runs an action at any node, and kills that node during it or just after it. */
  List<RoundStep> interruptedAction() {
    List<String> nodes = new ArrayList<>(targets.followers());
    nodes.add(targets.leader());
    act(steps.draw().pick(nodes), true);
    return steps.finish();
  }

  /** Adds an action at a node, and optionally a crash during it or just after it. */
  void act(String node, boolean isInterrupted) {
    FaultType action = faults.draw(isAction).orElseThrow();
    RoundStep end =
        steps.inject(
            action,
            new RoundStep.Inject(
                (now, election) -> Fault.on(action, List.of(node)), !isInterrupted));
    if (!isInterrupted) {
      steps.add(end);
      return;
    }
    boolean isAtCall = canStrikeCalls() && (!faults.has(kills) || steps.chance(75));
    steps.sleepBriefly(isAtCall ? 50 : 300);
    RoundStep back =
        steps.inject(
            faults.draw(isAtCall ? atCall : kills).orElseThrow(),
            (now, type) -> Fault.on(type, List.of(node)));
    steps.add(end);
    steps.add(back);
  }
}

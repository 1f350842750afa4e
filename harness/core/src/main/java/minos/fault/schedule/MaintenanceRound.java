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
import minos.fault.schedule.DenseStep.Purpose;

/**
 * Draws the steps of a round that is aimed at what a store does with its files: at snapshots, at
 * the actions of a description, such as a compaction, and at single system calls.
 */
final class MaintenanceRound {
  private static final int HALF = 50;
  private static final long MILLISECOND = 1_000_000;

  /** A single server has no elections to spend its time on. */
  private static final int STRIKES_IF_ALONE = 16;

  private static final int STRIKES = 3;

  private final DenseFaults faults;
  private final DenseTargets targets;
  private final RoundSteps steps;
  private final Predicate<FaultType> separates;
  private final Predicate<FaultType> kills;
  private final Predicate<FaultType> atCall;
  private final Predicate<FaultType> isAction;

  MaintenanceRound(DenseFaults faults, DenseTargets targets, RoundSteps steps) {
    this.faults = faults;
    this.targets = targets;
    this.steps = steps;
    // A paused node finds all that it has missed in its sockets.
    this.separates =
        DenseRound.is(DenseUse.SEPARATE)
            .and(type -> type.family() != Family.PAUSE)
            .and(targets::hitsMainRole);
    this.kills = separates.and(type -> type.family() == Family.KILL);
    this.atCall = DenseRound.is(DenseUse.AT_CALL).and(targets::hitsMainRole);
    // Each must have had a quiet turn, which shows that its command works.
    this.isAction =
        type ->
            type.family() == Family.CUSTOM
                && !faults.isMissing(type::equals)
                && targets.hitsMainRole(type);
  }

  /** The others must be a majority without the followers that fall behind. */
  boolean canCatchUp() {
    return faults.has(separates) && targets.followers().size() > 1;
  }

  boolean canInterrupt() {
    return faults.has(isAction) && faults.has(kills.or(atCall));
  }

  boolean canStrikeCalls() {
    return faults.has(atCall);
  }

  /** Strikes one node at several system calls; then it may have to lead with what it has left. */
  List<DenseStep> strikesAtCalls() {
    List<String> followers = targets.followers();
    boolean hitsLeader = followers.isEmpty() || steps.chance(HALF);
    String node = hitsLeader ? targets.leader() : followers.getFirst();
    for (int left = followers.isEmpty() ? STRIKES_IF_ALONE : STRIKES; left > 0; left--) {
      // A plain power loss also takes what was overwritten, and a kill leaves unsynced data behind.
      boolean isPlain = followers.isEmpty() && faults.has(kills) && steps.chance(25);
      hit(isPlain ? kills : atCall, node);
      steps.await(Kind.WRITE, Purpose.RECOVERY);
      pauseBriefly(300);
    }
    if (!hitsLeader && canCatchUp()) {
      makeLeader(followers);
    }
    return steps.finish();
  }

  /**
   * Injects a fault into a node and heals it; a node whose thread is held may be cut off meanwhile.
   */
  private void hit(Predicate<FaultType> wanted, String node) {
    FaultType type = faults.draw(wanted).orElseThrow();
    DenseStep heal = steps.inject(type, (now, any) -> Fault.on(type, List.of(node)));
    if (type == BuiltInFaultType.STALL_AT_CALL) {
      Optional<DenseStep> back =
          faults
              .draw(FaultType::isBetweenNodes)
              .filter(any -> steps.chance(HALF))
              .map(cut -> steps.inject(cut, (now, any) -> now.away(cut, List.of(node))));
      pauseBriefly(3_000);
      steps.add(heal);
      back.ifPresent(steps::add);
    } else {
      steps.add(heal);
    }
  }

  /** Runs an action at any node, and kills that node during it or just after it. */
  List<DenseStep> interruptedAction() {
    List<String> nodes = new ArrayList<>(targets.followers());
    nodes.add(targets.leader());
    act(steps.draw().pick(nodes), true);
    return steps.finish();
  }

  /**
   * Keeps followers away until they may need a snapshot, strikes while they get it, and then makes
   * one of them the leader: a store may answer only with what its leader has.
   */
  List<DenseStep> catchUp(long awayNanos) {
    List<String> followers = targets.followers();
    List<String> lagging = followers.subList(0, targets.minority());
    DenseStep back = takeAway(lagging);
    steps.add(new DenseStep.Sleep(awayNanos));
    if (faults.has(isAction) && steps.chance(HALF)) {
      act(targets.leader(), false);
    }
    steps.add(back);
    awaitTransfer();
    strike(lagging.getFirst());
    steps.await(Kind.WRITE, Purpose.RECOVERY);
    steps.pause(1);
    makeLeader(followers);
    return steps.finish();
  }

  /** After a write without the other followers, only the first few have a log that can win. */
  private void makeLeader(List<String> followers) {
    DenseStep othersBack = takeAway(followers.subList(targets.minority(), followers.size()));
    steps.await(Kind.WRITE, Purpose.RECOVERY);
    DenseStep leaderBack = steps.inject(faults.draw(separates).orElseThrow(), DenseTargets::leader);
    steps.add(othersBack);
    steps.awaitElection();
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    steps.pause(1);
    steps.add(leaderBack);
  }

  private void awaitTransfer() {
    if (targets.view().events().containsKey(Kind.SNAPSHOT_INSTALL)) {
      steps.await(Kind.SNAPSHOT_INSTALL, Purpose.TRIGGER);
    }
  }

  private void strike(String node) {
    if (canStrikeCalls() && steps.chance(HALF)) {
      hit(atCall, node); // the calls of a transfer are rare, so they come first
      return;
    }
    pauseBriefly(500);
    if (faults.has(isAction) && steps.chance(HALF)) {
      act(node, canInterrupt() && steps.chance(HALF));
    } else if (steps.chance(75)) {
      String hit = steps.chance(75) ? node : targets.leader();
      DenseStep back = takeAway(List.of(hit));
      pauseBriefly(500);
      steps.add(back);
    }
  }

  private void act(String node, boolean isInterrupted) {
    FaultType action = faults.draw(isAction).orElseThrow();
    DenseStep end =
        steps.inject(
            action,
            new DenseStep.Inject(
                (now, election) -> Fault.on(action, List.of(node)), !isInterrupted));
    if (!isInterrupted) {
      steps.add(end);
      return;
    }
    boolean isAtCall = canStrikeCalls() && (!faults.has(kills) || steps.chance(75));
    pauseBriefly(isAtCall ? 50 : 300);
    DenseStep back =
        steps.inject(
            faults.draw(isAtCall ? atCall : kills).orElseThrow(),
            (now, type) -> Fault.on(type, List.of(node)));
    steps.add(end);
    steps.add(back);
  }

  private DenseStep takeAway(List<String> nodes) {
    return steps.inject(faults.draw(separates).orElseThrow(), (now, type) -> now.away(type, nodes));
  }

  /**
   * Nobody knows how long the store needs, so each order of magnitude from 5 ms on is as likely.
   */
  private void pauseBriefly(int millisMax) {
    double millis = 5 * Math.pow(millisMax / 5.0, steps.draw().uniform());
    steps.add(new DenseStep.Sleep((long) (millis * MILLISECOND)));
  }
}

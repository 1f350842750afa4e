package minos.fault.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import minos.cluster.StoreEvent.Kind;
import minos.fault.DenseUse;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.schedule.DenseStep.Purpose;

/**
 * Draws the steps of a round that is aimed at snapshots, and at the actions of a description, such
 * as a compaction. It needs ballast.
 */
final class MaintenanceRound {
  private static final int HALF = 50;
  private static final long MILLISECOND = 1_000_000;

  private final DenseFaults faults;
  private final DenseTargets targets;
  private final RoundSteps steps;
  private final Predicate<FaultType> separates;
  private final Predicate<FaultType> kills;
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
    return faults.has(isAction) && faults.has(kills);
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
    // After a write without the other followers, only those that lagged have a log that can win.
    DenseStep othersBack = takeAway(followers.subList(lagging.size(), followers.size()));
    steps.await(Kind.WRITE, Purpose.RECOVERY);
    DenseStep leaderBack = steps.inject(faults.draw(separates).orElseThrow(), DenseTargets::leader);
    steps.add(othersBack);
    steps.awaitElection();
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    steps.pause(1);
    steps.add(leaderBack);
    return steps.finish();
  }

  private void awaitTransfer() {
    if (targets.view().events().containsKey(Kind.SNAPSHOT_INSTALL)) {
      steps.await(Kind.SNAPSHOT_INSTALL, Purpose.TRIGGER);
    }
    pauseBriefly(500);
  }

  private void strike(String node) {
    if (faults.has(isAction) && steps.chance(HALF)) {
      act(node, faults.has(kills) && steps.chance(HALF));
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
    pauseBriefly(300);
    DenseStep back =
        steps.inject(
            faults.draw(kills).orElseThrow(), (now, type) -> Fault.on(type, List.of(node)));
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

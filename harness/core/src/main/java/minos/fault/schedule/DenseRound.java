package minos.fault.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.DenseUse;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.schedule.RoundStep.Purpose;
import minos.generate.Seed;

/**
 * Draws the steps of one round. Most rounds are a walk of a few moves. Each move takes some nodes
 * away, may restart others, and only then brings back those of the move before, so that the store
 * never gets a quiet moment to repair itself.
 *
 * <p>For example: cut off the leader; as soon as the next one has acknowledged a write, cut off
 * that one, restart the third node, and let the first one back. Now only the restarted node knows
 * the write, and the first one has entries that it must give up.
 */
final class DenseRound {
  private static final int MOVES_MIN = 2;
  private static final long BEFORE_BLACKOUT_NANOS = 500_000_000;

  /** Percentages. */
  private static final int RARELY = 12;

  private static final int MOSTLY = 65;
  private static final int OTHER_ROLES = 35;

  /** Whom a move takes away. */
  private enum Side {
    LEADER,
    DEAF_LEADER,
    FOLLOWERS,
    ANY,
    OTHER_ROLE,
    NOBODY
  }

  private static final List<Side> OTHER_SIDES =
      List.of(
          Side.DEAF_LEADER,
          Side.DEAF_LEADER,
          Side.FOLLOWERS,
          Side.FOLLOWERS,
          Side.FOLLOWERS,
          Side.FOLLOWERS,
          Side.ANY,
          Side.NOBODY);

  private static final List<Family> BACKGROUNDS =
      Stream.of(BuiltInFaultType.values())
          .filter(is(DenseUse.BACKGROUND))
          .map(FaultType::family)
          .distinct()
          .toList();

  private final DenseStyle style;
  private final DenseFaults faults;
  private final DenseTargets targets;
  private final StoreView view;
  private final RoundBuilder steps;

  /** What heals the faults of the latest move, and those that last until the end of the round. */
  private final List<RoundStep> moveHeals = new ArrayList<>();

  private final List<RoundStep> roundHeals = new ArrayList<>();

  /**
   * @param targets whose view tells which kinds of events the store has
   */
  DenseRound(DenseFaults faults, DenseTargets targets, RoundBuilder steps, Seed seed) {
    this.faults = faults;
    this.targets = targets;
    this.view = targets.view();
    this.steps = steps;
    this.style = DenseStyle.draw(seed.child("style"));
  }

  boolean canSeparate() {
    return faults.has(is(DenseUse.SEPARATE));
  }

  /**
   * Takes the leader away for longer than a takeover may last: leases and sessions expire only
   * then.
   */
  List<RoundStep> longSeparation() {
    FaultType type =
        faults
            .draw(FaultType::isBetweenNodes)
            .or(() -> faults.draw(is(DenseUse.SEPARATE)))
            .orElseThrow();
    moveHeals.add(steps.inject(type, DenseTargets::leader));
    steps.awaitElection();
    steps.add(new RoundStep.Pause(0.25, view.takeoverNanos() * 11 / 10));
    return finish();
  }

  /**
   * Cuts the power of all nodes right after some acknowledged changes, which no replica can then
   * bring back.
   */
  List<RoundStep> blackout(FaultType type) {
    steps.add(new RoundStep.Sleep(BEFORE_BLACKOUT_NANOS));
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    roundHeals.add(steps.inject(type, DenseTargets::all));
    return finish();
  }

  List<RoundStep> singleFault() {
    roundHeals.add(steps.inject(faults.draw(is(DenseUse.ALONE)).orElseThrow(), DenseTargets::any));
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    steps.add(new RoundStep.Work(2));
    return finish();
  }

  List<RoundStep> walk() {
    BACKGROUNDS.forEach(
        family -> background(family, family == Family.PACKETS ? style.packets() : RARELY));
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    int moves = MOVES_MIN + steps.draw().below(style.movesMax() - MOVES_MIN + 1);
    for (int move = 0; move < moves; move++) {
      if (canFreeze() && steps.chance(style.freezes())) {
        freeze();
      } else if (!move(side())) {
        break;
      }
    }
    return finish();
  }

  private Side side() {
    if (targets.roles().faultTargets().size() > 1 && steps.chance(OTHER_ROLES)) {
      return Side.OTHER_ROLE;
    }
    return steps.chance(style.leaderMoves()) ? Side.LEADER : steps.draw().pick(OTHER_SIDES);
  }

  private void background(Family family, int percent) {
    Predicate<FaultType> wanted = is(DenseUse.BACKGROUND).and(type -> type.family() == family);
    if (!faults.isMissing(wanted) && canSeparate() && !steps.chance(percent)) {
      return;
    }
    faults
        .draw(wanted)
        .ifPresent(type -> {
          Seed own = steps.draw();
          roundHeals.add(
              type == BuiltInFaultType.PACKETS_DELAY
                  ? steps.inject(
                      type,
                      new RoundStep.Inject(
                          (now, election) -> targets.at(now, own).delayed(type, election), true))
                  : steps.inject(type, DenseTargets::any));
        });
  }

  /**
   * Adds one move. Returns false if it damaged a file: that node may stay down, so the round must
   * end.
   */
  private boolean move(Side side) {
    List<RoundStep> earlierHeals = List.copyOf(moveHeals);
    moveHeals.clear();
    boolean losesLeader = separate(side);
    boolean damages =
        faults.has(is(DenseUse.DAMAGE))
            && (!canSeparate()
                || (losesLeader
                    && !earlierHeals.isEmpty()
                    && (faults.isMissing(is(DenseUse.DAMAGE))
                        || steps.chance(style.restarts() / 2))));
    if (damages) {
      roundHeals.addFirst(
          steps.inject(faults.draw(is(DenseUse.DAMAGE)).orElseThrow(), DenseTargets::remaining));
    } else if (side == Side.NOBODY || steps.chance(style.restarts())) {
      restart(steps.chance(MOSTLY) ? DenseTargets::remaining : DenseTargets::any);
    }
    steps.addAll(earlierHeals);
    if (damages) {
      steps.awaitElection();
      steps.work(1);
    } else {
      awaitNextMove(losesLeader);
    }
    return !damages;
  }

  private boolean canFreeze() {
    return faults.has(FaultType::isBetweenNodes) && faults.has(DenseRound::isPause);
  }

  /**
   * Pauses the leader, and lets it go on only when it is cut off and replaced. After a plain pause
   * it finds the messages of its successor, and steps down before it can answer a client as if no
   * time had passed.
   */
  private void freeze() {
    RoundStep resume =
        steps.inject(faults.draw(DenseRound::isPause).orElseThrow(), DenseTargets::leader);
    RoundStep heal =
        steps.inject(faults.draw(FaultType::isBetweenNodes).orElseThrow(), DenseTargets::paused);
    steps.addAll(moveHeals);
    moveHeals.clear();
    moveHeals.add(heal);
    steps.awaitElection();
    steps.await(Kind.WRITE, Purpose.TRIGGER);
    steps.add(new RoundStep.Work(0.1)); // for the reads that clients send to the former leader
    steps.add(resume);
    steps.add(new RoundStep.Work(0.25));
  }

  /** Returns whether the others have to elect a leader. */
  private boolean separate(Side side) {
    Optional<FaultType> type = side == Side.NOBODY ? Optional.empty() : separator();
    type.ifPresent(it ->
        moveHeals.add(
            steps.inject(
                it,
                switch (side) {
                  case LEADER -> DenseTargets::leader;
                  case DEAF_LEADER -> DenseTargets::deafLeader;
                  case FOLLOWERS -> DenseTargets::followers;
                  case OTHER_ROLE -> DenseTargets::otherRole;
                  case ANY, NOBODY -> DenseTargets::any;
                })));
    if (side == Side.OTHER_ROLE) {
      steps.pause(3); // no event tells when that role has noticed
    }
    return type.isPresent() && (side == Side.LEADER || side == Side.DEAF_LEADER);
  }

  private Optional<FaultType> separator() {
    boolean isPartition =
        !faults.isMissing(is(DenseUse.SEPARATE).and(type -> !type.isBetweenNodes()))
            && steps.chance(style.partitions());
    return faults
        .draw(is(DenseUse.SEPARATE).and(type -> type.isBetweenNodes() == isPartition))
        .or(() -> faults.draw(is(DenseUse.SEPARATE)));
  }

  /** Ends nodes and starts them again at once, if such a fault is selected. */
  private void restart(BiFunction<DenseTargets, FaultType, Fault> target) {
    Optional<FaultType> type =
        faults.draw(is(DenseUse.SEPARATE).and(it -> it.family() == Family.KILL));
    type.ifPresent(it -> steps.add(steps.inject(it, target)));
  }

  private void awaitNextMove(boolean losesLeader) {
    if (losesLeader && view.events().containsKey(Kind.VOTE) && steps.chance(style.restarts() / 2)) {
      restartAfter(Kind.VOTE);
    }
    if (losesLeader) {
      steps.awaitElection();
    }
    if (view.events().containsKey(Kind.LOG_LINE) && steps.chance(style.restarts())) {
      restartAfter(Kind.LOG_LINE);
    }
    // Otherwise the next move follows the election, or the return of the nodes.
    if (losesLeader ? steps.draw().flip() : !steps.chance(RARELY)) {
      steps.await(Kind.WRITE, Purpose.TRIGGER);
    }
    if (steps.chance(style.pauses())) {
      steps.work(losesLeader ? 1 : 3);
    }
  }

  private void restartAfter(Kind event) {
    steps.await(event, Purpose.TRIGGER);
    restart((now, type) -> now.nodeOf(event, type));
  }

  private List<RoundStep> finish() {
    steps.addAll(moveHeals);
    steps.addAll(roundHeals);
    return steps.finish();
  }

  static Predicate<FaultType> is(DenseUse use) {
    return type -> type.denseUse() == use;
  }

  private static boolean isPause(FaultType type) {
    return type.family() == Family.PAUSE;
  }
}

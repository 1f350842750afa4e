package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.DAMAGE;
import static minos.fault.schedule.DenseFaults.PARTITION;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ClockSetting;
import minos.cluster.StoreEvent;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.NodeChange;

/**
 * Draws the rounds that create or await a weak moment of the store, and then strike it. A correct
 * store survives each.
 */
record AimedRound(DenseTargets targets, RoundBuilder steps) {
  /** A slow call lets the other threads of a server acknowledge what it has yet to store. */
  private static final int HOLD_MILLIS = 50;

  private static final int AT_CALL_PERCENT = 75;
  private static final String NEXT_CALL = CallPoint.NUMBERED_KIND_PREFIX + 1;

  boolean canStrikeHolder(Predicate<FaultType> strike) {
    return steps.has(strike) && (targets.followers().isEmpty() || canPartition());
  }

  boolean canDamageHolder() {
    return steps.faults().hasTypeMatching(DAMAGE);
  }

  boolean canPartition() {
    return targets.followers().size() > 1 && steps.has(PARTITION);
  }

  /**
   * Awaits a write that no majority has synced. The nodes that have synced it are cut off, and the
   * others lose power.
   */
  List<RoundStep> takeAwayCopies() {
    return onBareMajority(
        AimedRound::holders,
        () -> {
          steps.await(StoreEvent.Kind.UNSYNCED_WRITE, RoundStep.Purpose.WEAK_MOMENT);
          // An ordinary power loss takes so long that the sync of the next write may save this one.
          return steps.has(BuiltInFaultType.POWER_LOSS_AT_CALL::equals)
                  && steps.percentChance(AT_CALL_PERCENT)
              ? atCall(NEXT_CALL, CallPoint.Action.POWER_LOSS, AimedRound::lateNode)
              : steps.injectOn(FaultType::losesPowerImmediately, AimedRound::othersThanHolders);
        });
  }

  /**
   * A rare skipped sync is made up for within milliseconds, so only a fault that waits at the next
   * write is in time.
   */
  List<RoundStep> losePowerAfterSkippedSync() {
    return onBareMajority(
        AimedRound::leaderSide,
        () -> atCall(CallPoint.REPEATED_WRITE, CallPoint.Action.POWER_LOSS, AimedRound::anyHolder));
  }

  /**
   * Fails a write, lets the node acknowledge it all the same, and restarts the node before a
   * snapshot can repair its files.
   */
  List<RoundStep> failWrite() {
    return onBareMajority(
        AimedRound::leaderSide,
        () -> {
          RoundStep restart =
              atCall(CallPoint.NEXT_WRITE, CallPoint.Action.FAIL, AimedRound::anyHolder);
          steps.sleepUpToMillis(HOLD_MILLIS);
          return restart;
        });
  }

  /**
   * Strikes a node while writes reach only a bare majority. Then that node and those that lag have
   * to serve without the other holders.
   *
   * @param strike adds the fault, and returns the step that heals it
   */
  private List<RoundStep> onBareMajority(
      Function<DenseTargets, List<String>> otherHolders, Supplier<RoundStep> strike) {
    if (targets.followers().isEmpty()) {
      steps.add(strike.get());
      return steps.finish();
    }
    RoundStep laggardHeal = leaveBareMajority();
    RoundStep restart = strike.get();
    RoundStep holderHeal = steps.injectOn(PARTITION, otherHolders);
    steps.add(restart);
    steps.add(laggardHeal);
    healAfterReads(holderHeal);
    return steps.finish();
  }

  /**
   * With writes on a bare majority, damages a file of one holder, cuts off the others, and lets the
   * nodes without those writes return. Without partitions, only the damage remains.
   */
  List<RoundStep> damageHolder() {
    List<RoundStep> laggardHeals = new ArrayList<>();
    List<RoundStep> laterHeals = new ArrayList<>();
    if (canPartition()) {
      laggardHeals.add(leaveBareMajority());
      steps.add(new RoundStep.RunLoad(/* electionTimes= */ 1));
      laterHeals.add(steps.inject(PARTITION, DenseTargets::leaderInLargestMinority));
    }
    laterHeals.add(
        steps.inject(steps.faults().draw(DAMAGE).orElseThrow(), DenseTargets::onConnectedNodes));
    steps.addAll(laggardHeals);
    // A correct node refuses to start, so this is no sample of an election.
    steps.waitElectionTimes(2);
    steps.addAll(laterHeals);
    return steps.finish();
  }

  /**
   * Cuts off a node that answers reads on its own, and sets its clock back, so that its lease seems
   * to last.
   */
  List<RoundStep> cutOffLocalReader() {
    steps.await(StoreEvent.Kind.LOCAL_READ, RoundStep.Purpose.WEAK_MOMENT);
    Optional<RoundStep> clockHeal =
        steps.has(BuiltInFaultType.CLOCK_JUMP::equals)
            ? Optional.of(
                steps.inject(BuiltInFaultType.CLOCK_JUMP::equals, AimedRound::setClockBack))
            : Optional.empty();
    healAfterReads(steps.injectOn(PARTITION, now -> List.of(localReader(now))));
    clockHeal.ifPresent(steps::add);
    return steps.finish();
  }

  private RoundStep leaveBareMajority() {
    RoundStep heal = steps.inject(PARTITION, DenseTargets::followers);
    steps.await(StoreEvent.Kind.WRITE, RoundStep.Purpose.MAJORITY);
    return heal;
  }

  private void healAfterReads(RoundStep heal) {
    steps.await(StoreEvent.Kind.WRITE, RoundStep.Purpose.MAJORITY);
    steps.add(new RoundStep.RunLoad(/* electionTimes= */ 0.5));
    steps.add(heal);
  }

  /** The nodes that had synced the latest unsynced write; without any, the leader. */
  private static List<String> holders(DenseTargets now) {
    StoreView.SeenEvent write = now.view().events().get(StoreEvent.Kind.UNSYNCED_WRITE);
    return write == null || write.holders().isEmpty() ? List.of(now.leader()) : write.holders();
  }

  private static List<String> othersThanHolders(DenseTargets now) {
    List<String> others = new ArrayList<>(now.roles().mainRole().nodes());
    others.removeAll(holders(now));
    others.removeAll(now.view().isolatedNodes());
    return others.isEmpty() ? List.of(now.leader()) : others;
  }

  private static String lateNode(DenseTargets now) {
    return now.view()
        .nodeOf(StoreEvent.Kind.UNSYNCED_WRITE)
        .orElse(othersThanHolders(now).getFirst());
  }

  /** A connected follower, or the only node. */
  private static String anyHolder(DenseTargets now) {
    return now.followers().stream().findFirst().orElseGet(now::leader);
  }

  /** The leader with the largest minority of nodes that no fault affects. */
  private static List<String> leaderSide(DenseTargets now) {
    Set<String> struck =
        now.view().activeFaults().stream()
            .filter(it -> !it.fault().type().isNodePartition())
            .flatMap(it -> it.nodes().stream())
            .collect(Collectors.toSet());
    return Stream.concat(
            Stream.of(now.leader()), now.followers().stream().filter(it -> !struck.contains(it)))
        .limit(now.minoritySize())
        .toList();
  }

  private RoundStep atCall(
      String kind, CallPoint.Action action, Function<DenseTargets, String> node) {
    FaultType wanted =
        action == CallPoint.Action.FAIL
            ? BuiltInFaultType.ERROR_AT_CALL
            : BuiltInFaultType.POWER_LOSS_AT_CALL;
    CallPoint point =
        new CallPoint(kind, /* isAfterCall= */ false, HOLD_MILLIS, action, CallPoint.Timing.NOW);
    return steps.inject(
        wanted::equals,
        (now, type) -> RoundBuilder.changing(type, node.apply(now), new NodeChange.AtCall(point)));
  }

  static Fault setClockBack(DenseTargets now, FaultType type) {
    long failoverMillis = Duration.ofNanos(now.view().failoverNanos()).toMillis();
    return RoundBuilder.changing(
        type,
        localReader(now),
        new NodeChange.Clock(
            now.view().bounds().limit(new ClockSetting.Jump(-2 * failoverMillis))));
  }

  private static String localReader(DenseTargets now) {
    return now.view().nodeOf(StoreEvent.Kind.LOCAL_READ).orElseGet(now::leader);
  }
}

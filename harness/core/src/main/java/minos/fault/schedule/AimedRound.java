package minos.fault.schedule;

import static minos.fault.schedule.DenseFaults.DAMAGE;
import static minos.fault.schedule.DenseFaults.PARTITION;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ClockSetting;
import minos.cluster.ErrorPath;
import minos.cluster.StoreEvent;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NodeChange;

/**
 * Draws the rounds that create or await a weak moment of the store, and then strike it. A correct
 * store survives each.
 */
record AimedRound(DenseTargets targets, RoundBuilder steps) {
  /** A slow call lets the other threads of a server acknowledge what it has yet to store. */
  static final int HOLD_MILLIS = 50;

  private static final int RESTART_FAILOVERS = 3;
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
        DenseTargets::followers,
        AimedRound::holders,
        () -> {
          steps.await(StoreEvent.Kind.UNSYNCED_WRITE, RoundStep.Purpose.WEAK_MOMENT);
          // An ordinary power loss takes so long that the sync of the next write may save this one.
          return steps.has(BuiltInFaultType.POWER_LOSS_AT_CALL::equals)
                  && steps.percentChance(AT_CALL_PERCENT)
              ? losePowerAtNextCall()
              : steps.injectOn(FaultType::losesPowerImmediately, AimedRound::othersThanHolders);
        });
  }

  /** See {@link #onBareMajority}; the node to strike is given. */
  List<RoundStep> onBareMajorityWith(String node, Supplier<RoundStep> strike) {
    List<String> others =
        Stream.concat(Stream.of(targets.leader()), targets.followers().stream())
            .filter(it -> !it.equals(node))
            .toList();
    List<String> laggards = others.reversed().subList(0, targets.minoritySize());
    return onBareMajority(
        (now, type) -> now.onNodes(type, laggards),
        now -> others.subList(0, targets.minoritySize()),
        strike);
  }

  /**
   * Strikes a node while writes reach only a bare majority. Then that node and those that lag have
   * to serve without the other holders.
   *
   * @param strike adds the fault, and returns the step that heals it
   */
  private List<RoundStep> onBareMajority(
      BiFunction<DenseTargets, FaultType, Fault> cutOffLaggards,
      Function<DenseTargets, List<String>> otherHolders,
      Supplier<RoundStep> strike) {
    if (targets.followers().isEmpty()) {
      steps.add(strike.get());
      return steps.finish();
    }
    RoundStep laggardHeal = leaveBareMajority(cutOffLaggards);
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
      laggardHeals.add(leaveBareMajority(DenseTargets::followers));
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

  boolean canRestartInThePast() {
    return steps.has(BuiltInFaultType.CLOCK_JUMP::equals)
        && steps.has(BuiltInFaultType.KILL::equals);
  }

  /**
   * Restarts all nodes with a clock that is behind the time of their last writes. A store that
   * orders changes by time must remember the latest one across that.
   */
  List<RoundStep> restartInThePast() {
    Map<String, NodeChange> jumps = new TreeMap<>();
    // Longer than any restart that is not a failure.
    long millis = RESTART_FAILOVERS * Duration.ofNanos(targets.view().failoverNanos()).toMillis();
    ClockSetting jump = targets.view().bounds().limit(new ClockSetting.Jump(-millis));
    List<String> nodes = targets.roles().mainRole().nodes();
    nodes.forEach(node -> jumps.put(node, new NodeChange.Clock(jump)));
    RoundStep clockHeal =
        steps.inject(
            BuiltInFaultType.CLOCK_JUMP::equals,
            (now, type) ->
                new Fault.Resolved(Fault.onNodes(type, nodes), new FaultValue.Changes(jumps)));
    steps.add(steps.inject(BuiltInFaultType.KILL::equals, nodes));
    steps.await(StoreEvent.Kind.WRITE, RoundStep.Purpose.MAJORITY);
    // Only an overwrite of a key from before the restart can show the bug.
    steps.add(new RoundStep.RunLoad(/* electionTimes= */ 2));
    steps.add(clockHeal);
    return steps.finish();
  }

  private RoundStep leaveBareMajority(BiFunction<DenseTargets, FaultType, Fault> cutOffLaggards) {
    RoundStep heal = steps.inject(PARTITION, cutOffLaggards);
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

  private RoundStep losePowerAtNextCall() {
    CallPoint point = ErrorPath.Answer.POWER_LOSS.at(NEXT_CALL, HOLD_MILLIS, CallPoint.Timing.NOW);
    return steps.inject(
        BuiltInFaultType.POWER_LOSS_AT_CALL::equals,
        (now, type) -> RoundBuilder.changing(type, lateNode(now), new NodeChange.AtCall(point)));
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

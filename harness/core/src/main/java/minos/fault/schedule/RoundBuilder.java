package minos.fault.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import minos.cluster.CallPoint;
import minos.cluster.StoreEvent.Kind;
import minos.fault.BuiltInFaultType;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.fault.schedule.RoundStep.Purpose;
import minos.generate.Seed;

/**
 * Collects the steps of one round of the dense schedule (short, overlapping faults at the store's
 * pace), and makes its random draws. Methods such as {@code await} only add a step, and do not
 * block. An election time is how long the store takes to elect a leader.
 */
final class RoundBuilder {
  /** The time to set up an armed fault, which awaits its system call as the schedule goes on. */
  private static final long ARMING_NANOS = 10_000_000;

  private static final long SNAPSHOT_LAG_NANOS_MIN = 500_000_000;
  private static final long SNAPSHOT_LAG_NANOS_MAX = 8_000_000_000L;

  private final DenseFaults faults;
  private final DenseTargets targets;
  private final int faultsBefore;
  private final List<RoundStep> steps = new ArrayList<>();
  private final List<FaultType> injectedTypes = new ArrayList<>();
  private Seed seed;

  /**
   * @param faultsBefore number of faults in earlier rounds
   */
  RoundBuilder(DenseFaults faults, DenseTargets targets, int faultsBefore, Seed seed) {
    this.faults = faults;
    this.targets = targets;
    this.faultsBefore = faultsBefore;
    this.seed = seed;
  }

  /** The types for all roles; {@link #has} and {@link #draw} know only those for the main role. */
  DenseFaults faults() {
    return faults;
  }

  /** The type of each fault so far. */
  List<FaultType> injectedTypes() {
    return injectedTypes;
  }

  void add(RoundStep step) {
    steps.add(step);
  }

  void addAll(List<RoundStep> more) {
    steps.addAll(more);
  }

  /** Whether a matching type is selected for the main role. */
  boolean has(Predicate<FaultType> filter) {
    return faults.hasTypeMatching(filter.and(targets::isSelectedForMainRole));
  }

  boolean hasUntested(Predicate<FaultType> filter) {
    return faults.hasUntested(filter.and(targets::isSelectedForMainRole));
  }

  FaultType draw(Predicate<FaultType> filter) {
    return faults.draw(filter.and(targets::isSelectedForMainRole)).orElseThrow();
  }

  RoundStep inject(Predicate<FaultType> filter, List<String> nodes) {
    return inject(filter, (now, type) -> now.onNodes(type, nodes));
  }

  /** The nodes are chosen when the fault begins. */
  RoundStep injectOn(Predicate<FaultType> filter, Function<DenseTargets, List<String>> nodes) {
    return inject(filter, (now, type) -> now.onNodes(type, nodes.apply(now)));
  }

  RoundStep inject(Predicate<FaultType> filter, BiFunction<DenseTargets, FaultType, Fault> target) {
    return inject(draw(filter), target);
  }

  /** Adds a fault, and returns the step that heals it. */
  RoundStep inject(FaultType type, BiFunction<DenseTargets, FaultType, Fault> chooseTarget) {
    Seed faultSeed = nextSeed();
    return inject(
        type,
        /* isAwaited= */ true,
        (view, electionNanos) -> chooseTarget.apply(targets.withView(view, faultSeed), type));
  }

  /** Adds a fault that depends on the election time; see {@link RoundStep.Inject}. */
  RoundStep inject(FaultType type, boolean isAwaited, BiFunction<StoreView, Long, Fault> factory) {
    // If the previous step heals a fault, let the resulting restart or heal event trigger this one.
    if (!steps.isEmpty() && steps.getLast() instanceof RoundStep.Perform heal) {
      await(healsFamily(heal, Family.KILL) ? Kind.RESTART : Kind.HEAL, Purpose.TRIGGER);
    }
    steps.add(new RoundStep.Inject(factory, isAwaited));
    injectedTypes.add(type);
    long faultNumber = faultsBefore + (long) injectedTypes.size();
    return new RoundStep.Perform(new FaultAction.Heal(type.family(), OptionalLong.of(faultNumber)));
  }

  /** Delays all packets by a fraction of the election time, and returns the step that heals it. */
  RoundStep delayAllPackets(FaultType type) {
    Seed faultSeed = nextSeed();
    return inject(
        type,
        /* isAwaited= */ true,
        (view, electionNanos) ->
            targets.withView(view, faultSeed).delayPackets(type, electionNanos));
  }

  /** Adds a fault at a system call of a node, and returns the step that heals it. */
  RoundStep injectAtSyscall(FaultType type, String node, CallPoint.Timing when) {
    return injectAtSyscall(type, node, drawCallPoint(type).withTiming(when));
  }

  RoundStep injectAtSyscall(FaultType type, String node, CallPoint point) {
    Fault fault = changing(type, node, new NodeChange.AtCall(point));
    RoundStep heal =
        inject(type, /* isAwaited= */ !fault.isArmed(), (view, electionNanos) -> fault);
    if (fault.isArmed()) {
      steps.add(new RoundStep.Sleep(ARMING_NANOS));
    }
    return heal;
  }

  /**
   * Holds a thread of a node at a system call for this long, and returns the step that releases it.
   */
  RoundStep stallAtSyscall(String node, long nanos, CallPoint.Timing when) {
    FaultType type = BuiltInFaultType.STALL_AT_CALL;
    return injectAtSyscall(
        type, node, drawCallPoint(type).withHoldMillis(nanos / 1_000_000).withTiming(when));
  }

  static Fault changing(FaultType type, String node, NodeChange change) {
    return new Fault.Resolved(
        Fault.onNodes(type, List.of(node)), new FaultValue.Changes(Map.of(node, change)));
  }

  private CallPoint drawCallPoint(FaultType type) {
    return ((NodeChange.AtCall) type.drawChange(nextSeed())).point();
  }

  static boolean healsFamily(RoundStep heal, Family family) {
    return heal instanceof RoundStep.Perform step && step.action().family() == family;
  }

  void await(Kind event, Purpose purpose) {
    steps.add(new RoundStep.Await(event, purpose));
  }

  /** Waits for a new leader or, if no leader is known, for a successful write. */
  void awaitElection() {
    await(targets.view().leader().isPresent() ? Kind.LEADER : Kind.WRITE, Purpose.ELECTION);
  }

  void waitElectionTimes(double electionTimes) {
    steps.add(new RoundStep.WaitElectionTimes(electionTimes, /* minFaultAgeNanos= */ 0));
  }

  void runLoadForAtMostElectionTimes(double electionTimesMax) {
    steps.add(new RoundStep.RunLoad(nextSeed().uniform() * electionTimesMax));
  }

  /** Sleeps for a log-uniform time of at least 5 ms, since the store's speed is unknown. */
  void sleepUpToMillis(int millisMax) {
    double millisMin = 5;
    double millis = millisMin * Math.pow(millisMax / millisMin, nextSeed().uniform());
    steps.add(new RoundStep.Sleep((long) (millis * 1e6)));
  }

  /**
   * Keeps isolated nodes away for so long that they may need a snapshot. A store that is slow to
   * fail over is usually slow to trim its log, too.
   */
  void sleepUntilLogIsTrimmed() {
    long nanosMax =
        Math.clamp(
            targets.view().failoverNanos(), 2 * SNAPSHOT_LAG_NANOS_MIN, SNAPSHOT_LAG_NANOS_MAX);
    steps.add(new RoundStep.Sleep(nextSeed().between(SNAPSHOT_LAG_NANOS_MIN, nanosMax)));
  }

  /**
   * Returns the round's steps. Appends waits, so that clients can read back their writes once all
   * faults are healed.
   */
  List<RoundStep> finish() {
    awaitRecovery();
    return collected();
  }

  List<RoundStep> collected() {
    return List.copyOf(steps);
  }

  void awaitRecovery() {
    await(Kind.WRITE, Purpose.RECOVERY);
    runLoadForAtMostElectionTimes(1);
    // A node that was still rejoining may have blocked the store.
    await(Kind.WRITE, Purpose.RECOVERY);
  }

  boolean percentChance(int percent) {
    return nextSeed().below(100) < percent;
  }

  Seed nextSeed() {
    seed = seed.child("next");
    return seed;
  }
}

package minos.fault.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import minos.cluster.CallPoint;
import minos.cluster.StoreEvent.Kind;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.FaultValue;
import minos.fault.NodeChange;
import minos.fault.schedule.RoundStep.Purpose;
import minos.generate.Seed;

/** Collects the steps of one round of the dense schedule, and makes its random draws. */
final class RoundBuilder {
  private final DenseTargets targets;
  private final int faultsBefore;
  private final List<RoundStep> steps = new ArrayList<>();
  private final List<FaultType> used = new ArrayList<>();
  private Seed seed;

  /**
   * @param faultsBefore number of faults in earlier rounds
   */
  RoundBuilder(DenseTargets targets, int faultsBefore, Seed seed) {
    this.targets = targets;
    this.faultsBefore = faultsBefore;
    this.seed = seed;
  }

  /** The type of each fault so far. */
  List<FaultType> used() {
    return used;
  }

  void add(RoundStep step) {
    steps.add(step);
  }

  void addAll(List<RoundStep> more) {
    steps.addAll(more);
  }

  /** Adds a fault, and returns the step that heals it. */
  RoundStep inject(FaultType type, BiFunction<DenseTargets, FaultType, Fault> target) {
    Seed own = draw();
    return inject(
        type,
        new RoundStep.Inject((now, election) -> target.apply(targets.at(now, own), type), true));
  }

  RoundStep inject(FaultType type, RoundStep.Inject step) {
    if (!steps.isEmpty() && steps.getLast() instanceof RoundStep.Perform heal) {
      await(heals(heal, Family.KILL) ? Kind.RESTART : Kind.HEAL, Purpose.TRIGGER);
    }
    steps.add(step);
    used.add(type);
    return new RoundStep.Perform(
        new FaultAction.Heal(type.family(), OptionalLong.of(faultsBefore + (long) used.size())),
        true,
        false);
  }

  /** Adds a fault at a system call of a node, and returns the step that heals it. */
  RoundStep injectAtCall(FaultType type, String node, CallPoint.When when) {
    CallPoint point = ((NodeChange.AtCall) type.drawChange(draw())).point().with(when);
    Fault fault =
        new Fault.Resolved(
            Fault.on(type, List.of(node)),
            new FaultValue.Changes(Map.of(node, new NodeChange.AtCall(point))));
    return inject(type, new RoundStep.Inject((now, election) -> fault, !fault.isArmed()));
  }

  static boolean heals(RoundStep heal, Family family) {
    return heal instanceof RoundStep.Perform step && step.action().family() == family;
  }

  void await(Kind event, Purpose purpose) {
    steps.add(new RoundStep.Await(event, purpose));
  }

  void awaitElection() {
    await(targets.view().leader().isPresent() ? Kind.LEADER : Kind.WRITE, Purpose.ELECTION);
  }

  void pause(double electionsMax) {
    steps.add(new RoundStep.Pause(draw().uniform() * electionsMax, 0));
  }

  void work(double electionsMax) {
    steps.add(new RoundStep.Work(draw().uniform() * electionsMax));
  }

  /**
   * Nobody knows how long the store needs, so each order of magnitude from 5 ms on is as likely.
   */
  void sleepBriefly(int millisMax) {
    double millis = 5 * Math.pow(millisMax / 5.0, draw().uniform());
    steps.add(new RoundStep.Sleep((long) (millis * 1e6)));
  }

  /** Gives clients the time to read what has become of their changes, once all is healed. */
  List<RoundStep> finish() {
    await(Kind.WRITE, Purpose.RECOVERY);
    work(1);
    return List.copyOf(steps);
  }

  boolean chance(int percent) {
    return draw().below(100) < percent;
  }

  Seed draw() {
    seed = seed.child("next");
    return seed;
  }
}

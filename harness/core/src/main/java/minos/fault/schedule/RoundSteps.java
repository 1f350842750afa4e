package minos.fault.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import minos.cluster.StoreEvent.Kind;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.FaultType;
import minos.fault.schedule.DenseStep.Purpose;
import minos.generate.Seed;

/** Collects the steps of one round of the dense schedule, and makes its random draws. */
final class RoundSteps {
  private final DenseTargets targets;
  private final int faultsBefore;
  private final List<DenseStep> steps = new ArrayList<>();
  private final List<FaultType> used = new ArrayList<>();
  private Seed seed;

  /**
   * @param faultsBefore number of faults in earlier rounds
   */
  RoundSteps(DenseTargets targets, int faultsBefore, Seed seed) {
    this.targets = targets;
    this.faultsBefore = faultsBefore;
    this.seed = seed;
  }

  /** The type of each fault so far. */
  List<FaultType> used() {
    return used;
  }

  void add(DenseStep step) {
    steps.add(step);
  }

  void addAll(List<DenseStep> more) {
    steps.addAll(more);
  }

  /** Adds a fault, and returns the step that heals it. */
  DenseStep inject(FaultType type, BiFunction<DenseTargets, FaultType, Fault> target) {
    Seed own = draw();
    return inject(
        type,
        new DenseStep.Inject((now, election) -> target.apply(targets.at(now, own), type), true));
  }

  DenseStep inject(FaultType type, DenseStep.Inject step) {
    if (!steps.isEmpty() && steps.getLast() instanceof DenseStep.Heal(FaultAction.Heal last)) {
      await(last.family() == Family.KILL ? Kind.RESTART : Kind.HEAL, Purpose.TRIGGER);
    }
    steps.add(step);
    used.add(type);
    return new DenseStep.Heal(
        new FaultAction.Heal(type.family(), OptionalLong.of(faultsBefore + (long) used.size())));
  }

  void await(Kind event, Purpose purpose) {
    steps.add(new DenseStep.Await(event, purpose));
  }

  void awaitElection() {
    await(targets.view().leader().isPresent() ? Kind.LEADER : Kind.WRITE, Purpose.ELECTION);
  }

  void pause(double electionsMax) {
    steps.add(new DenseStep.Pause(draw().uniform() * electionsMax, 0));
  }

  /** Gives clients the time to read what has become of their changes, once all is healed. */
  List<DenseStep> finish() {
    await(Kind.WRITE, Purpose.RECOVERY);
    pause(1);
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

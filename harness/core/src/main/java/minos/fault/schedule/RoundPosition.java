package minos.fault.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.cluster.StoreEvent;
import minos.fault.FaultTrigger;

/**
 * The progress of a {@link RoundSchedule} in its current round. A round is a list of steps; each is
 * a wait or an action (an injection or healing).
 *
 * @param remainingSteps the remaining steps, the current one first
 * @param stepStartNanos when the current step was reached; empty while the previous step runs
 * @param lastActionNanos when the latest action began
 * @param awaitsAction whether the schedule is waiting for that action to complete
 * @param nanosSpentInActions the total time spent waiting for actions
 * @param trigger the event that ended the previous step
 */
record RoundPosition(
    List<RoundStep> remainingSteps,
    OptionalLong stepStartNanos,
    long lastActionNanos,
    boolean awaitsAction,
    long nanosSpentInActions,
    Optional<FaultTrigger> trigger) {
  static RoundPosition atStartOf(List<RoundStep> steps) {
    return new RoundPosition(
        steps,
        /* stepStartNanos= */ OptionalLong.empty(),
        /* lastActionNanos= */ 0,
        /* awaitsAction= */ false,
        /* nanosSpentInActions= */ 0,
        /* trigger= */ Optional.empty());
  }

  RoundPosition startStepAt(long nanos) {
    long waitedNanos = awaitsAction ? nanos - lastActionNanos : 0;
    return new RoundPosition(
        remainingSteps,
        OptionalLong.of(nanos),
        lastActionNanos,
        /* awaitsAction= */ false,
        nanosSpentInActions + waitedNanos,
        trigger);
  }

  /** A step that ends at this time, however long the actions before it have taken. */
  RoundStep waitUntil(long nanos) {
    return new RoundStep.WaitUntil(nanos - nanosSpentInActions);
  }

  RoundPosition withSteps(List<RoundStep> newSteps) {
    return before(newSteps, trigger);
  }

  private RoundPosition before(List<RoundStep> steps, Optional<FaultTrigger> event) {
    return new RoundPosition(
        steps,
        /* stepStartNanos= */ OptionalLong.empty(),
        lastActionNanos,
        /* awaitsAction= */ false,
        nanosSpentInActions,
        event);
  }

  RoundPosition withCurrentStep(RoundStep step) {
    return withSteps(Stream.concat(Stream.of(step), laterSteps().stream()).toList());
  }

  /**
   * Ends the current wait, heals all active faults, and awaits the store's recovery. Then the round
   * continues.
   */
  RoundPosition withActiveFaultsHealedFirst() {
    List<RoundStep> heals =
        laterSteps().stream().filter(step -> healedFaultNumber(step).isPresent()).toList();
    long futureFaultCount =
        laterSteps().stream().filter(RoundStep.Inject.class::isInstance).count();
    // Each remaining heal is for an active or a future fault. Faults are numbered in order of
    // injection, so the active ones have the lowest numbers.
    List<RoundStep> activeHeals =
        heals.stream()
            .sorted(Comparator.comparingLong(step -> healedFaultNumber(step).getAsLong()))
            .limit(heals.size() - futureFaultCount)
            .toList();
    List<RoundStep> reordered = new ArrayList<>(activeHeals);
    reordered.add(new RoundStep.Await(StoreEvent.Kind.WRITE, RoundStep.Purpose.RECOVERY));
    laterSteps().stream().filter(step -> !activeHeals.contains(step)).forEach(reordered::add);
    return withSteps(reordered);
  }

  private static OptionalLong healedFaultNumber(RoundStep step) {
    return step instanceof RoundStep.Perform perform
            && perform.action() instanceof FaultAction.Heal heal
        ? heal.faultNumber()
        : OptionalLong.empty();
  }

  RoundPosition afterWait(Optional<FaultTrigger> event) {
    return before(laterSteps(), event);
  }

  RoundPosition afterAction(long nanos, boolean isAwaited) {
    return new RoundPosition(
        laterSteps(),
        OptionalLong.empty(),
        nanos,
        isAwaited,
        nanosSpentInActions,
        Optional.empty());
  }

  private List<RoundStep> laterSteps() {
    return remainingSteps.subList(1, remainingSteps.size());
  }
}

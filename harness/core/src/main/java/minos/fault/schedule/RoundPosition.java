package minos.fault.schedule;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import minos.fault.FaultTrigger;

/**
 * How far a {@link RoundSchedule} has come in its current round.
 *
 * @param steps the remaining steps
 * @param reachedNanos when the first of them was reached; empty while the previous step is running
 * @param actedNanos when the latest injection or healing began
 * @param isActing whether the schedule is waiting for that action to complete
 * @param actionNanos the total time that it has waited for actions
 * @param trigger the event that ended the previous step
 */
record RoundPosition(
    List<RoundStep> steps,
    OptionalLong reachedNanos,
    long actedNanos,
    boolean isActing,
    long actionNanos,
    Optional<FaultTrigger> trigger) {
  static RoundPosition before(List<RoundStep> steps) {
    return new RoundPosition(steps, OptionalLong.empty(), 0, false, 0, Optional.empty());
  }

  RoundPosition reachedAt(long nanos) {
    long waited = isActing ? nanos - actedNanos : 0;
    return new RoundPosition(
        steps, OptionalLong.of(nanos), actedNanos, false, actionNanos + waited, trigger);
  }

  RoundPosition withSteps(List<RoundStep> others) {
    return new RoundPosition(others, OptionalLong.empty(), actedNanos, false, actionNanos, trigger);
  }

  RoundPosition replacingStep(RoundStep step) {
    return withSteps(Stream.concat(Stream.of(step), laterSteps().stream()).toList());
  }

  RoundPosition afterWait(Optional<FaultTrigger> event) {
    return new RoundPosition(
        laterSteps(), OptionalLong.empty(), actedNanos, false, actionNanos, event);
  }

  RoundPosition afterAction(long nanos, boolean isAwaited) {
    return new RoundPosition(
        laterSteps(), OptionalLong.empty(), nanos, isAwaited, actionNanos, Optional.empty());
  }

  private List<RoundStep> laterSteps() {
    return steps.subList(1, steps.size());
  }
}

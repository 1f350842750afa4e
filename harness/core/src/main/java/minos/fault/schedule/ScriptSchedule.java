package minos.fault.schedule;

import java.util.List;
import java.util.Optional;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultTrigger;

/**
 * Performs the steps of a script in their order; one that is late begins at once. A fault with a
 * trigger waits for its event, and all later steps move with it.
 */
record ScriptSchedule(List<Step> steps, boolean isReactive, long shiftNanos, StoreView view)
    implements FaultSchedule {
  /** How much later than in the script an event may come; then the fault begins without it. */
  private static final long PATIENCE_NANOS = 3_000_000_000L;

  ScriptSchedule(List<Step> steps) {
    this(steps, steps.stream().anyMatch(step -> trigger(step).isPresent()), 0, StoreView.NOTHING);
  }

  private static Optional<FaultTrigger> trigger(Step step) {
    return step.action() instanceof FaultAction.Inject inject ? inject.trigger() : Optional.empty();
  }

  @Override
  public FaultSchedule seeing(StoreView latest) {
    return new ScriptSchedule(steps, isReactive, shiftNanos, latest);
  }

  @Override
  public boolean hasFaultsToCome() {
    return isReactive && !steps.isEmpty();
  }

  @Override
  public Next next(long nanos) {
    if (steps.isEmpty()) {
      return new Next.Done();
    }
    Step step = steps.getFirst();
    long due = step.nanos() + shiftNanos;
    if (!(step.action() instanceof FaultAction.Inject(Fault fault, Optional<FaultTrigger> trigger))
        || trigger.isEmpty()) {
      return nanos < due ? new Next.Wait(due, this) : step.begin(false, rest(shiftNanos));
    }
    StoreEvent.Kind event = trigger.get().event();
    long from = due - trigger.get().waitedNanos();
    if (nanos < from) {
      return new Next.Wait(from, this);
    }
    boolean hasCome = view.hasSeen(event, from);
    long limit = due + trigger.get().waitedNanos() + PATIENCE_NANOS;
    if (!hasCome && nanos < limit) {
      return new Next.Await(event, limit, this);
    }
    Optional<FaultTrigger> followed =
        Optional.of(new FaultTrigger(event, nanos - from)).filter(any -> hasCome);
    return new Next.Begin(
        new FaultAction.Inject(fault, followed), false, false, rest(nanos - step.nanos()));
  }

  private FaultSchedule rest(long shift) {
    return new ScriptSchedule(steps.subList(1, steps.size()), isReactive, shift, view);
  }
}

package minos.fault.schedule;

import java.util.List;
import java.util.Optional;
import minos.cluster.StoreEvent;
import minos.fault.FaultTrigger;
import minos.model.Next;

/**
 * Performs one round of faults after the other, and draws each when the previous one is over. It
 * runs every {@link SchedulePattern}.
 */
record RoundSchedule(Rounds rounds, ElectionTime election, RoundPosition position, StoreView view)
    implements FaultSchedule {
  private static final long POLL_NANOS = 50_000_000;

  /** Creates a schedule whose rounds go by the clock. */
  static FaultSchedule of(Rounds rounds) {
    return of(rounds, ElectionTime.of(Optional.empty()), List.of());
  }

  static FaultSchedule of(Rounds rounds, ElectionTime election, List<RoundStep> firstSteps) {
    return new RoundSchedule(rounds, election, RoundPosition.before(firstSteps), StoreView.NOTHING);
  }

  @Override
  public boolean isReactive() {
    return rounds.isReactive();
  }

  @Override
  public FaultSchedule seeing(StoreView latest) {
    return new RoundSchedule(rounds, election, position, latest);
  }

  @Override
  public boolean hasFaultsToCome() {
    return rounds.hasFaultsToCome(view, position);
  }

  @Override
  public Next next(long nanos) {
    if (position.reachedNanos().isEmpty()) {
      return at(position.reachedAt(nanos)).next(nanos);
    }
    if (position.steps().isEmpty()) {
      return rounds
          .draw(view, position, nanos)
          .map(round ->
              new RoundSchedule(round.rest(), election, position.withSteps(round.steps()), view)
                  .next(nanos))
          .orElseGet(Next.Done::new);
    }
    long reached = position.reachedNanos().getAsLong();
    long electionNanos = election.nanos(view.takeoverNanos());
    StoreWaits waits = new StoreWaits(view, election, reached);
    return switch (position.steps().getFirst()) {
      case RoundStep.Await await -> await(await, waits, nanos);
      case RoundStep.AwaitArmedFault() ->
          waitUntil(Math.min(waits.armedFaultDeadline(), nanos + POLL_NANOS), nanos);
      case RoundStep.Pause(double elections, long age) ->
          waitUntil(
              Math.max(reached + (long) (elections * electionNanos), position.actedNanos() + age),
              nanos);
      case RoundStep.Work(double elections) ->
          waitUntil(reached + (long) (elections * waits.workNanos()), nanos);
      case RoundStep.Sleep(long length) -> waitUntil(reached + length, nanos);
      case RoundStep.Until(long time) -> waitUntil(time + position.actionNanos(), nanos);
      case RoundStep.Inject(var fault, boolean awaited) ->
          begin(
              new RoundStep.Perform(
                  new FaultAction.Inject(fault.apply(view, electionNanos), position.trigger()),
                  awaited,
                  false),
              nanos);
      case RoundStep.Perform step -> begin(step, nanos);
    };
  }

  private Next waitUntil(long end, long nanos) {
    return nanos < end
        ? new Next.Wait(end, this)
        : at(position.afterWait(Optional.empty())).next(nanos);
  }

  private Next await(RoundStep.Await await, StoreWaits waits, long nanos) {
    boolean isWrite = await.event() == StoreEvent.Kind.WRITE;
    // Other events may come while a fault is still being injected; writes from before do not count.
    long from = isWrite ? waits.startNanos() : position.actedNanos();
    boolean hasCome =
        isWrite && await.purpose() != RoundStep.Purpose.TRIGGER
            ? view.hasServed(from)
            : view.hasSeen(await.event(), from);
    long deadline = waits.deadline(await);
    if (!hasCome && nanos < deadline) {
      return new Next.Await(await.event(), deadline, this);
    }
    if (hasCome && waits.isSlowRecovery(await, nanos)) {
      return at(position.replacingStep(new RoundStep.Sleep(nanos - waits.startNanos())))
          .next(nanos);
    }
    Optional<FaultTrigger> trigger =
        hasCome ? Optional.of(new FaultTrigger(await.event(), nanos - from)) : Optional.empty();
    ElectionTime measured =
        await.purpose() == RoundStep.Purpose.ELECTION && view.hasMajority()
            ? election.with(nanos - position.actedNanos())
            : election;
    return new RoundSchedule(rounds, measured, position.afterWait(trigger), view).next(nanos);
  }

  private Next begin(RoundStep.Perform step, long nanos) {
    return new Next.Begin(
        step.action(),
        step.awaited(),
        step.mayWait(),
        at(position.afterAction(nanos, step.awaited())));
  }

  private RoundSchedule at(RoundPosition other) {
    return new RoundSchedule(rounds, election, other, view);
  }
}

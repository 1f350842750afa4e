package minos.fault.schedule;

import java.util.List;
import java.util.Optional;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultTrigger;
import minos.model.Next;

/**
 * Runs rounds of faults in sequence, drawing each when the previous round ends. A round is a list
 * of steps: waits, and actions that inject or heal. Named schedules, scripts and scenarios all use
 * it. A parameter {@code nanos} is the current time.
 *
 * @param electionTime how long the store takes to elect a leader; the unit of many waits
 * @param view what the run has observed of the store so far
 */
record RoundSchedule(
    Rounds rounds, ElectionTime electionTime, RoundPosition position, StoreView view)
    implements FaultSchedule {
  private static final long POLL_NANOS = 50_000_000;

  /** Creates a schedule with purely time-based rounds. */
  static FaultSchedule of(Rounds rounds) {
    return of(rounds, ElectionTime.of(/* fixed= */ Optional.empty()), /* firstSteps= */ List.of());
  }

  static FaultSchedule of(Rounds rounds, ElectionTime election, List<RoundStep> firstSteps) {
    return new RoundSchedule(
        rounds, election, RoundPosition.atStartOf(firstSteps), StoreView.EMPTY);
  }

  @Override
  public boolean reactsToStore() {
    return rounds.reactsToStore();
  }

  @Override
  public FaultSchedule withView(StoreView latest) {
    return new RoundSchedule(rounds, electionTime, position, latest);
  }

  @Override
  public boolean hasPendingFaults() {
    return rounds.hasPendingFaults(view, position);
  }

  @Override
  public long shiftNanos() {
    return rounds.shiftNanos();
  }

  @Override
  public Next next(long nanos) {
    if (position.stepStartNanos().isEmpty()) {
      return withPosition(position.startStepAt(nanos)).next(nanos);
    }
    if (position.remainingSteps().isEmpty()) {
      return rounds
          .draw(view, position, nanos)
          .map(round ->
              new RoundSchedule(
                      round.laterRounds(), electionTime, position.withSteps(round.steps()), view)
                  .next(nanos))
          .orElseGet(Next.Done::new);
    }
    long stepStart = position.stepStartNanos().getAsLong();
    long electionNanos = electionTime.estimateNanos(view.failoverNanos());
    StoreWaits waits = new StoreWaits(view, electionTime, stepStart);
    return switch (position.remainingSteps().getFirst()) {
      case RoundStep.Await await -> await(await, waits, nanos);
      case RoundStep.AwaitBetween await -> await(await, nanos);
      case RoundStep.AwaitArmedFault() -> awaitArmedFault(waits, nanos);
      case RoundStep.WaitElectionTimes(double elections, long minFaultAgeNanos) ->
          waitUntil(
              Math.max(
                  stepStart + (long) (elections * electionNanos),
                  position.lastActionNanos() + minFaultAgeNanos),
              nanos);
      case RoundStep.RunLoad(double loadUnits) ->
          waitUntil(stepStart + (long) (loadUnits * waits.runLoadUnitNanos()), nanos);
      case RoundStep.Sleep(long durationNanos) -> waitUntil(stepStart + durationNanos, nanos);
      case RoundStep.WaitUntil(long time) ->
          waitUntil(time + position.nanosSpentInActions(), nanos);
      case RoundStep.Inject(var faultFactory, boolean awaited) -> {
        Fault fault = faultFactory.apply(view, electionNanos);
        yield begin(
            new FaultAction.Inject(fault, position.trigger()),
            awaited,
            /* deferrable= */ false,
            nanos);
      }
      case RoundStep.Perform step -> begin(step.action(), step.awaited(), step.deferrable(), nanos);
    };
  }

  private Next waitUntil(long endNanos, long nanos) {
    return nanos < endNanos
        ? new Next.WaitForTime(endNanos, this)
        : withPosition(position.afterWait(/* event= */ Optional.empty())).next(nanos);
  }

  /**
   * Waits until an armed fault (one that waits for a system call) has fired. That system call
   * becomes the trigger of the next fault, so that a replay waits for it, too.
   */
  private Next awaitArmedFault(StoreWaits waits, long nanos) {
    if (!view.hasSeen(StoreEvent.Kind.ARMED_CALL, position.lastActionNanos())) {
      return waitUntil(Math.min(waits.armedFaultDeadline(), nanos + POLL_NANOS), nanos);
    }
    var trigger = new FaultTrigger(StoreEvent.Kind.ARMED_CALL, nanos - position.lastActionNanos());
    return withPosition(position.afterWait(Optional.of(trigger))).next(nanos);
  }

  private Next await(RoundStep.AwaitBetween await, long nanos) {
    if (await.hasCome().test(view)) {
      var trigger = new FaultTrigger(await.event(), nanos - await.sinceNanos());
      return withPosition(position.afterWait(Optional.of(trigger))).next(nanos);
    }
    return nanos < await.deadlineNanos()
        ? new Next.WaitForEvent(await.event(), await.deadlineNanos(), this)
        : withPosition(position.afterWait(/* event= */ Optional.empty())).next(nanos);
  }

  private Next await(RoundStep.Await await, StoreWaits waits, long nanos) {
    boolean isWrite = await.event() == StoreEvent.Kind.WRITE;
    // Writes count from the start of this step; other events count from the start of the last
    // action.
    long sinceNanos =
        isWrite || await.event() == StoreEvent.Kind.UNSYNCED_WRITE
            ? waits.startNanos()
            : position.lastActionNanos();
    boolean takesAnyAnswer = await.purpose() == RoundStep.Purpose.ANY_ANSWER;
    if (takesAnyAnswer && view.hasSeen(StoreEvent.Kind.FAILED_WRITE, sinceNanos)) {
      return withPosition(position.afterWait(/* event= */ Optional.empty())).next(nanos);
    }
    boolean needsNewlyInvokedWrite =
        isWrite && !takesAnyAnswer && await.purpose() != RoundStep.Purpose.TRIGGER;
    // In virtual time, the election that has triggered an action has the same instant as the
    // action.
    long earliestNanos = await.event() == StoreEvent.Kind.LEADER ? sinceNanos + 1 : sinceNanos;
    boolean occurred =
        needsNewlyInvokedWrite
            ? view.hasSuccessfulWriteSince(sinceNanos)
            : view.hasSeen(await.event(), earliestNanos);
    long deadline = waits.deadline(await);
    if (!occurred && nanos < deadline) {
      long wakeNanos = takesAnyAnswer ? Math.min(deadline, nanos + POLL_NANOS) : deadline;
      return new Next.WaitForEvent(await.event(), wakeNanos, this);
    }
    boolean hasMajorityStalled = !occurred && await.purpose() == RoundStep.Purpose.MAJORITY;
    if (hasMajorityStalled && view.hasConnectedLeader()) {
      // The leader may be stuck. The next faults would replace it and hide that, so heal first.
      return withPosition(position.withActiveFaultsHealedFirst()).next(nanos);
    }
    if (occurred && waits.isSlowSingleServerRecovery(await, nanos)) {
      // Leave the only server up for as long as its recovery took, or it would mostly be down.
      return withPosition(position.withCurrentStep(new RoundStep.Sleep(nanos - waits.startNanos())))
          .next(nanos);
    }
    Optional<FaultTrigger> trigger =
        occurred
            ? Optional.of(new FaultTrigger(await.event(), nanos - sinceNanos))
            : Optional.empty();
    ElectionTime newEstimate =
        await.purpose() == RoundStep.Purpose.ELECTION && view.hasMajority()
            ? electionTime.withSample(nanos - position.lastActionNanos())
            : electionTime;
    return new RoundSchedule(rounds, newEstimate, position.afterWait(trigger), view).next(nanos);
  }

  private Next begin(FaultAction action, boolean awaited, boolean deferrable, long nanos) {
    return new Next.Begin(
        action, awaited, deferrable, withPosition(position.afterAction(nanos, awaited)));
  }

  private RoundSchedule withPosition(RoundPosition newPosition) {
    return new RoundSchedule(rounds, electionTime, newPosition, view);
  }
}

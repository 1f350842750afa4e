package minos.fault.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultTrigger;
import minos.model.Next;

/**
 * Runs a script's steps in order; an overdue step begins at once. A fault with a trigger waits for
 * its event, and all later steps shift with it. A script may repeat; each repetition is a round. A
 * healing waits for what its fault has to bring about, which shifts later steps, too.
 *
 * @param stepsStarted how many steps have begun, across all rounds
 * @param shiftNanos how much later than scripted the next step is due
 * @param mapping renames the script's nodes if the actual leader differs from the scripted one
 */
record ScriptSchedule(
    FaultScript script,
    List<Step> steps,
    int stepsStarted,
    long shiftNanos,
    NodeMapping mapping,
    StoreView view)
    implements FaultSchedule {
  /** How long an event may be overdue before the fault begins without it. */
  private static final long EVENT_GRACE_NANOS = 3_000_000_000L;

  /** How long a fault stays after the late event that it waited for, so that clients see both. */
  private static final long LINGER_NANOS = 200_000_000;

  /** A fault's injection or healing. */
  record Step(long scriptedTimeNanos, FaultScript.Entry entry, FaultAction action) {}

  static FaultSchedule of(FaultScript script) {
    List<FaultScript.Entry> entries = script.entriesByStartTime();
    List<Step> steps = new ArrayList<>();
    for (int index = 0; index < entries.size(); index++) {
      FaultScript.Entry entry = entries.get(index);
      steps.add(
          new Step(
              entry.startNanos(), entry, new FaultAction.Inject(entry.fault(), entry.trigger())));
      if (entry.endNanos().isPresent()) {
        steps.add(new Step(entry.endNanos().getAsLong(), entry, healAction(entries, index)));
      }
    }
    // The sort is stable, so a fault of zero length is still injected before it is healed.
    steps.sort(Comparator.comparingLong(Step::scriptedTimeNanos));

    ScriptSchedule first =
        new ScriptSchedule(
            script,
            steps,
            /* stepsStarted= */ 0,
            /* shiftNanos= */ 0,
            NodeMapping.IDENTITY,
            StoreView.EMPTY);
    return script.repeats() ? new RecoveryWait(first, OptionalLong.empty()) : first;
  }

  /**
   * Heals the fault's whole family, such as all partitions; or only this fault, if another in the
   * family must stay active.
   */
  private static FaultAction healAction(List<FaultScript.Entry> entries, int index) {
    Fault.Family family = entries.get(index).fault().family();
    long end = entries.get(index).endNanos().orElseThrow();
    IntPredicate hasStarted = i -> i < index || entries.get(i).startNanos() < end;
    boolean isLastInFamily =
        IntStream.range(0, entries.size())
            .filter(hasStarted)
            .mapToObj(entries::get)
            .noneMatch(other -> other.fault().family() == family && other.isActiveAt(end));
    long faultNumber = index + 1L;
    return new FaultAction.Heal(
        family, isLastInFamily ? OptionalLong.empty() : OptionalLong.of(faultNumber));
  }

  @Override
  public boolean reactsToStore() {
    return script.hasTriggers() || script.isScenario();
  }

  @Override
  public ScriptSchedule withView(StoreView latest) {
    return new ScriptSchedule(script, steps, stepsStarted, shiftNanos, mapping, latest);
  }

  @Override
  public boolean hasPendingFaults() {
    // A short fault may pass unobserved. Without another round, the run would be unknown.
    boolean needsAnotherRound = script.repeats() && !view.coverage().untestedKinds().isEmpty();
    return reactsToStore() && (stepsStarted < steps.size() || needsAnotherRound);
  }

  @Override
  public Next next(long nanos) {
    if (stepsStarted == steps.size() && !script.repeats()) {
      return new Next.Done();
    }
    Step step = steps.get(stepsStarted % steps.size());
    long due = step.scriptedTimeNanos() + shiftNanos;
    Optional<FaultTrigger> trigger =
        step.action() instanceof FaultAction.Inject inject ? inject.trigger() : Optional.empty();
    if (trigger.isEmpty()) {
      if (nanos < due) {
        return new Next.WaitForTime(due, this);
      }
      return awaitedEvent(step).isPresent()
          ? new HealingWait(this, step, /* endNanos= */ OptionalLong.empty()).next(nanos)
          : beginStep(step, trigger, shiftNanos);
    }
    StoreEvent.Kind event = trigger.get().event();
    // In the recorded run, the fault was injected after waiting this long for its event.
    long recordedWaitNanos = trigger.get().waitedNanos();
    long waitStart = due - recordedWaitNanos;
    if (nanos < waitStart) {
      return new Next.WaitForTime(waitStart, this);
    }
    boolean occurred = view.hasSeen(event, waitStart);
    // Wait twice as long as the recorded run did, plus the grace period.
    long deadline = due + recordedWaitNanos + EVENT_GRACE_NANOS;
    if (!occurred && nanos < deadline) {
      return new Next.WaitForEvent(event, deadline, this);
    }
    Optional<FaultTrigger> actualTrigger =
        occurred ? Optional.of(new FaultTrigger(event, nanos - waitStart)) : Optional.empty();
    return beginStep(step, actualTrigger, /* newShiftNanos= */ nanos - step.scriptedTimeNanos());
  }

  /**
   * What the step still waits for. Shrinking may have removed the fault that made an event
   * possible, so it waits only for what can come.
   */
  private Optional<StoreEvent.Kind> awaitedEvent(Step step) {
    Set<StoreEvent.Kind> until = step.entry().until();
    if (!(step.action() instanceof FaultAction.Heal) || !view.hasMajority()) {
      return Optional.empty();
    }
    if (view.leader().isPresent() && !view.hasConnectedLeader()) {
      return Optional.of(StoreEvent.Kind.LEADER).filter(until::contains);
    }
    StoreView.SeenEvent election = view.events().get(StoreEvent.Kind.LEADER);
    long since =
        Math.max(step.entry().startNanos() + shiftNanos, election == null ? 0 : election.nanos());
    return Optional.of(StoreEvent.Kind.WRITE)
        .filter(it -> until.contains(it) && !view.hasSuccessfulWriteSince(since));
  }

  private Next beginStep(Step step, Optional<FaultTrigger> trigger, long newShiftNanos) {
    if (step.action() instanceof FaultAction.Heal(Fault.Family family, OptionalLong faultNumber)) {
      long faultsInEarlierRounds = (long) (stepsStarted / steps.size()) * script.entries().size();
      return beginAction(
          new FaultAction.Heal(
              family, faultNumber.stream().map(it -> it + faultsInEarlierRounds).findFirst()),
          newShiftNanos,
          mapping);
    }
    Optional<String> scriptedLeader = step.entry().leader();
    NodeMapping newMapping =
        scriptedLeader.isPresent() && view.leader().isPresent()
            ? mapping.withLeader(scriptedLeader.get(), view.leader().get(), view.activeFaults())
            : mapping;
    FaultScript.Entry remappedEntry =
        step.entry()
            .renameNodes(name -> Optional.of(newMapping.resolve(name)))
            .orElse(step.entry());
    Fault fault =
        newMapping.equals(NodeMapping.IDENTITY) ? step.entry().fault() : remappedEntry.fault();
    return beginAction(new FaultAction.Inject(fault, trigger), newShiftNanos, newMapping);
  }

  private Next beginAction(FaultAction action, long newShiftNanos, NodeMapping newMapping) {
    ScriptSchedule rest =
        new ScriptSchedule(script, steps, stepsStarted + 1, newShiftNanos, newMapping, view);
    boolean endsRound = script.repeats() && rest.stepsStarted % steps.size() == 0;
    FaultSchedule remaining = endsRound ? new RecoveryWait(rest, OptionalLong.empty()) : rest;
    return new Next.Begin(
        action, /* waitsForCompletion= */ endsRound, /* deferrable= */ false, remaining);
  }

  /** A pause within a script. */
  private interface Wait extends FaultSchedule {
    ScriptSchedule round();

    @Override
    default boolean reactsToStore() {
      return true;
    }

    @Override
    default boolean hasPendingFaults() {
      return round().hasPendingFaults();
    }
  }

  /**
   * Holds back a healing that is due, for at most the time of a failover.
   *
   * @param endNanos when to heal; empty while the event has not come
   */
  private record HealingWait(ScriptSchedule round, ScriptSchedule.Step step, OptionalLong endNanos)
      implements Wait {
    @Override
    public FaultSchedule withView(StoreView latest) {
      return new HealingWait(round.withView(latest), step, endNanos);
    }

    @Override
    public Next next(long nanos) {
      long deadline = step.scriptedTimeNanos() + round.shiftNanos + round.view.failoverNanos();
      Optional<StoreEvent.Kind> awaited = round.awaitedEvent(step);
      if (endNanos.isEmpty() && awaited.isPresent() && nanos < deadline) {
        return new Next.WaitForEvent(awaited.get(), deadline, this);
      }
      long end = endNanos.orElse(nanos + LINGER_NANOS);
      return nanos < end
          ? new Next.WaitForTime(end, new HealingWait(round, step, OptionalLong.of(end)))
          : round.beginStep(
              step, /* trigger= */ Optional.empty(), nanos - step.scriptedTimeNanos());
    }
  }

  /**
   * Waits for a newly acknowledged write, so that every round starts with a serving store.
   *
   * @param since when the wait began; empty before the first call of {@link #next}
   */
  private record RecoveryWait(ScriptSchedule round, OptionalLong since) implements Wait {

    @Override
    public FaultSchedule withView(StoreView latest) {
      return new RecoveryWait(round.withView(latest), since);
    }

    @Override
    public Next next(long nanos) {
      long waitStart = since.orElse(nanos);
      long deadline =
          Math.max(
              waitStart + round.view.failoverNanos() + EVENT_GRACE_NANOS,
              round.view.recoveryDeadline(waitStart));
      if (!round.view.hasSuccessfulWriteSince(waitStart) && nanos < deadline) {
        return new Next.WaitForEvent(
            StoreEvent.Kind.WRITE, deadline, new RecoveryWait(round, OptionalLong.of(waitStart)));
      }
      return new ScriptSchedule(
              round.script,
              round.steps,
              round.stepsStarted,
              /* shiftNanos= */ nanos,
              round.mapping,
              round.view)
          .next(nanos);
    }
  }
}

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
import minos.fault.FaultRecord;
import minos.fault.FaultTrigger;

/**
 * Turns a script into steps of a {@link RoundSchedule}, one action at a time, since the leader
 * decides which nodes it hits. An overdue action begins at once. A fault with a trigger waits for
 * its event, and a healing for what its fault has to bring about; all later actions shift with
 * them.
 *
 * @param actionsBegun how many actions have begun, across all repetitions
 * @param shiftNanos how much later than scripted the next action is due
 * @param mapping renames the script's nodes if the actual leader differs from the scripted one
 * @param lastWait what the schedule has waited for since the latest action
 */
record ScriptRounds(
    FaultScript script,
    List<Action> actions,
    int actionsBegun,
    long shiftNanos,
    NodeMapping mapping,
    Wait lastWait)
    implements Rounds {
  /** How long an event may be overdue before the fault begins without it. */
  private static final long EVENT_GRACE_NANOS = 3_000_000_000L;

  /** How long a fault stays after the late event that it waited for, so that clients see both. */
  private static final long LINGER_NANOS = 200_000_000;

  /** A fault that has missed so often will miss again, as when shrinking has removed its cause. */
  private static final int EXTENDED_ROUNDS_MAX = 5;

  /** A fault's injection or healing. */
  record Action(long scriptedNanos, FaultScript.Entry entry, FaultAction action) {}

  enum Wait {
    NOTHING,
    RECOVERY,
    SCRIPTED_TIME,
    EFFECT_OF_FAULT,

    /** Something that shifts the rest of the script. */
    EVENT
  }

  static FaultSchedule schedule(FaultScript script) {
    List<FaultScript.Entry> entries = script.entriesByStartTime();
    List<Action> actions = new ArrayList<>();
    for (int index = 0; index < entries.size(); index++) {
      FaultScript.Entry entry = entries.get(index);
      actions.add(new Action(entry.startNanos(), entry, new FaultAction.Inject(entry.fault())));
      if (entry.endNanos().isPresent()) {
        actions.add(new Action(entry.endNanos().getAsLong(), entry, healAction(entries, index)));
      }
    }
    // The sort is stable, so a fault of zero length is still injected before it is healed.
    actions.sort(Comparator.comparingLong(Action::scriptedNanos));
    return RoundSchedule.of(
        new ScriptRounds(
            script,
            actions,
            /* actionsBegun= */ 0,
            /* shiftNanos= */ 0,
            NodeMapping.IDENTITY,
            Wait.NOTHING));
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
  public boolean hasPendingFaults(StoreView view, RoundPosition position) {
    // A short fault may pass unobserved. Without another round, the run would be unknown.
    boolean needsAnotherRound =
        script.repeats()
            && actionsBegun < EXTENDED_ROUNDS_MAX * actions.size()
            && !view.coverage().untestedKinds().isEmpty();
    return reactsToStore() && (actionsBegun < actions.size() || needsAnotherRound);
  }

  @Override
  public Optional<DrawnRound> draw(StoreView view, RoundPosition position, long nanos) {
    if (actionsBegun == actions.size() && !script.repeats()) {
      return Optional.empty();
    }
    Action next = actions.get(actionsBegun % actions.size());
    return Optional.of(
        switch (lastWait) {
          case NOTHING ->
              script.repeats() && actionsBegun % actions.size() == 0
                  ? awaitRecovery()
                  : awaitTurn(next, position);
          case RECOVERY -> shiftedBy(nanos).awaitTurn(next, position);
          case SCRIPTED_TIME ->
              awaitEffect(next, view, nanos).orElseGet(() -> begin(next, view, position));
          case EFFECT_OF_FAULT ->
              awaitEffect(next, view, nanos)
                  .orElseGet(() -> waiting(Wait.EVENT, new RoundStep.Sleep(LINGER_NANOS)));
          case EVENT -> shiftedBy(nanos - next.scriptedNanos()).begin(next, view, position);
        });
  }

  /** Every round starts with a store that serves. */
  private DrawnRound awaitRecovery() {
    RoundStep.Purpose purpose =
        actionsBegun == 0 ? RoundStep.Purpose.START : RoundStep.Purpose.RECOVERY;
    return waiting(Wait.RECOVERY, new RoundStep.Await(StoreEvent.Kind.WRITE, purpose));
  }

  private DrawnRound awaitTurn(Action next, RoundPosition position) {
    long due = next.scriptedNanos() + shiftNanos;
    Optional<FaultTrigger> trigger =
        next.entry().trigger().filter(any -> next.action() instanceof FaultAction.Inject);
    if (trigger.isEmpty()) {
      return waiting(Wait.SCRIPTED_TIME, position.waitUntil(due));
    }
    StoreEvent.Kind event = trigger.get().event();
    long recordedWaitNanos = trigger.get().waitedNanos();
    long waitStart = due - recordedWaitNanos;
    // Wait twice as long as the recorded run did, plus the grace period.
    long deadline = due + recordedWaitNanos + EVENT_GRACE_NANOS;
    return waiting(
        Wait.EVENT,
        position.waitUntil(waitStart),
        new RoundStep.AwaitBetween(
            event, waitStart, deadline, now -> now.hasSeen(event, waitStart)));
  }

  /** Holds back a healing that is due, for at most the time of a failover. */
  private Optional<DrawnRound> awaitEffect(Action next, StoreView view, long nanos) {
    long deadline = next.scriptedNanos() + shiftNanos + view.failoverNanos();
    return awaitedEffect(next, view)
        .filter(any -> nanos < deadline)
        .map(event ->
            waiting(
                Wait.EFFECT_OF_FAULT,
                new RoundStep.AwaitBetween(
                    event,
                    nanos,
                    deadline,
                    now -> !awaitedEffect(next, now).equals(Optional.of(event)))));
  }

  /**
   * What a healing still waits for. Shrinking may have removed the fault that made an event
   * possible, and a fixed server may refuse its damaged file, so it waits only for what can come.
   */
  private Optional<StoreEvent.Kind> awaitedEffect(Action next, StoreView view) {
    Set<StoreEvent.Kind> until = next.entry().until();
    if (!(next.action() instanceof FaultAction.Heal)
        || !view.hasMajority()
        || view.activeFaults().stream().anyMatch(FaultRecord::isRefusedDamage)) {
      return Optional.empty();
    }
    if (view.leader().isPresent() && !view.hasConnectedLeader()) {
      return Optional.of(StoreEvent.Kind.LEADER).filter(until::contains);
    }
    StoreView.SeenEvent election = view.events().get(StoreEvent.Kind.LEADER);
    long since =
        Math.max(next.entry().startNanos() + shiftNanos, election == null ? 0 : election.nanos());
    return Optional.of(StoreEvent.Kind.WRITE)
        .filter(it -> until.contains(it) && !view.hasSuccessfulWriteSince(since));
  }

  private DrawnRound begin(Action next, StoreView view, RoundPosition position) {
    if (next.action() instanceof FaultAction.Heal(Fault.Family family, OptionalLong faultNumber)) {
      long faultsInEarlierRounds = (long) (actionsBegun / actions.size()) * script.entries().size();
      return performing(
          new FaultAction.Heal(
              family, faultNumber.stream().map(it -> it + faultsInEarlierRounds).findFirst()),
          mapping);
    }
    FaultScript.Entry entry = next.entry();
    NodeMapping newMapping =
        entry.leader().isPresent() && view.leader().isPresent()
            ? mapping.withLeader(entry.leader().get(), view.leader().get(), view.activeFaults())
            : mapping;
    Fault fault =
        newMapping.equals(NodeMapping.IDENTITY)
            ? entry.fault()
            : entry
                .renameNodes(name -> Optional.of(newMapping.resolve(name)))
                .orElse(entry)
                .fault();
    // The first round gives a rare call the time to come.
    int round = actionsBegun / actions.size();
    Fault aimed =
        round == 0 ? fault : VanishedCall.aimAnew(fault, view.coverage().errorPaths(), round);
    return performing(new FaultAction.Inject(aimed, position.trigger()), newMapping);
  }

  private DrawnRound performing(FaultAction action, NodeMapping newMapping) {
    boolean endsRound = script.repeats() && (actionsBegun + 1) % actions.size() == 0;
    return new DrawnRound(
        List.of(new RoundStep.Perform(action, /* awaited= */ endsRound, /* deferrable= */ false)),
        new ScriptRounds(script, actions, actionsBegun + 1, shiftNanos, newMapping, Wait.NOTHING));
  }

  private DrawnRound waiting(Wait wait, RoundStep... steps) {
    return new DrawnRound(
        List.of(steps), new ScriptRounds(script, actions, actionsBegun, shiftNanos, mapping, wait));
  }

  private ScriptRounds shiftedBy(long nanos) {
    return new ScriptRounds(script, actions, actionsBegun, nanos, mapping, lastWait);
  }
}

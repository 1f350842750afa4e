package minos.fault.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import minos.cluster.StoreEvent;
import minos.fault.Fault;
import minos.fault.FaultTrigger;

/**
 * Performs the steps of a script in their order; one that is late begins at once. A fault with a
 * trigger waits for its event, and all later steps move with it.
 *
 * @param done how many steps have begun, in all rounds of a script that repeats
 */
record ScriptSchedule(
    FaultScript script,
    List<Step> steps,
    int done,
    long shiftNanos,
    NodeMapping nodes,
    StoreView view)
    implements FaultSchedule {
  /** How much later than in the script an event may come; then the fault begins without it. */
  private static final long PATIENCE_NANOS = 3_000_000_000L;

  /** The begin or the end of a fault. */
  record Step(long nanos, FaultScript.Entry entry, FaultAction action) {}

  static FaultSchedule of(FaultScript script) {
    List<FaultScript.Entry> entries = script.inOrder();
    List<Step> steps = new ArrayList<>();
    for (int number = 0; number < entries.size(); number++) {
      FaultScript.Entry entry = entries.get(number);
      steps.add(
          new Step(entry.begin(), entry, new FaultAction.Inject(entry.fault(), entry.trigger())));
      if (entry.end().isPresent()) {
        steps.add(new Step(entry.end().getAsLong(), entry, healing(entries, number)));
      }
    }
    steps.sort(Comparator.comparingLong(Step::nanos)); // stable: begins before it ends

    ScriptSchedule first =
        new ScriptSchedule(script, steps, 0, 0, NodeMapping.SAME, StoreView.NOTHING);
    return script.repeats() ? new Recovery(first, OptionalLong.empty()) : first;
  }

  /** Names a fault by its number only if another one of its family stays active. */
  private static FaultAction healing(List<FaultScript.Entry> entries, int number) {
    Fault.Family family = entries.get(number).fault().family();
    long end = entries.get(number).end().orElseThrow();
    boolean isAlone =
        IntStream.range(0, entries.size())
            .filter(other -> other < number || entries.get(other).begin() < end)
            .mapToObj(entries::get)
            .noneMatch(other -> other.fault().family() == family && other.isOpenAt(end));
    return new FaultAction.Heal(
        family, isAlone ? OptionalLong.empty() : OptionalLong.of(number + 1L));
  }

  @Override
  public boolean isReactive() {
    return script.hasTriggers() || script.isScenario();
  }

  @Override
  public ScriptSchedule seeing(StoreView latest) {
    return new ScriptSchedule(script, steps, done, shiftNanos, nodes, latest);
  }

  @Override
  public boolean hasFaultsToCome() {
    return isReactive() && done < steps.size();
  }

  @Override
  public Next next(long nanos) {
    if (done == steps.size() && !script.repeats()) {
      return new Next.Done();
    }
    Step step = steps.get(done % steps.size());
    long due = step.nanos() + shiftNanos;
    Optional<FaultTrigger> trigger =
        step.action() instanceof FaultAction.Inject inject ? inject.trigger() : Optional.empty();
    if (trigger.isEmpty()) {
      return nanos < due ? new Next.Wait(due, this) : begin(step, trigger, shiftNanos);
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
    return begin(
        step,
        Optional.of(new FaultTrigger(event, nanos - from)).filter(any -> hasCome),
        nanos - step.nanos());
  }

  private Next begin(Step step, Optional<FaultTrigger> followed, long shift) {
    if (step.action() instanceof FaultAction.Heal(Fault.Family family, OptionalLong number)) {
      long earlier = (long) (done / steps.size()) * script.entries().size();
      return begin(
          new FaultAction.Heal(family, number.stream().map(it -> it + earlier).findFirst()),
          shift,
          nodes);
    }
    NodeMapping mapped =
        step.entry()
            .leader()
            .flatMap(scripted ->
                view.leader().map(leader -> nodes.following(scripted, leader, view.active())))
            .orElse(nodes);
    FaultScript.Entry entry =
        step.entry().renamed(name -> Optional.of(mapped.of(name))).orElse(step.entry());
    return begin(
        new FaultAction.Inject(
            mapped.equals(NodeMapping.SAME) ? step.entry().fault() : entry.fault(), followed),
        shift,
        mapped);
  }

  private Next begin(FaultAction action, long shift, NodeMapping mapped) {
    ScriptSchedule rest = new ScriptSchedule(script, steps, done + 1, shift, mapped, view);
    boolean endsRound = script.repeats() && rest.done % steps.size() == 0;
    return new Next.Begin(
        action, endsRound, false, endsRound ? new Recovery(rest, OptionalLong.empty()) : rest);
  }

  /**
   * Waits before a round until the store has acknowledged a new write, so that each round finds it
   * as the first one did.
   *
   * @param since empty until it is first asked
   */
  private record Recovery(ScriptSchedule round, OptionalLong since) implements FaultSchedule {
    @Override
    public boolean isReactive() {
      return true;
    }

    @Override
    public boolean hasFaultsToCome() {
      return round.hasFaultsToCome();
    }

    @Override
    public FaultSchedule seeing(StoreView latest) {
      return new Recovery(round.seeing(latest), since);
    }

    @Override
    public Next next(long nanos) {
      long from = since.orElse(nanos);
      long limit = from + round.view.takeoverNanos() + PATIENCE_NANOS;
      if (!round.view.hasServed(from) && nanos < limit) {
        return new Next.Await(
            StoreEvent.Kind.WRITE, limit, new Recovery(round, OptionalLong.of(from)));
      }
      return new ScriptSchedule(
              round.script, round.steps, round.done, nanos, round.nodes, round.view)
          .next(nanos);
    }
  }
}

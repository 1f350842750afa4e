package minos.fault.schedule;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import minos.fault.Fault;
import minos.fault.NamedFaults;
import minos.generate.Seed;

/**
 * Rounds that each have a quiet period and then one fault. A cycle injects every selected fault
 * once, in random order.
 *
 * @param selectedFaults the selected faults
 * @param remainingInCycle the faults left in the current cycle
 * @param isFirstCycle whether this is the first cycle, which always completes and shortens its
 *     quiet periods if needed
 * @param startNanos when the next fault begins; if empty, it begins after a random quiet period
 */
record TurnRounds(
    List<NamedFaults> selectedFaults,
    Pace pace,
    Seed seed,
    List<NamedFaults> remainingInCycle,
    boolean isFirstCycle,
    OptionalLong startNanos)
    implements Rounds {
  /**
   * A power loss counts as tested only within 1 s of a write. The first fault waits for the first
   * write, so starting this early meets that limit.
   */
  private static final long EARLY_START_NANOS = 900_000_000;

  static FaultSchedule schedule(List<NamedFaults> kinds, Pace pace, Seed seed) {
    List<NamedFaults> cycle = seed.child("first round").shuffle(kinds);
    return kinds.isEmpty()
        ? FaultSchedule.NONE
        : schedule(kinds, pace, seed, cycle, pace.firstStartNanos());
  }

  private static FaultSchedule schedule(
      List<NamedFaults> kinds, Pace pace, Seed seed, List<NamedFaults> cycle, long startNanos) {
    return RoundSchedule.of(
        new TurnRounds(
            kinds, pace, seed, cycle, /* isFirstCycle= */ true, OptionalLong.of(startNanos)));
  }

  /**
   * Like {@link #schedule}, but power losses come first, to test durability early. Needs at least
   * one fault.
   */
  static FaultSchedule withPowerLossFirst(List<NamedFaults> kinds, Pace pace, Seed seed) {
    Comparator<NamedFaults> powerLossFirst =
        Comparator.comparing(kind -> !kind.faults().getFirst().type().losesPowerImmediately());
    List<NamedFaults> cycle =
        seed.child("first round").shuffle(kinds).stream().sorted(powerLossFirst).toList();
    return schedule(kinds, pace, seed, cycle, Math.min(pace.firstStartNanos(), EARLY_START_NANOS));
  }

  @Override
  public Optional<DrawnRound> draw(StoreView view, RoundPosition position, long nanos) {
    if (remainingInCycle.isEmpty()) {
      return new TurnRounds(
              selectedFaults,
              pace,
              seed.next(),
              seed.shuffle(selectedFaults),
              /* isFirstCycle= */ false,
              startNanos)
          .draw(view, position, nanos);
    }
    long plannedStart =
        startNanos.orElseGet(
            () -> nanos + seed.between(pace.quietMinNanos(), pace.quietMaxNanos()));
    if (!isFirstCycle && plannedStart > pace.latestStartNanos()) {
      return Optional.empty();
    }
    Fault fault = remainingInCycle.getFirst().draw(seed.next());
    Seed nextSeed = seed.next().next();
    List<RoundStep> steps =
        List.of(
            new RoundStep.Sleep(Math.min(plannedStart, pace.latestStartNanos()) - nanos),
            new RoundStep.Perform(
                new FaultAction.Inject(fault), /* awaited= */ true, /* deferrable= */ true),
            new RoundStep.Sleep(
                nextSeed.child("lasts").between(pace.durationMinNanos(), pace.durationMaxNanos())),
            new RoundStep.Perform(
                new FaultAction.Heal(fault.family()), /* awaited= */ true, /* deferrable= */ true));
    return Optional.of(
        new DrawnRound(
            steps,
            new TurnRounds(
                selectedFaults,
                pace,
                nextSeed,
                remainingInCycle.subList(1, remainingInCycle.size()),
                isFirstCycle,
                OptionalLong.empty())));
  }

  @Override
  public boolean hasPendingFaults(StoreView view, RoundPosition position) {
    boolean isInjectionAhead = position.remainingSteps().stream().anyMatch(TurnRounds::isInjection);
    if (isInjectionAhead) {
      return isFirstCycle;
    }
    // A fault that was injected after the latest planned start counts as pending until it is
    // healed, so that clients get time to notice it.
    boolean isLate =
        !position.remainingSteps().isEmpty()
            && position.lastActionNanos() > pace.latestStartNanos();
    return isLate || (isFirstCycle && !remainingInCycle.isEmpty());
  }

  private static boolean isInjection(RoundStep step) {
    return step instanceof RoundStep.Perform perform
        && perform.action() instanceof FaultAction.Inject;
  }
}

package minos.fault.schedule;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import minos.fault.Fault;
import minos.fault.NamedFaults;
import minos.generate.Seed;

/**
 * Rounds of a pause and one fault. Each cycle of rounds has every selected fault once, in a random
 * order, so that none is missing for long.
 *
 * @param cycle the faults that are left in the current cycle
 * @param isFirstCycle if so, its faults are injected even if that shortens the pauses, because
 *     earlier faults took longer than planned
 * @param startNanos when the next fault begins; empty to draw the pause before it
 */
record TurnRounds(
    List<NamedFaults> kinds,
    Pace pace,
    Seed seed,
    List<NamedFaults> cycle,
    boolean isFirstCycle,
    OptionalLong startNanos)
    implements Rounds {
  /**
   * A power loss counts only within a second after a change. The first fault waits for the first
   * change, so a fault that is due this early counts however slow the load is.
   */
  private static final long EARLY_NANOS = 900_000_000;

  static FaultSchedule schedule(List<NamedFaults> kinds, Pace pace, Seed seed) {
    List<NamedFaults> cycle = seed.child("first round").shuffle(kinds);
    return kinds.isEmpty()
        ? FaultSchedule.NONE
        : RoundSchedule.of(
            new TurnRounds(kinds, pace, seed, cycle, true, OptionalLong.of(pace.first())));
  }

  /**
   * Like {@link #schedule}, for at least one fault; no other fault delays the test of durability.
   */
  static FaultSchedule withPowerLossFirst(List<NamedFaults> kinds, Pace pace, Seed seed) {
    List<NamedFaults> cycle =
        seed.child("first round").shuffle(kinds).stream()
            .sorted(Comparator.comparing(kind -> !kind.faults().getFirst().type().losesPower()))
            .toList();
    return RoundSchedule.of(
        new TurnRounds(
            kinds, pace, seed, cycle, true, OptionalLong.of(Math.min(pace.first(), EARLY_NANOS))));
  }

  @Override
  public Optional<Drawn> draw(StoreView view, RoundPosition position, long nanos) {
    if (cycle.isEmpty()) {
      return new TurnRounds(kinds, pace, seed.next(), seed.shuffle(kinds), false, startNanos)
          .draw(view, position, nanos);
    }
    long planned =
        startNanos.orElseGet(() -> nanos + seed.between(pace.quietMin(), pace.quietMax()));
    if (!isFirstCycle && planned > pace.last()) {
      return Optional.empty();
    }
    Fault fault = cycle.getFirst().draw(seed.next());
    Seed later = seed.next().next();
    List<RoundStep> steps =
        List.of(
            new RoundStep.Sleep(Math.min(planned, pace.last()) - nanos),
            new RoundStep.Perform(new FaultAction.Inject(fault), true, true),
            new RoundStep.Sleep(later.child("lasts").between(pace.lastsMin(), pace.lastsMax())),
            new RoundStep.Perform(new FaultAction.Heal(fault.family()), true, true));
    return Optional.of(
        new Drawn(
            steps,
            new TurnRounds(
                kinds,
                pace,
                later,
                cycle.subList(1, cycle.size()),
                isFirstCycle,
                OptionalLong.empty())));
  }

  @Override
  public boolean hasFaultsToCome(StoreView view, RoundPosition position) {
    if (position.steps().stream().anyMatch(TurnRounds::isInjection)) {
      return isFirstCycle;
    }
    // The run would end before clients notice a fault that began so late.
    boolean isLate = !position.steps().isEmpty() && position.actedNanos() > pace.last();
    return isLate || (isFirstCycle && !cycle.isEmpty());
  }

  private static boolean isInjection(RoundStep step) {
    return step instanceof RoundStep.Perform perform
        && perform.action() instanceof FaultAction.Inject;
  }
}

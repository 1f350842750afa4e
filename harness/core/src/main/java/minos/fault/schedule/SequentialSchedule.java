package minos.fault.schedule;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import minos.fault.Fault;
import minos.fault.NamedFaults;
import minos.fault.schedule.FaultSchedule.Next;
import minos.generate.Seed;

/**
 * Injects one fault at a time with pauses between, without end, in an order drawn from one seed.
 * Each round has every selected fault once, in a random order, so that none is missing for long.
 */
public final class SequentialSchedule {
  /**
   * A power loss counts only within a second after a change. The first fault waits for the first
   * change, so one that is due this early counts however slow the load is.
   */
  private static final long EARLY_NANOS = 900_000_000;

  private SequentialSchedule() {}

  /**
   * How long faults and the pauses between them last, in nanoseconds.
   *
   * @param first when the first fault begins, nanoseconds since the run began
   * @param last no fault begins later, since the run would end before clients notice it
   */
  public record Pace(
      long first, long last, long lastsMin, long lastsMax, long quietMin, long quietMax) {
    private static final long SECOND = 1_000_000_000L;

    /**
     * The default pace: the first fault begins after 2 s; each lasts 3 to 6 s, with pauses of 2 to
     * 4 s.
     */
    static final Pace DEFAULT =
        new Pace(2 * SECOND, Long.MAX_VALUE, 3 * SECOND, 6 * SECOND, 2 * SECOND, 4 * SECOND);

    /**
     * When a new cluster usually has its first leader. A fault before that could keep it from
     * serving clients until the fault ends, and would show nothing else.
     */
    private static final long FIRST_LEADER = SECOND / 2;

    /** The pace for one fault per interval on average; each lasts about half of the interval. */
    public static Pace every(Duration interval, Duration time) {
      long half = interval.toNanos() / 2;
      long least = half * 4 / 5;
      long most = half * 6 / 5;
      return new Pace(half, time.toNanos() - least, least, most, least, most);
    }

    /** The default pace, or a faster one if the run is too short for all selected faults. */
    public static Pace within(Duration time, int kinds) {
      long needed = DEFAULT.first + kinds * (DEFAULT.lastsMax + DEFAULT.quietMax);
      double scale = Math.min(1.0, (double) time.toNanos() / needed);
      return new Pace(
          Math.max((long) (DEFAULT.first * scale), Math.min(FIRST_LEADER, time.toNanos() / 4)),
          time.toNanos() - (long) (DEFAULT.lastsMin * scale),
          (long) (DEFAULT.lastsMin * scale),
          (long) (DEFAULT.lastsMax * scale),
          (long) (DEFAULT.quietMin * scale),
          (long) (DEFAULT.quietMax * scale));
    }
  }

  /** The schedule of a run; empty if no fault is selected. */
  public static FaultSchedule of(List<NamedFaults> kinds, Pace pace, Seed seed) {
    List<NamedFaults> round = seed.child("first round").shuffle(kinds);
    return kinds.isEmpty()
        ? FaultSchedule.NONE
        : new Quiet(kinds, pace, seed, round, true, OptionalLong.of(pace.first()));
  }

  /** Like {@link #of}, for at least one fault; no other fault delays the test of durability. */
  static FaultSchedule withPowerLossFirst(List<NamedFaults> kinds, Pace pace, Seed seed) {
    List<NamedFaults> round =
        seed.child("first round").shuffle(kinds).stream()
            .sorted(Comparator.comparing(kind -> !kind.faults().getFirst().type().losesPower()))
            .toList();
    return new Quiet(
        kinds, pace, seed, round, true, OptionalLong.of(Math.min(pace.first(), EARLY_NANOS)));
  }

  /**
   * A pause without faults. Its end is drawn when it begins.
   *
   * @param first whether this is the first round: its faults get their turn even if that shortens
   *     the pauses, because earlier faults took longer than planned
   */
  private record Quiet(
      List<NamedFaults> kinds,
      Pace pace,
      Seed seed,
      List<NamedFaults> round,
      boolean first,
      OptionalLong until)
      implements FaultSchedule {
    @Override
    public Next next(long nanos) {
      if (round.isEmpty()) {
        return new Quiet(kinds, pace, seed.next(), seed.shuffle(kinds), false, until).next(nanos);
      }
      long drawn = until.orElseGet(() -> nanos + seed.between(pace.quietMin(), pace.quietMax()));
      long begin = first ? Math.min(drawn, Math.max(nanos, pace.last())) : drawn;
      if (!first && begin > pace.last()) {
        return new Next.Done();
      }
      if (nanos < begin) {
        return new Next.Wait(
            begin, new Quiet(kinds, pace, seed, round, first, OptionalLong.of(begin)));
      }
      Fault fault = round.getFirst().draw(seed.next());
      Quiet after =
          new Quiet(
              kinds,
              pace,
              seed.next().next(),
              round.subList(1, round.size()),
              first,
              OptionalLong.empty());
      return new Next.Begin(
          new FaultAction.Inject(fault),
          new Broken(fault, after, nanos > pace.last(), Optional.empty()));
    }

    @Override
    public boolean hasFaultsToCome() {
      return first && !round.isEmpty();
    }
  }

  /**
   * A fault is active. Its end is drawn when it has taken effect.
   *
   * @param late whether it began so late that the run would end before clients notice it
   */
  private record Broken(Fault fault, Quiet after, boolean late, Optional<Long> until)
      implements FaultSchedule {
    @Override
    public Next next(long nanos) {
      Pace pace = after.pace();
      long end =
          until.orElseGet(
              () -> nanos + after.seed().child("lasts").between(pace.lastsMin(), pace.lastsMax()));
      return nanos < end
          ? new Next.Wait(end, new Broken(fault, after, late, Optional.of(end)))
          : new Next.Begin(new FaultAction.Heal(fault.family()), after);
    }

    @Override
    public boolean hasFaultsToCome() {
      return late || after.hasFaultsToCome();
    }
  }
}
